/** What a manifest tells the checkers. */

/** The models whose data are values by key. A manifest's `checkers` names one of them. */
export const ENTRY_MODELS = ['register', 'counter', 'replicated', 'ledger', 'set'] as const;
export type EntryModel = (typeof ENTRY_MODELS)[number];
/** The other models belong to the ready-made workloads of the same names. */
export type Model = EntryModel | 'list-append' | 'log' | 'queue' | 'bank';

/** Tells the checkers how to read a system after the load. This is the manifest's `checkers`. */
export interface SystemCheckers {
  /**
   * The consistency model of the data.
   *
   * - `register`: one value per key, with linearizable reads.
   * - `replicated`: the same, but reads may lag.
   * - `counter`: sums, whose reads may lag.
   * - `ledger`: entries that are written once and must reach every node.
   * - `set`: no key is written twice, so lost writes are counted exactly.
   */
  readonly model: Model;
  /**
   * Yields a node's entries as `{ key, value }`.
   *
   * For `register`, the read must be linearizable. The timeout is 30 s, plus 1 s per 5,000 entries across all nodes.
   * Without `checkers.state`, each node must show every acknowledged write within 30 s.
   * @remarks It must reject if it cannot read all entries.
   */
  readAll(nodeUrl: string, signal: AbortSignal): AsyncIterable<{ readonly key: string; readonly value: string }>;
  /**
   * Returns `{ appliedIndex, hash }` to compare replicas. `gameday verify` also reads `checkpoint`, `nodeId`, `role`
   * and `entries`.
   * @remarks Both values must be from the same moment.
   * @see `docs/reference/workloads.md#convergence`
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
  /** The default is the node's position in the cluster. */
  readonly nodeId?: number;
  /** The node's role, such as `candidate`. If it is absent, `SystemManifest.roles.leader` tells leader from follower. */
  readonly role?: string;
  /** The number of stored entries. */
  readonly entries?: number;
}

/** Returns a finding for each violation, or `[]` if there is none. A checker that throws, or takes over 60 s, has no result. */
export type OwnChecker = (input: OwnCheckerInput) => readonly OwnFinding[] | Promise<readonly OwnFinding[]>;

/** A sentence. If it comes with operations of the input, the verdict says when they happened, and the report marks them. */
export type OwnFinding = string | { readonly text: string; readonly operations: readonly RecordedOperation[] };

export interface OwnCheckerInput {
  /** The clients' operations, ordered by start. Definite failures are not recorded. */
  readonly operations: readonly RecordedOperation[];
  /** The reads that Gameday made after the load. */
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
    | 'take'
    | 'transfer'
    | 'clear';
  readonly key: string | null;
  /** The value that was read or written. */
  readonly value: string | null;
  /** Only a `compare_and_set` has this field. */
  readonly expected?: string | null;
  /** Only a `transaction` has this field. */
  readonly steps?: readonly (
    | readonly [kind: 'append', key: string, value: string]
    | readonly [kind: 'read', key: string, list: readonly string[] | null]
  )[];
  /** Of a `transaction` that was answered: the number of its connection, and its turn there. */
  readonly session?: readonly [session: number, turn: number];
  readonly start: number;
  /** This is null if the outcome is unknown. */
  readonly end: number | null;
  /** `absent`: it found no entry. `refused`: it certainly changed nothing. `unknown`: it may have taken effect, or may yet. */
  readonly outcome: 'ok' | 'absent' | 'refused' | 'unknown';
  /** The node that was asked. */
  readonly node: number;
}
