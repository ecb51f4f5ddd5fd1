/** A manifest's `connect` returns a client of one node, written with any npm driver. */

/** Everything that a node stores: values by key, or rows. */
export type StoredEntries =
  | Readonly<Record<string, string>>
  | Iterable<{ readonly key: string; readonly value: string }>
  | AsyncIterable<{ readonly key: string; readonly value: string }>;

/** One step of a transaction on lists. A list that nobody has appended to is empty. */
export type TransactionStep =
  | { readonly operation: 'append'; readonly key: string; readonly value: string }
  | { readonly operation: 'read'; readonly key: string };

/** One answer for each step: the list that a read saw. The answer to an append is ignored. */
export type TransactionAnswers = readonly (readonly (string | number)[] | null | undefined)[];

/** The messages of a log, oldest first. */
export type LogMessages = Iterable<string> | AsyncIterable<string>;

/** A whole number, also as a text. An account that does not exist has none. */
export type Balance = number | bigint | string | null | undefined;

/** Balances by account, or in the order in which the accounts were asked for. */
export type Balances = Readonly<Record<string, Balance>> | ReadonlyMap<string, Balance> | readonly Balance[];

/**
 * A connection has `write` and `readAll`, or `transaction`, or `append`, or `transfer`, or several of these. A call that rejects, or
 * does not end in time, has an unknown outcome.
 */
export interface Connection {
  /** Stores the value under the key. Resolves only when the system has acknowledged the write. */
  write?(key: string, value: string): Promise<unknown>;
  /** Returns the value under the key, or null or undefined if there is none. The workload `register` needs it. */
  read?(key: string): Promise<string | null | undefined>;
  readAll?(): StoredEntries | Promise<StoredEntries>;
  /** Stores the value only if the key holds `expected`. Resolves with whether it did. */
  compareAndSet?(key: string, expected: string, value: string): Promise<boolean>;
  /** Removes the key. Resolves when the system has acknowledged that it is gone, also if it was not there. */
  delete?(key: string): Promise<unknown>;
  /** Further ways to do what `write` does, by name, such as in a batch. A scenario's `mix` names them. */
  readonly writes?: Readonly<Record<string, (key: string, value: string) => Promise<unknown>>>;
  /** Further ways to do what `read` does, by name, such as by a scan. */
  readonly reads?: Readonly<Record<string, (key: string) => Promise<string | null | undefined>>>;
  /** Runs the steps as one transaction. Resolves with `aborted` only if it has certainly not committed. */
  transaction?(steps: readonly TransactionStep[]): Promise<TransactionAnswers | 'aborted'>;
  /** Adds a message to the end of a log or a queue. Resolves when the system has acknowledged it. */
  append?(name: string, message: string): Promise<unknown>;
  /** Returns the whole log, from this node's own copy if the system allows that. */
  readLog?(name: string): LogMessages | Promise<LogMessages>;
  /** Removes the next message from a queue and returns it; null or undefined if the queue is empty. */
  take?(name: string): Promise<string | null | undefined>;
  /** Creates an account for the workload `bank`. Resolves when the system has acknowledged it. */
  openAccount?(account: string, balance: number): Promise<unknown>;
  /**
   * Moves the amount in one transaction, unless `from` holds less. Resolves with true if it has committed, and with
   * false or `aborted` only if it has certainly not.
   */
  transfer?(from: string, to: string, amount: number): Promise<boolean | 'aborted'>;
  /** Returns the balances of the accounts, all from one moment. */
  readBalances?(accounts: readonly string[]): Promise<Balances | 'aborted'>;
  /** Returns how far the node has applied its log, and a hash of its own copy at that index. */
  state?(): Promise<{ readonly appliedIndex: number; readonly hash: string }>;
  /** Returns the node's role: `leader` if it takes writes that others copy, otherwise any other word. A node that answers is ready. */
  role?(): Promise<string>;
  /** In place of `role`, in a system with shards: returns the node's role in each shard that it holds, such as `{ a: 'leader' }`. */
  shards?(): Readonly<Record<string, string>> | Promise<Readonly<Record<string, string>>>;
  /** The operations that the fault `operate` can run on the node, by name, such as `promote`. */
  readonly operations?: Readonly<Record<string, () => Promise<unknown>>>;
  close?(): unknown;
}
