/** A trial is a scenario that is run without Prometheus. Only the safety checkers judge it. */

import type { ConnectionMethods } from './bridge.ts';

/** What one checker found wrong. */
export interface Objection {
  /** The checker's name, such as `durability`. */
  readonly checker: string;
  /** The alert that fires for it in an ordinary run. */
  readonly alert: string;
  /** A clause such as `13 acknowledged writes are lost`. */
  readonly text: string;
  /** When the first operation that proves it began, in milliseconds from the start of the load. */
  readonly firstAtMs?: number;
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
  /** Why the trial broke off or is not valid, such as a node that did not start. */
  readonly problem?: string;
  /** A sentence for each node that ended by itself, or was not ready again. They are also in `problem`. */
  readonly casualties?: readonly string[];
  /** What the manifest's `connect` offers; absent without it, or if the nodes did not start. */
  readonly methods?: ConnectionMethods;
  /** Whether a node was seen to lead. */
  readonly hasLeader?: boolean;
  readonly seconds: number;
  /** The folder with its history and logs. The caller removes it. */
  readonly directory: string;
}
