/** What a run needs of a cluster, wherever its nodes run. `places.ts` lists the places. */

import type { ClusterPlan, LinkPlan, NodeFaultSet, NodePlace, SystemManifest } from '../../../kit/system.ts';
import type { DialledLink } from '../../model/links.ts';
import type { ExitStatus } from '../../programs/process/exit_status.ts';
import type { ProcessTable } from '../../programs/process/process_table.ts';
import type { Ending } from '../../programs/process/process_tree.ts';
import type { ProcessRegistry } from '../../programs/process/registry.ts';

export type NodeState = 'stopped' | 'running' | 'paused';

/** A node, or a server of the backing service. Faults that its place cannot do reject, with the reason. */
export interface ClusterNode {
  /** Position in the cluster: nodes first, then backing servers. */
  readonly index: number;
  /** The name of the backing service whose server it is; undefined for a node. */
  readonly service?: string | undefined;
  /** For people: `node 0`, `nats 0`. */
  readonly name: string;
  /** Base URL of the first port. */
  readonly url: string;
  readonly place: NodePlace;
  readonly state: NodeState;
  /** Of a process of this machine. */
  readonly pid?: number;
  /** All its processes, where they are processes of this machine. */
  processIds?(table?: ProcessTable): readonly number[];
  /** How many processes were struck when it was last paused or ended, where that can be seen. */
  readonly processCount?: number | undefined;
  /** Its command has ended with code 0, and processes that it started go on. */
  readonly isInBackground?: boolean;
  /** How it has ended, where that can be seen. */
  readonly exitStatus?: ExitStatus | undefined;
  /** Where its output is kept; undefined when it is not. */
  readonly logFile?: string;
  /** The end of what it wrote since its last start. */
  logTail(lines: number): string;

  isReady(): Promise<boolean>;
  /** True, or what the node did instead of being ready, in words. */
  readiness(): Promise<true | string>;
  /** Whether it answers a client's request, which only a working cluster can. */
  serves(timeoutMs: number, signal?: AbortSignal): Promise<boolean>;
  hasRole(role: string): Promise<boolean>;

  /** Resolves when the node exists; it is ready later. */
  start(): Promise<void>;
  /** Resolves when it is gone. */
  kill(): Promise<void>;
  /** Ends it in order, and kills it after `graceMs`. An interruption may shorten the wait. */
  terminate(graceMs: number, interruption?: AbortSignal): Promise<Ending>;
  /** Resolves when it stands still. */
  pause(): Promise<void>;
  resume(): void | Promise<void>;
  /** Cuts the node off from all others. Absent where only proxies between the nodes can. */
  disconnect?(): Promise<void>;
  connect?(): Promise<void>;
  /** Resolves when it no longer answers, after it was ended or paused; rejects when it still does. */
  outOfService(signal: AbortSignal): Promise<void>;
  /** The running node is about to end by itself: resolves with how, or undefined when it has not in time. */
  endsWithin(timeoutMs: number, signal: AbortSignal): Promise<string | undefined>;
  /** The next start is that of the version under test, not of the one before. */
  upgrade(): void;
  /** Runs the manifest's operation of that name. */
  operate(name: string): Promise<void>;
  /** Moves the node's data aside and starts it as a new member in its own place. */
  rejoin(): Promise<void>;
  /** Tells the node which faults to commit from now on, and asks it back. */
  applyFaults(set: NodeFaultSet): Promise<NodeFaultSet>;
}

export interface Cluster {
  readonly nodes: readonly ClusterNode[];
  /** The nodes, then the servers of the backing service: by position. */
  readonly all: readonly ClusterNode[];
  /** How the nodes were started, where they are processes of this machine. */
  readonly plan?: ClusterPlan;
  /** Ends what was started here. */
  stop(graceMs: number): Promise<void>;
}

/** How long to wait for nodes, and who is told. */
export interface ReadyOptions {
  readonly readyTimeoutMs: number;
  readonly signal: AbortSignal;
  readonly onReady: (ready: number, total: number) => void;
  /** Told of each node that has ended, once all others are ready. Without it the start fails as soon as one ends. */
  readonly onMissing?: (node: number, reason: string) => void;
}

export interface ClusterOptions extends ReadyOptions, Pick<ClusterPlan, 'otlpEndpoint' | 'traceRatio'> {
  readonly manifest: SystemManifest;
  /** Of the version that the nodes start from, when they are to be upgraded. */
  readonly earlier?: SystemManifest;
  readonly registry: ProcessRegistry;
  /** The system's home: manifests' commands are relative to it. */
  readonly home: string;
  /** Has a folder for each node, `node_0`, `node_1` …, and what they share. */
  readonly dataDirectory: string;
  readonly logDirectory: string;
  /** Paths of the manifest's `tools`. */
  readonly tools?: ClusterPlan['tools'];
  /** See `ClusterPlan.hostNodes`. */
  readonly hostNodes?: number;
  /** Called when a node ends that nobody has told to, after all were ready. */
  readonly onUnexpectedExit: (node: ClusterNode, status: ExitStatus) => void;
  /** Of processes. */
  readonly count: number;
  /** Number of servers of the manifest's backing service; its default when absent. */
  readonly backing?: number;
  /** Ports by name, of the nodes and then of the backing servers; free ones are chosen when absent. */
  readonly ports?: readonly Readonly<Record<string, number>>[];
  /** Puts proxies on the connections between nodes. Called once all addresses are known, before anything starts. */
  readonly openLinks?: (dialled: readonly DialledLink[]) => Promise<readonly LinkPlan[]>;
  /** See `ClusterPlan.faultToken`. */
  readonly faultToken?: string;
}
