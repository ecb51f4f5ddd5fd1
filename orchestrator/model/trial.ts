/** A trial is a scenario that is run without Prometheus. Only the safety checkers judge it. */

import { type ConnectionMethods, LEADER } from './bridge.ts';
import type { NodeCallCount } from './crash_points.ts';
import type { FaultKind } from './fault_kinds.ts';

/** The anomaly of replicas that differ at the same applied index. */
export const DIVERGED = 'diverged';

/** The flags of Node for the processes of a trial. Little of their code runs often enough to repay V8's middle compiler. */
export const TRIAL_FLAGS = ['--no-maglev'];

/** What one checker found wrong. */
export interface Objection {
  /** The checker's name, such as `durability`, or `crash` for a member that broke down. */
  readonly checker: string;
  /** The alert that fires for it in an ordinary run. Empty for `crash`, which fails a run without one. */
  readonly alert: string;
  /** A clause such as `13 acknowledged writes are lost`. */
  readonly text: string;
  /** When the first operation that proves it began, in milliseconds from the start of the load. */
  readonly firstAtMs?: number;
  /** What tells it from other objections of its checker: a type of anomaly, or the pattern of a crash's line. */
  readonly anomaly?: string;
  /** Set for a member that ended in order because it could not reach its peers in time. */
  readonly lacksPeers?: true;
  /** The kinds of fault that struck at about the time when it went wrong. */
  readonly suspects?: readonly FaultKind[];
}

/** The nodes' data in the folder `nodes` of a trial. */
export interface KeptData {
  readonly bytes: number;
  readonly bytesMax: number;
  /** The members whose data did not fit. */
  readonly leftOut: readonly string[];
}

/** What became of one planned injection. Times are milliseconds from the start of the load. */
export interface TrialInjection {
  /** The fault's name, followed by `-N` if it repeats. */
  readonly name: string;
  readonly kind: FaultKind;
  /** Whether it was injected and its effect was seen. */
  readonly hasStruck: boolean;
  /** Absent if it was not injected. */
  readonly atMs?: number;
  /** When its heal began. Absent if it was not healed. */
  readonly healedAtMs?: number;
  /** The writes that were acknowledged since the injection before it, or the start of the load. 0 if it was not injected. */
  readonly writesBefore: number;
  /** The positions of its targets; for groups, of the first group. Empty if it found none. */
  readonly nodes: readonly number[];
  /** Why it did not strike. */
  readonly whyNot?: string;
}

export interface RoleChange {
  /** From the start of the load. The first entry of each node has its role at about that time. */
  readonly atMs: number;
  readonly node: number;
  /** A role of the manifest, several joined by `+`, `follower` for none, or `down` if the node is stopped, paused or starting. */
  readonly role: string;
}

/** The lines of one pattern that a member has logged in a window. Windows begin with the load, each injection and each heal. */
export interface LoggedPattern {
  /** A regular expression that matches the lines, whatever numbers and ids they have. */
  readonly pattern: string;
  readonly node: number;
  /** The start of the window, from the start of the load. It is negative for the lines of the first start. */
  readonly fromMs: number;
}

/** Whether a role, as `RoleChange` words it, includes that of the leader. */
export function isLeading(role: string): boolean {
  return role.split('+').includes(LEADER);
}

export interface TrialResult {
  readonly objections: readonly Objection[];
  /** The checkers that had a result. */
  readonly judged: readonly string[];
  /** For each checker without a result, the reason. */
  readonly undecided: Readonly<Record<string, string>>;
  /** The operations in the history. */
  readonly operations: number;
  /** The number of faults that took effect, by kind. */
  readonly faults: Readonly<Record<string, number>>;
  /** Each planned injection, in the order of the scenario. */
  readonly injections?: readonly TrialInjection[];
  /** How long the load ran. */
  readonly loadSeconds?: number;
  /** In the order of time. Empty if the manifest has no roles. */
  readonly roleChanges?: readonly RoleChange[];
  /** Why the trial broke off or is not valid, such as a node that did not start. */
  readonly problem?: string;
  /** A sentence for each node that ended by itself, or was not ready again, and one for `no service`. They are also in `problem`. */
  readonly nodeLosses?: readonly string[];
  /** A sentence for each host that was blocked. */
  readonly blocked?: readonly string[];
  /** Set if the cluster did not come back, and neither a breakdown nor damage to data explains that. */
  readonly isLeftBroken?: true;
  /** Only if the trial was asked to keep the data, and has an objection. */
  readonly data?: KeptData;
  /** What the manifest's `connect` offers; absent without it, or if the nodes did not start. */
  readonly methods?: ConnectionMethods;
  /** Whether a node was seen to lead. */
  readonly hasLeader?: boolean;
  /** With the option `recordsCalls`: each node's calls on its data, in windows that begin with the load, each injection and each heal. */
  readonly nodeCalls?: readonly NodeCallCount[];
  /** In the order of their first lines within each window. */
  readonly logged?: readonly LoggedPattern[];
  /** With the option `hashesCode`: a hash of the programs that the members ran. */
  readonly code?: string;
  readonly seconds: number;
  /** The folder with its history and logs. The caller removes it. */
  readonly directory: string;
}
