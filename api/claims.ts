/** What a manifest says its system promises, and what `gameday search` may try against that. */

/**
 * Adya's levels (1999), from the weakest to the strongest. `repeatable-read` differs from `serializable` only
 * for reads by predicate. What PostgreSQL calls REPEATABLE READ is `snapshot-isolation`.
 *
 * The others have Elle's names. `strong-session-` adds that the transactions of a session take effect in their order,
 * and `strong-` that all do in the order of real time. `strong-serializable` is `strict-serializable`.
 */
export const ISOLATION_LEVELS = [
  'read-uncommitted',
  'read-committed',
  'snapshot-isolation',
  'repeatable-read',
  'serializable',
  'strict-serializable',
  'strong-session-read-uncommitted',
  'strong-session-read-committed',
  'strong-session-snapshot-isolation',
  'strong-session-serializable',
  'strong-read-uncommitted',
  'strong-read-committed',
  'strong-snapshot-isolation',
  'strong-serializable',
] as const;
export type IsolationLevel = (typeof ISOLATION_LEVELS)[number];

/** The promises that the checkers hold a system to. */
export interface Claims {
  /** The isolation level of `transaction`. The workload `list-append` needs it. */
  readonly isolation?: IsolationLevel;
  /** How often a log or a queue holds or delivers an acknowledged message; `exactly-once` when absent. */
  readonly delivery?: 'exactly-once' | 'at-least-once';
  /** Whether messages keep their order; true when absent. */
  readonly ordered?: boolean;
  /** How long replicas that differ may show no progress after the load; 30 when absent. `never` if they need not converge. */
  readonly convergesWithinSeconds?: number | 'never';
}

/** The limits of `gameday search`. An absent list stands for all that the system offers. */
export interface SearchSpace {
  /** Ready-made workloads by name. */
  readonly workloads?: readonly string[];
  /** The kinds of fault that the system claims to survive. */
  readonly faults?: readonly string[];
  /** The values to try, by parameter. `--set` fixes one. Other parameters keep their defaults. */
  readonly parameters?: Readonly<Record<string, readonly string[]>>;
  /** By workload, the kinds of operation that a trial's `mix` may name. A workload that is absent may use all of its kinds. */
  readonly mix?: Readonly<Record<string, readonly string[]>>;
  /** The upgrades that the system claims to survive under load. Without them a search tries none. */
  readonly upgrades?: readonly SearchUpgrade[];
  /** What may end without a fault, as in a scenario's `may_exit`, such as `node` or `worker`. It must still start again. */
  readonly mayExit?: readonly string[];
}

/** Nodes that start with the parameters `from` may be restarted, one at a time and on their data, with those of `to`. */
export interface SearchUpgrade {
  readonly from: Readonly<Record<string, string>>;
  /** Default: the values that the search has for the parameters of `from`, by the manifest or by `--set`. */
  readonly to?: Readonly<Record<string, string>>;
  /** Whether an upgraded node may also go back to `from`; false when absent. */
  readonly reversible?: boolean;
}

/** A field of the manifest that may depend on the run's parameters. */
export type ByParameters<T> = T | ((parameters: Readonly<Record<string, string>>) => T);
