/** The interfaces of a cluster and its nodes, which each backend with real nodes implements. */

import type { ClusterPlan, LinkPlan, NodeFaultSet, NodePlace, SystemManifest } from '../../api/system.ts';
import type { GamedayError } from '../model/error.ts';
import type { ExitRecord } from '../model/exits.ts';
import type { ClusterSize } from '../model/groups.ts';
import type { DialledLink } from '../model/links.ts';
import type { NodeVersion } from '../model/upgrades.ts';
import type { Disk } from '../programs/disk/disk.ts';
import type { ExitStatus } from '../programs/process/exit_status.ts';
import type { ProcessTable } from '../programs/process/process_table.ts';
import type { Ending } from '../programs/process/process_tree.ts';
import type { ProcessRegistry } from '../programs/process/registry.ts';
import type { TargetGroup } from '../run/prometheus/files.ts';
import type { ScrapedContainers } from '../run/prometheus/team_scrapes.ts';
import type { Bridge } from './bridge/bridge.ts';
import type { Front } from './front.ts';
import type { NodeCalls } from './node_calls.ts';
import type { NodeUpgrades } from './running_version.ts';

export type NodeState = 'stopped' | 'running' | 'paused';

/** A node, a server of a group that takes no load, or another container. A method is absent if the backend refuses all faults that need it. */
export interface ClusterNode {
  /** Position in the cluster: nodes first, then servers, then other containers. */
  readonly index: number;
  /** The name of the group or the Compose service that it belongs to; undefined for a node. */
  readonly service?: string | undefined;
  /** The name of its container as a scenario writes it, such as `db` or `api:1`. */
  readonly containerName?: string;
  /** For a container: the time from its first start until all were ready. */
  readonly startMs?: number;
  /** Its own time from SIGTERM to SIGKILL in a restart, and where the user sets that. */
  readonly stopTimeout?: { readonly ms: number; readonly setting: string } | undefined;
  /** Whether it is a container that is neither a node nor a backing server. Gameday has no address of it. */
  readonly isOtherContainer?: boolean;
  /** Whether it is a container that has ended and may do so, such as a migration. Nobody waits for it. */
  readonly hasFinished?: boolean;
  /** Whether it is no member of the cluster: it is not added yet, was removed, or is being replaced. */
  readonly isOutside?: boolean;
  /** The means of the faults `add`, `remove` and `replace`. */
  readonly membership?: NodeMembership | undefined;
  /** The display name: `node 0`, `nats 0`. */
  readonly name: string;
  /** Base URL of the first port. */
  readonly url: string;
  /** Base URL at which the bridge serves the node, if the manifest has `connect`. The load goes there. */
  readonly bridgeUrl?: string | undefined;
  readonly place: NodePlace;
  readonly state: NodeState;
  /** Set if the data directory is a file system of the node's own. */
  readonly disk?: Disk | undefined;
  /** Set if the node starts under the call watcher. */
  readonly calls?: NodeCalls | undefined;
  /** The process id, if the node runs on this machine. */
  readonly pid?: number;
  /** The ids of all the node's processes, if it runs on this machine. */
  processIds?(table?: ProcessTable): readonly number[];
  /** The number of processes that the last pause or stop affected, if known. */
  readonly processCount?: number | undefined;
  /** Whether the node's command exited with code 0 and left processes running. */
  readonly isInBackground?: boolean;
  /** The error for a sidecar of the node that has ended by itself. */
  readonly sidecarFailure?: GamedayError | undefined;
  /** How the node's process ended, if known. */
  readonly exitStatus?: ExitStatus | undefined;
  /** The file with the node's output; undefined if the output is not stored. */
  readonly logFile?: string;
  /** The file into which a container's output is saved when the run ends. */
  readonly containerLog?: string | undefined;
  /** Returns the last lines of the node's output since its last start. */
  logTail(lines: number): string;

  isReady(): Promise<boolean>;
  /** Returns true, or the reason why the node is not ready. */
  readiness(): Promise<true | string>;
  /** Whether the manifest's `probe`, a request that needs a working cluster, succeeds through this node. */
  serves(timeoutMs: number, signal?: AbortSignal): Promise<boolean>;
  hasRole(role: string): Promise<boolean>;

  /** Resolves when the node has started, which is before it is ready. */
  start(): Promise<void>;
  /** Resolves when the node has exited. */
  kill(): Promise<void>;
  /** Stops the node gracefully, and kills it after `graceMs`. An interruption may shorten the wait. */
  terminate(graceMs: number, interruption?: AbortSignal): Promise<Ending>;
  /** Resolves when the node is suspended. */
  pause(): Promise<void>;
  resume(): void | Promise<void>;
  /** Cuts the node off from all others. Absent where only proxies between the nodes can. */
  disconnect?(): Promise<void>;
  connect?(): Promise<void>;
  /** Verifies a stop or a pause: resolves when the node no longer answers, and rejects if it keeps answering. */
  outOfService(signal: AbortSignal): Promise<void>;
  /** Waits for the node to exit by itself. Resolves with a description of the exit, or undefined on timeout. */
  endsWithin?(timeoutMs: number, signal: AbortSignal): Promise<string | undefined>;
  /** Makes the next start use the version under test instead of the previous release. */
  upgrade?(): void;
  readonly upgrades?: NodeUpgrades;
  /** Runs the manifest's operation of that name. */
  operate(name: string): Promise<void>;
  /** Moves the node's data aside and starts it as a new member in its own place. */
  rejoin?(): Promise<void>;
  /** Replaces the node's active faults, and returns the set that the node then reports. */
  applyFaults(set: NodeFaultSet): Promise<NodeFaultSet>;
}

