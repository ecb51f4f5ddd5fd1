import type { Claims, SystemCheckers } from '../../api/system.ts';
import type { ConvergenceResult } from './convergence.ts';
import type { OwnCheckersResult } from './own_checkers.ts';

/** The operations of a history and the checkers' results. Times are epoch milliseconds unless a name says otherwise. */

/**
 * `add` applies to counters; its value is a signed integer. `append` and `take` apply to logs and queues: the key is
 * the name, and the value the message.
 */
export const OPERATION_KINDS = [
  'create',
  'update',
  'delete',
  'read',
  'add',
  'compare_and_set',
  'transaction',
  'append',
  'take',
] as const;
export type OperationKind = (typeof OPERATION_KINDS)[number];

/**
 * `absent`: the operation completed and found no entry, or an empty queue. `unknown`: the operation may have taken
 * effect, or may do so later. `refused`: it completed and certainly changed nothing. A compare-and-set is refused only
 * if the entry did not hold the expected value, and a transaction if it was aborted.
 */
export const OPERATION_OUTCOMES = ['ok', 'absent', 'unknown', 'refused'] as const;
export type OperationOutcome = (typeof OPERATION_OUTCOMES)[number];

/** A step of a transaction on lists. The list of a read is null if the transaction got no answer. */
export type Step =
  | readonly [kind: 'append', key: string, value: string]
  | readonly [kind: 'read', key: string, list: readonly string[] | null];

/**
 * One client operation, as a line of `history/*.ndjson`. Requests that certainly did not arrive are not recorded.
 * Intervals are closed: an operation that ends at `t` and one that starts at `t` are concurrent.
 */
export interface Operation {
  /** The number of the sequential client that issued the operation. */
  readonly process: number;
  readonly operation: OperationKind;
  /** The id of the entry; null for a transaction, and for a create that got no response and therefore no id. */
  readonly key: string | null;
  /**
   * The value that was read, or written, or was to be written. Null for `delete` and `transaction`, for the outcome
   * `absent`, and for an unknown `read` or `take`.
   */
  readonly value: string | null;
  /** Only of a `compare_and_set`: the value that the entry has to hold; null if there has to be no entry. */
  readonly expected?: string | null;
  /** Only of a `transaction`. */
  readonly steps?: readonly Step[];
  readonly start: number;
  /** Null exactly when the outcome is unknown: such an operation stays open for ever. */
  readonly end: number | null;
  readonly outcome: OperationOutcome;
  /** Index of the node that answered, or was asked last. */
  readonly node: number;
}

/** A jump of the wall clock that timed the operations. The order of operations in such a history is unknown. */
export interface ClockStep {
  readonly file: string;
  readonly line: number;
  /** The history line that reports the jump, as JSON. */
  readonly detail: string;
}

/** Operations that began close to each other, from the first start to the last. */
export interface Moment {
  readonly from: number;
  readonly to: number;
  readonly count: number;
}

/** When and where the operations behind all of a checker's findings happened. */
export interface Occurrences {
  /** The start of the first operation. */
  readonly from: number;
  /** The end of the last one. */
  readonly to: number;
  /** The nodes that answered them. */
  readonly nodes: readonly number[];
  /** At most 100, earliest first. */
  readonly moments: readonly Moment[];
}

/** A set of operations on one key that has no valid sequential order. */
export interface Violation {
  readonly key: string;
  /** One sentence that names the operations and why they are not possible in any order. */
  readonly reason: string;
  /** The smallest violating set found, ordered by start time. Without any one operation the rest is linearizable. */
  readonly window: readonly Operation[];
  /** Set if the violating set is too long to show: the number of its operations that `window` lacks. */
  readonly omitted?: number;
  /** Index in `window` of the operation that cannot be explained, given the others. */
  readonly impossible: number;
  /** The register's state before the window: empty, or any value that the omitted earlier operations wrote. */
  readonly before: 'absent' | 'anything';
}

