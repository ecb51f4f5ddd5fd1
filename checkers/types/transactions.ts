/** Transactions on lists, and what the checker of their isolation finds. */
import type { IsolationLevel } from '../../api/claims.ts';
import type { Occurrences } from './findings.ts';

/** The key or an element of a list. The number 1 and the text `1` differ. */
export type ListItem = string | number;

/** No element is appended twice to one key. In a committed transaction, a read of null is a read of the empty list. */
export type ListStep =
  | readonly ['append', key: ListItem, element: ListItem]
  | readonly ['read', key: ListItem, list: readonly ListItem[] | null];

/** The number of a session, and a number that grows with each transaction in it. */
export type Turn = readonly [session: number, turn: number];

export interface Transaction {
  /** The transaction is named `T` and this number. Default: its position in the history. */
  readonly id?: number;
  /** `FINAL_READER` for a read after the load, which has to show every acknowledged append. */
  readonly process: number;
  /** `refused`: it has certainly aborted. Only the reads of `ok` count. */
  readonly outcome: 'ok' | 'refused' | 'unknown';
  readonly start: number;
  /** A transaction precedes those whose start is greater than its end. */
  readonly end: number | null;
  readonly node?: number;
  /** Absent if it belongs to no session that is known. */
  readonly session?: Turn | undefined;
  readonly steps: readonly ListStep[];
}

/** Cycles are named by their dependencies, as in Adya's thesis (1999) and in Elle (Kingsbury and Alvaro, 2020). */
export type CycleType = 'G0' | 'G1c' | 'G-single' | 'G-nonadjacent' | 'G2-item';

export type AnomalyType =
  | CycleType
  | `${CycleType}-process`
  | `${CycleType}-realtime`
  | 'G1a'
  | 'G1b'
  | 'internal'
  | 'duplicate-elements'
  | 'unwritten-element'
  | 'incompatible-order'
  | 'non-repeatable-read'
  | 'lost-update'
  | 'lost-append';

/**
 * Why one transaction comes before another. `ww`: the other appended after it. `wr`: the other read its append.
 * `rw`: it did not see the other's append. `process`: it came first in their session. `realtime`: it ended before the
 * other began.
 */
export type DependencyKind = 'ww' | 'wr' | 'rw' | 'process' | 'realtime';

/** A transaction of a cycle, and why it comes before the next one. */
export interface CycleLink {
  readonly name: string;
  readonly process: number;
  /** Its steps in words. Long lists and long transactions are shortened. */
  readonly steps: readonly string[];
  readonly dependency: DependencyKind;
  /** The index in `steps` of the step that the dependency leaves from; null for `process` and `realtime`. */
  readonly from: number | null;
  /** The index in `steps` of the step at which the dependency on the previous transaction arrives. */
  readonly to: number | null;
}

export interface AnomalyExample {
  /** What happened. For a cycle: a sentence for each link, and the conclusion. */
  readonly sentences: readonly string[];
  /** The last link leads back to the first, by way of `omitted` more transactions. */
  readonly cycle?: { readonly links: readonly CycleLink[]; readonly omitted: number };
}

/** An example as the reports show it, under the name of its type. */
export interface TitledAnomaly extends AnomalyExample {
  readonly title: string;
}

export interface Anomaly {
  readonly type: AnomalyType;
  /** Whether the claimed isolation level forbids it. */
  readonly isForbidden: boolean;
  /** The number of cases. Cycles that share transactions may count as one. */
  readonly count: number;
  /** The smallest cycle that was found, or else the first case. */
  readonly example: AnomalyExample;
}

export interface TransactionsResult {
  readonly valid: boolean | 'unknown';
  /** Why the result is `unknown`; otherwise null. */
  readonly reason: string | null;
  readonly isolation: IsolationLevel;
  readonly transactions: number;
  /** The transactions by outcome, without the final reads. */
  readonly committed: number;
  readonly aborted: number;
  readonly unknown: number;
  readonly keys: number;
  readonly seconds: number;
  /** One for each type that was found, the forbidden ones first. */
  readonly anomalies: readonly Anomaly[];
  /** A client's transaction for each forbidden case. */
  readonly occurrences?: Occurrences;
}
