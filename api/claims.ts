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
  /** The isolation level. `list-append` needs it. @see `docs/reference/workloads.md#levels` */
  readonly isolation?: IsolationLevel;
  /** How often a message may be delivered. @defaultValue `exactly-once` */
  readonly delivery?: 'exactly-once' | 'at-least-once';
  /** Whether messages keep their order. @defaultValue `true` */
  readonly ordered?: boolean;
  /**
   * How long replicas may differ without progress.
   * @defaultValue `30`
   * @see `docs/reference/workloads.md#when-a-replica-is-stuck`
   */
  readonly convergesWithinSeconds?: number | 'never';
}

/** The limits of `gameday search`. An absent list stands for all that the system offers. */
export interface SearchSpace {
  /** Ready-made workloads. @defaultValue all possible */
  readonly workloads?: readonly string[];
  /** Fault kinds. @defaultValue all that a correct system must survive */
  readonly faults?: readonly string[];
  /** The values to try for each parameter. @remarks `--set` fixes a parameter. Those not listed keep their defaults. */
  readonly parameters?: Readonly<Record<string, readonly string[]>>;
  /** The operations to use in each workload: `{ set: ['write', 'delete'] }`. @defaultValue all */
  readonly mix?: Readonly<Record<string, readonly string[]>>;
  /** The upgrades to try. @remarks Without them, a search tries none. @see `docs/reference/clusters.md#in-a-search` */
  readonly upgrades?: readonly SearchUpgrade[];
  /**
   * Processes that may exit on purpose: `node`, or a group, service or sidecar.
   * @remarks They must still start again.
   * @see `docs/reference/recovery.md#intentional-exits`
   */
  readonly mayExit?: readonly string[];
}

/**
 * Nodes start with the parameters `from`, and are upgraded one at a time to `to`, by default the values under test.
 * With `reversible: true`, an upgraded node may also be rolled back.
 */
export interface SearchUpgrade {
  readonly from: Readonly<Record<string, string>>;
  readonly to?: Readonly<Record<string, string>>;
  readonly reversible?: boolean;
}

/** A field of the manifest that may depend on the run's parameters. */
export type ByParameters<T> = T | ((parameters: Readonly<Record<string, string>>) => T);
