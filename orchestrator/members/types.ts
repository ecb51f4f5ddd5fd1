/** A cluster that a backend has started, with the types that go with it. */

import type { ClusterPlan } from '../../api/system.ts';
import type { CallFaults } from '../programs/http_faults/call_faults.ts';
import type { Lines } from '../programs/stand_ins/lines.ts';
import type { Bridge } from './bridge/bridge.ts';
import type { Front } from './front.ts';
import type { ExitDetails, NodeState } from './member.ts';
import type { Moves, Network } from './network.ts';
import type { ClusterNode } from './node.ts';
import type { ScrapedContainers, ScrapedPods, TargetGroup } from './scraping.ts';
import type { ClusterWatch } from './watch/cluster_watch.ts';
import type { Workloads } from './workloads.ts';

export type { ClusterOptions, ReadyOptions } from './options.ts';
export type { ClusterNode, ExitDetails, NodeState };

/** What a service is made of. All paths are of this machine. */
export interface Ingredients {
  readonly service: string;
  /** The name of its image, unless the run has built that. */
  readonly image: string | undefined;
  /** This is equal for images with the same files and settings. */
  readonly imageContent: string;
  readonly builtFrom: readonly string[];
  readonly mounted: readonly string[];
  /** On Kubernetes: the files and folders of its chart, and the sorted names of the machines that have its pods. */
  readonly renderedFrom?: readonly string[];
  readonly machines?: readonly string[];
  /** They may hold secrets. */
  readonly settings: Readonly<Record<string, unknown>>;
}

/** Resolves with undefined if the member at that position has no network namespace of its own. */
export type MeterPlaces = (position: number) => Promise<MeterPlace | undefined>;

interface MeterPlace {
  /** Tells one network namespace of the member from the next. */
  readonly namespace: string;
  /** The command line that starts a link meter there. */
  readonly command: readonly string[];
}

/** Something whose HTTP calls pass Gameday. */
export interface CallTarget extends Pick<CallFaults, 'set'> {
  /** Resolves with the callers that have a connection which does not pass Gameday. Rejects if no call passes it any more. */
  escaped?(): Promise<readonly string[]>;
}

export interface Cluster {
  readonly nodes: readonly ClusterNode[];
  /** The nodes followed by the servers and the auxiliary members, indexed by position. */
  readonly all: readonly ClusterNode[];
  readonly watch: ClusterWatch;
  /** How the nodes were started, where they are processes of this machine. */
  readonly plan?: ClusterPlan;
  /** Present if the manifest has `connect`. */
  readonly bridge?: Bridge | undefined;
  /** Absent if nothing can disturb the links between the members. */
  readonly network?: Network;
  /** Obtains the program that counts the traffic between the members. Absent, or undefined, where that cannot be had. */
  openMeters?(signal: AbortSignal): Promise<MeterPlaces | undefined>;
  /** What can strike the HTTP calls to a member, by its position, or to a stand-in, by its host. */
  readonly callFaults?: ReadonlyMap<number | string, CallTarget>;
  /** Present if the scenario gives members new addresses. */
  readonly moves?: Moves;
  /** Present if a supervisor can replace members by its own rules. */
  readonly workloads?: Workloads;
  /** The connections to each stand-in, by its host. */
  readonly standIns?: ReadonlyMap<string, Pick<Lines, 'set'>>;
  /** Where a script's load goes, if not simply to the nodes. */
  readonly front?: Front;
  /** What Prometheus scrapes, if not each node as the manifest's `metrics` says. */
  readonly scrapeTargets?: readonly TargetGroup[];
  /** Present if Prometheus scrapes as a team's `prometheus.yml` says. It takes the place of `scrapeTargets`. */
  readonly scrapedContainers?: ScrapedContainers;
  /** Present if the members are the pods of a team's chart. */
  readonly scrapedPods?: ScrapedPods;
  /** Present if the members run images. */
  ingredients?(): Promise<Ingredients[]>;
  /** Stops everything that was started for this cluster. */
  stop(graceMs: number): Promise<void>;
  /** A quicker `stop`, for nodes whose data nobody needs. */
  discard?(): Promise<void>;
}
