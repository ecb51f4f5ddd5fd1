/** Checks that nodes which have applied the same entries of the log hold the same data. */
import type { NoResult } from '../../../checkers/index.ts';
import type { StateComparison } from '../../model/checkers.ts';
import { compareStates } from './compare.ts';
import { NOTHING_SUCCEEDED, type NodesInput, ONE_NODE } from './input.ts';

/** Waits until all nodes are at one applied index, then compares their hashes. */
export async function checkStates(input: NodesInput): Promise<{ result: StateComparison } | NoResult> {
  const { nodes } = input;
  if (nodes.length === 1) return ONE_NODE;
  const { outcome, replicas, seconds } = (await input.byState())!;
  const comparison = compareStates(replicas);
  // The checker of convergence reports stuck replicas, so no result is missing.
  if (outcome === 'stuck') return { problem: comparison.reason, isNotAsked: true };
  if (replicas.length < nodes.length)
    return { problem: `only ${replicas.length} of ${nodes.length} nodes reported their state after ${seconds} s` };
  if (outcome !== 'met') return { problem: `${comparison.reason} after ${seconds} s` };
  return comparison.result === 'equal' && input.hasNothingSucceeded() ? NOTHING_SUCCEEDED : { result: comparison };
}