export type MembershipStep = 'beforeJoin' | 'join' | 'leave';

/** What a backend does for the changes of one node. */
export interface NodeMembership {
  /** The time for each hook, and for `isMember` to show a change. */
  readonly withinMs: number;
  readonly readyTimeoutMs: number;
  readonly stopTimeoutMs: number;
  /** Whether the manifest has the hook. With only `rejoin` it has none. */
  has(hook: MembershipStep | 'isMember'): boolean;
  /** Whether another member of the node's group runs. */
  hasOthers(): boolean;
  /** Runs the hook and the commands that it returns. Does nothing if the manifest lacks it. */
  run(step: MembershipStep, signal: AbortSignal): Promise<void>;
  isMember(signal: AbortSignal): Promise<boolean>;
  setOutside(isOutside: boolean): Promise<void>;
  /** Says which ends of the node go unreported; its sidecars may then end in any way. Undefined allows none. */
  allowExit(mayEnd: ((node: ClusterNode) => boolean) | undefined): void;
  /** Moves the data of the stopped node aside. Its next start is that of a new member. */
  renew(): Promise<void>;
  /** Runs the set-up of an empty node, and starts it. */
  start(signal: AbortSignal): Promise<void>;
  listens(): Promise<boolean>;
}

export interface Cluster {
  readonly nodes: readonly ClusterNode[];
  /** The nodes followed by the backing servers and the other containers, indexed by position. */
  readonly all: readonly ClusterNode[];
  /** How the nodes were started, where they are processes of this machine. */
  readonly plan?: ClusterPlan;
  /** Present if the manifest has `connect`. */
  readonly bridge?: Bridge | undefined;
  /** Where a script's load goes, if not simply to the nodes. */
  readonly front?: Front;
  /** What Prometheus scrapes, if not each node as the manifest's `metrics` says. */
  readonly scrapeTargets?: readonly TargetGroup[];
  /** Present if Prometheus scrapes as a team's `prometheus.yml` says. It takes the place of `scrapeTargets`. */
  readonly scrapedContainers?: ScrapedContainers;
  /** Stops everything that was started for this cluster. */
  stop(graceMs: number): Promise<void>;
  /** A quicker `stop`, for nodes whose data nobody needs. */
  discard?(): Promise<void>;
}

/** The timeout and the callbacks for waiting until nodes are ready. */
export interface ReadyOptions {
  readonly readyTimeoutMs: number;
  readonly signal: AbortSignal;
  readonly onReady: (ready: number, total: number) => void;
  /** Called for each node that has exited, once all others are ready. Without it, the first exit fails the start. */
  readonly onMissing?: (node: number, reason: string) => void;
}

/** What a backend knows about an end that no fault has ordered, in addition to its status or in place of the usual words. */
export interface ExitDetails extends Partial<Pick<ExitRecord, 'name' | 'at' | 'how'>> {
  readonly cause?: string | undefined;
  readonly wasRestarted?: boolean;
}

/** The network namespaces of the nodes, by position in the cluster. */
export interface NodeNetwork {
  host(position: number): string;
  /** Returns the command line that executes `words` in the node's namespace, in the same process. */
  wrap(position: number, words: readonly string[]): readonly string[];
}

export interface ClusterOptions
  extends ReadyOptions,
    ClusterSize,
    Pick<ClusterPlan, 'otlpEndpoint' | 'traceRatio' | 'parameters' | 'programFolders'> {
  readonly manifest: SystemManifest;
  /** The manifest of the previous release, if the nodes start from that release. */
  readonly earlier?: SystemManifest;
  /** What the nodes start with, and then what upgrades may move them to. */
  readonly versions?: readonly NodeVersion[] | undefined;
  readonly registry: ProcessRegistry;
  /** The system's home: manifests' commands are relative to it. */
  readonly home: string;
  /** Holds a folder for each node (`node_0`, `node_1` …) and the nodes' shared files. */
  readonly dataDirectory: string;
  readonly logDirectory: string;
  /** Paths of the manifest's `tools`. */
  readonly tools?: ClusterPlan['tools'];
  /** See `ClusterPlan.hostNodes`. */
  readonly hostNodes?: number;
  /** Without it, all nodes are on loopback. */
  readonly network?: NodeNetwork;
  /** Called when a node or a sidecar exits on its own after all nodes were ready. A sidecar has its own name and its node's index. */
  readonly onUnexpectedExit: (
    node: Pick<ClusterNode, 'index' | 'name'>,
    status: ExitStatus,
    details?: ExitDetails,
  ) => void;
  /** Each member's ports by name, in the order of the positions; free ones are chosen when absent. */
  readonly ports?: readonly Readonly<Record<string, number>>[];
  /** Puts proxies on the connections between nodes. Called once all addresses are known, before anything starts. */
  readonly openLinks?: (dialled: readonly DialledLink[]) => Promise<readonly LinkPlan[]>;
  /** Whether a fault will add, remove or replace a node. */
  readonly changesMembers?: boolean;
  /** The positions of the nodes that a fault adds later. They get their places, but do not start. */
  readonly added?: readonly number[];
  /** Gives each node and backing server a disk of this size for its data. Needs root. */
  readonly diskBytes?: number | undefined;
  /** The path of the call watcher, if the nodes start under it. */
  readonly callWatcher?: string | undefined;
  /** See `ClusterPlan.faultToken`. */
  readonly faultToken?: string;
}
