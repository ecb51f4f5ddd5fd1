/** What a manifest tells the checkers. */

/** The models whose data are values by key. A manifest's `checkers` names one of them. */
export const ENTRY_MODELS = ['register', 'counter', 'replicated', 'ledger', 'set'] as const;
export type EntryModel = (typeof ENTRY_MODELS)[number];
export type Model = EntryModel | 'list-append' | 'log' | 'queue';

/** How the checkers look at a system once the load is over (`orchestrator/home/checkers`). */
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
