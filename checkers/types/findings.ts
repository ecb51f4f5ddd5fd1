/** The operations of a history, and the results of the checkers of entries. Times are milliseconds on one clock. */
import type { RecordedOperation } from '../../api/checkers.ts';

/**
 * `add` applies to counters; its value is a signed integer. `append` and `take` apply to logs and queues: the key is
 * the name, and the value the message. `transfer` applies to banks. `clear` is a delete that does not say whether it found
 * the entry.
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
  'transfer',
  'clear',
] as const;
export type OperationKind = (typeof OPERATION_KINDS)[number];

/**
 * `absent`: the operation completed and found no entry, or an empty queue. `unknown`: the operation may have taken
 * effect, or may do so later. `refused`: it completed and certainly changed nothing. A compare-and-set is refused only
 * if the entry did not hold the expected value, and a transaction if it was aborted.
 */
export const OPERATION_OUTCOMES = ['ok', 'absent', 'unknown', 'refused'] as const;

/**
 * One operation of a client. Requests that certainly did not arrive are not recorded. Intervals are closed: an operation
 * that ends at `t` and one that starts at `t` are concurrent.
 */
export type Operation = RecordedOperation;

/** A step of a transaction on lists. The list of a read is null if the transaction got no answer. */
export type Step = NonNullable<Operation['steps']>[number];

/** The entries that one node holds after the clients have finished. */
export interface NodeEntries {
  readonly node: number;
  /** The value of each key. */
  readonly entries: ReadonlyMap<string, string>;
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
  /** At most 100 groups of operations, earliest first. */
  readonly moments: readonly Moment[];
}

/** A client's operation behind a finding. */
export interface MarkedOperation {
  readonly operation: Operation;
  /** The kind of finding, such as `lost write` or `impossible read`. */
  readonly what: string;
  /** Why the operation is marked. */
  readonly reason: string;
}

/** Receives an operation behind a finding. The reason is put into words only on demand, since there may be millions. */
export type Mark = (what: string, operation: Operation, reason: () => string) => void;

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
  /** In the model `set`: the writes of the entries that have a wrong value. */
  readonly alteredWrites?: Occurrences;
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
  /** Whether `lostWrites` is exact. Only the model `set` has this field and the next two. */
  readonly isExact?: boolean;
  /** The number of writes whose outcome is unknown, and how many of those are stored. */
  readonly unknownWrites?: number;
  readonly unknownStored?: number;
  /** In the model `set`: how many of the lost writes are deletes, whose entries have come back. Absent if none is. */
  readonly lostDeletes?: number;
  readonly lost: readonly LostWrite[];
  /**
   * The lost writes. A counter's sum does not tell which write is lost, so it has the first read of a client that was
   * wrong in the same direction, if there is one. Absent in older records.
   */
  readonly occurrences?: Occurrences;
}
