/** What a manifest tells the checkers. */

/** The models whose data are values by key. A manifest's `checkers` names one of them. */
export const ENTRY_MODELS = ['register', 'counter', 'replicated', 'ledger', 'set'] as const;
export type EntryModel = (typeof ENTRY_MODELS)[number];
export type Model = EntryModel | 'list-append' | 'log' | 'queue';

/** How the checkers look at a system once the load is over (`checkers`). */
export interface SystemCheckers {
  /**
   * What clients operate on. `register`: entries by id, each of which holds one value, and whose reads are linearizable. `replicated`: the same where
   * reads may be behind what other nodes have acknowledged. `counter`: numbers that are only ever added to, and whose reads may be behind.
   * `ledger`: entries that are written once and never change; every node is read. `set`: no key is written twice, so lost writes are counted exactly.
   * The other models belong to the ready-made workloads of the same names.
   */
  readonly model: Model;
  /** Every entry, by reads at this node that show all that was acknowledged before. Rejects when they cannot all be had. */
  readAll(nodeUrl: string, signal: AbortSignal): AsyncIterable<{ readonly key: string; readonly value: string }>;
  /**
   * The hash of the whole state of this node, and the index of the last entry of the log in it; both of one moment. Absent: whether
   * the nodes' states diverge is not judged.
   */
  state?(nodeUrl: string, signal: AbortSignal): Promise<ReportedState>;
}

/** The answer of `SystemCheckers.state`. Only `gameday verify` reads the optional fields. */
export interface ReportedState {
  readonly appliedIndex: number;
  readonly hash: string;
  /**
   * The hash at the newest index at which every node takes one; `index` is 0 before the first. Under constant writes the nodes are
   * rarely at the same applied index, and are compared here.
   */
  readonly checkpoint?: { readonly index: number; readonly hash: string };
  /** The node's position in the cluster when absent. */
  readonly nodeId?: number;
  /** Such as `candidate`. When absent, `SystemManifest.roles.leader` tells leader from follower. */
  readonly role?: string;
  /** The number of stored entries. */
  readonly entries?: number;
}

/** Returns a sentence for each thing that is wrong: `[]` if nothing is. One that throws, or takes over 60 s, has no result. */
export type OwnChecker = (input: OwnCheckerInput) => readonly string[] | Promise<readonly string[]>;

export interface OwnCheckerInput {
  /** What the clients did, ordered by start. Definite failures are not recorded. */
  readonly operations: readonly RecordedOperation[];
  /** What Gameday read after the load. */
  readonly finalReads: readonly RecordedOperation[];
  /** The values by key after the load. If the deciding nodes differ, the checker is called for each of them. */
  readonly entries: ReadonlyMap<string, string>;
  readonly parameters: Readonly<Record<string, string>>;
}

/** A line of a history. Times are epoch milliseconds. */
export interface RecordedOperation {
  /** The number of the client, which does one operation at a time. */
  readonly process: number;
  readonly operation:
    | 'create'
    | 'update'
    | 'delete'
    | 'read'
    | 'add'
    | 'compare_and_set'
    | 'transaction'
    | 'append'
    | 'take';
  readonly key: string | null;
  /** What was read or written. */
  readonly value: string | null;
  /** Only of a `compare_and_set`. */
  readonly expected?: string | null;
  /** Only of a `transaction`. */
  readonly steps?: readonly (
    | readonly [kind: 'append', key: string, value: string]
    | readonly [kind: 'read', key: string, list: readonly string[] | null]
  )[];
  readonly start: number;
  /** Null if the outcome is unknown. */
  readonly end: number | null;
  /** `absent`: it found no entry. `refused`: it certainly changed nothing. `unknown`: it may have taken effect, or may yet. */
  readonly outcome: 'ok' | 'absent' | 'refused' | 'unknown';
  /** The node that was asked. */
  readonly node: number;
}