export interface LinearizabilityResult {
  /** `unknown` if the checker ran out of time or memory, or the history has too little information. */
  readonly linearizable: boolean | 'unknown';
  /** Why the result is `unknown`; otherwise null. */
  readonly reason: string | null;
  readonly operations: number;
  readonly keys: number;
  /** The duration of the check, without reading the history. */
  readonly seconds: number;
  /** The number of keys that are not linearizable; `violations` describes the first of them. */
  readonly violatingKeys: number;
  readonly violations: readonly Violation[];
  /** For each entry, an operation of a client that contradicts earlier ones. Absent in the records of older versions. */
  readonly occurrences?: Occurrences;
  /** Set if only the final reads contradict. `occurrences` then has the last write of each entry. */
  readonly isSeenOnlyAfterLoad?: true;
}

/** A read that returned a value which the node cannot have held. */
export interface ImpossibleRead {
  readonly operation: Operation;
  /** One sentence that explains why the value is impossible. */
  readonly reason: string;
}

/** The result of the check that replaces linearizability for systems whose reads may be stale. */
export interface ReadsResult {
  readonly possible: boolean | 'unknown';
  readonly reason: string | null;
  readonly operations: number;
  readonly keys: number;
  readonly reads: number;
  readonly seconds: number;
  /** The number of impossible reads; `impossible` describes the first of them. */
  readonly impossibleReads: number;
  readonly impossible: readonly ImpossibleRead[];
  /** In the model `set`: how many of them show an entry that nobody wrote. The others show a wrong value. */
  readonly unwritten?: number;
  /** The impossible reads of clients, without the final reads. Absent in the records of older versions. */
  readonly occurrences?: Occurrences;
}

export interface LostWrite {
  readonly operation: Operation;
  /** The value in the final state, or null if the entry is missing. */
  readonly found: string | null;
  /** One sentence that names the acknowledged write, its time, and the final value. */
  readonly reason: string;
}

export interface DurabilityResult {
  readonly durable: boolean | 'unknown';
  readonly reason: string | null;
  /** The number of acknowledged writes of any kind. */
  readonly writes: number;
  readonly keys: number;
  readonly seconds: number;
  /**
   * Unless `isExact`, a lower bound, because several lost writes to one entry may count as one. `lost` describes the
   * first of them.
   */
  readonly lostWrites: number;
  /** This and the next two fields belong to the model `set`. */
  readonly isExact?: boolean;
  /** The number of writes whose outcome is unknown, and how many of those are stored. */
  readonly unknownWrites?: number;
  readonly unknownStored?: number;
  readonly lost: readonly LostWrite[];
  /** The lost writes. Absent for counters, whose sum does not tell which write is lost, and in older records. */
  readonly occurrences?: Occurrences;
}

export interface NodeState {
  /** Index of the node. */
  readonly node: number;
  /** Index of the last applied entry of the log. */
  readonly index: number;
  readonly hash: string;
}

export interface StateComparison {
  readonly result: 'equal' | 'different' | 'not comparable';
  /** The log index at which all nodes were compared; null if their indices differ. */
  readonly index: number | null;
  /** Number of different hashes at that index; null when they are not comparable. */
  readonly distinct: number | null;
  /** Nodes that differ from the most common hash; all of them when no hash is the most common. */
  readonly odd: readonly number[];
  readonly states: readonly NodeState[];
  /** One sentence that explains the result. */
  readonly reason: string;
}

/** `record.checkers` in run.json: null for a checker that did not run. */
export interface CheckersRecord {
  /** The consistency model from the system's manifest, which selects the checkers. */
  readonly model: SystemCheckers['model'];
  /** The manifest's `claims` for the run's parameters. Absent if it has none. */
  readonly claims?: Claims;
  readonly history: {
    readonly operations: number;
    readonly files: number;
    /** The number of files whose last line was cut off because the writer was killed. */
    readonly truncatedLines: number;
    readonly clockSteps: readonly ClockStep[];
  };
  /** For a system with `connect`: a clause that says whose entries were judged, and what the other nodes held. */
  readonly finalReads?: string;
  readonly linearizability: LinearizabilityResult | null;
  /** Absent where reads are linearizable. */
  readonly reads?: ReadsResult | null;
  readonly durability: DurabilityResult | null;
  readonly states: StateComparison | null;
  /** Absent in models without entries, and in the records of older versions. */
  readonly convergence?: ConvergenceResult | null;
  /** Absent unless the manifest has `ownCheckers`. */
  readonly own?: OwnCheckersResult | null;
}

/** The name of a checker in `home/checkers/list.ts`. */
export type CheckerName = string;
