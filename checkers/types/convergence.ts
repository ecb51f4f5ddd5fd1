/** What the replicas hold after the load. */

export interface NodeEntries {
  readonly node: number;
  /** Value by key. */
  readonly entries: ReadonlyMap<string, string>;
}

/** `checkers.convergence` in run.json: whether the replicas came to hold the same after the load. */
export interface ConvergenceResult {
  readonly converged: boolean;
  /** The nodes that were compared. */
  readonly nodes: readonly number[];
  /** Those that differ from the leader, or else from the largest group; all of them if there is neither. */
  readonly odd: readonly number[];
  /** One sentence that explains the result. */
  readonly reason: string;
  /** The number of entries in which they differ, if entries were compared. `differences` describes the first. */
  readonly differentEntries: number;
  readonly differences: readonly string[];
}
