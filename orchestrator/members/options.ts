/** The options with which a backend starts a cluster. */

import type { ClusterPlan, LinkPlan, SystemManifest } from '../../api/system.ts';
import type { RedirectedVariables, Variables } from '../inputs/telemetry/variables.ts';
import type { Exiting } from '../model/exits.ts';
import type { ClusterSize } from '../model/groups.ts';
import type { DialledLink } from '../model/links.ts';
import type { Resource } from '../model/shortage.ts';
import type { NodeVersion } from '../model/upgrades.ts';
import type { ExitStatus } from '../programs/process/exit_status.ts';
import type { ProcessRegistry } from '../programs/process/registry.ts';
import type { ExitDetails } from './member.ts';

/** The timeout and the callbacks for waiting until nodes are ready. */
export interface ReadyOptions {
  readonly readyTimeoutMs: number;
  readonly signal: AbortSignal;
  readonly onReady: (ready: number, total: number) => void;
  /** Called for each node that has exited, once all others are ready. Without it, the first exit fails the start. */
  readonly onMissing?: (node: number, reason: string) => void;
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
    Pick<ClusterPlan, 'traceRatio' | 'parameters' | 'programFolders'> {
  readonly manifest: SystemManifest;
  /** The URL that takes OTLP and remote write. */
  readonly otlpEndpoint?: string | undefined;
  /** Set if no traces are wanted. The manifest's functions then do not get `otlpEndpoint`. */
  readonly isUntraced?: boolean;
  /** Set if the members' exporters must not reach their usual addresses. */
  readonly redirectsExporters?: boolean;
  /** Called with what was changed for a program. Each sentence is shown once. */
  readonly onRedirected?: (
    name: string,
    redirected: Omit<RedirectedVariables, 'variables'> & { readonly environment?: Variables | undefined },
  ) => void;
  /** Called for each program that may export metrics, with the interval that it has at home. */
  readonly onShortened?: (intervalAtHomeMs: number) => void;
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
  /** Whether this process runs another cluster beside it, which has the usual addresses. */
  readonly isSecond?: boolean;
  /** Without it, all nodes are on loopback. */
  readonly network?: NodeNetwork;
  /** Called when a node or a sidecar exits on its own after all nodes were ready. A sidecar has its own name and its node's index. */
  readonly onUnexpectedExit: (node: Exiting, status: ExitStatus, details?: ExitDetails) => void;
  /** Each member's ports by name, in the order of the positions; free ones are chosen when absent. */
  readonly ports?: readonly Readonly<Record<string, number>>[];
  /** Puts proxies on the connections between nodes. Called once all addresses are known, before anything starts. */
  readonly openLinks?: (dialled: readonly DialledLink[]) => Promise<readonly LinkPlan[]>;
  /** If set, the bridge runs the workload in the place of k6, and writes the history into this file. */
  readonly bridgeHistoryFile?: string | undefined;
  /** Whether a fault waits for a line of a log. */
  readonly followsLogs?: boolean;
  /** Whether a fault will add, remove or replace a node. */
  readonly changesMembers?: boolean;
  /** The positions of the nodes that a fault adds later. They get their places, but do not start. */
  readonly added?: readonly number[];
  /** Gives each node and backing server a disk of this size for its data. Needs root. */
  readonly diskBytes?: number | undefined;
  /** What faults will limit. Each node and backing server then starts in a control group of its own. */
  readonly limited?: readonly Resource[];
  /** The path of the call watcher, if the nodes start under it. */
  readonly callWatcher?: string | undefined;
  /** See `ClusterPlan.faultToken`. */
  readonly faultToken?: string;
}
