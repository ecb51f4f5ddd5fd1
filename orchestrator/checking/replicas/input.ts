/** What the checkers of states and of convergence know about the running nodes. */
import type { SystemCheckers } from '../../../api/checkers.ts';
import type { NodeEntries, NoResult } from '../../../checkers/index.ts';
import type { NodeState } from '../../model/checkers.ts';
import type { Settled } from './watch.ts';

export interface NodesInput {
  /** The manifest's `checkers`. */
  readonly hooks: SystemCheckers;
  readonly nodes: readonly { readonly index: number }[];
  /** Why the replicas are not expected to converge in this run; undefined if they are. */
  readonly exemption: string | undefined;
  /** Waits until the nodes' indices settle. Resolves with undefined if the nodes report none. */
  byState(): Promise<Settled<NodeState> | undefined>;
  /** Waits until the nodes' entries settle. Resolves with undefined unless the final reads have read every node. */
  byEntries(): Promise<Settled<NodeEntries> | NoResult | undefined>;
  /** Whether every operation of the load failed. It is false if the load script does not count its operations. */
  hasNothingSucceeded(): boolean;
}

export const ONE_NODE: NoResult = {
  problem: 'there is only one node, so there is nothing to compare',
  isNotAsked: true,
};
export const NOTHING_SUCCEEDED: NoResult = {
  problem: 'no operation of the load succeeded, so there is nothing to compare',
};
