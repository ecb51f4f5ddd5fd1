/** Checks that nodes which have applied the same entries of the log hold the same data. */

import { compareStates } from '../algorithms/states.ts';
import type { Checker, NodesInput, NoResult } from '../checker.ts';
import { SCOPES } from '../scopes.ts';
import type { StateComparison } from '../types/findings.ts';

export const ONE_NODE: NoResult = { problem: 'one node alone has nothing to differ from', isNotAsked: true };
export const NOTHING_SUCCEEDED: NoResult = {
  problem: 'no operation of the load succeeded, so the nodes had nothing to differ in',
};

const RESULTS = { equal: 'pass', different: 'fail', 'not comparable': 'inconclusive' } as const;

export const states: Checker<StateComparison> = {
  ...SCOPES.states,
  title: 'Equal states',
  progress: 'comparing the states of the nodes',
  input: 'nodes',
  check: compareAtOneIndex,
  metrics: {
    gameday_state_hashes_distinct: {
      help: 'Different state hashes of the nodes at one applied index.',
      value: ({ distinct }) => distinct ?? 0,
    },
  },
  summary: ({ result, reason }) => ({ result: RESULTS[result], line: reason }),
  finding: ({ result, reason }) => (result === 'different' ? { text: `after the load, ${reason}`, count: 1 } : null),
};

/** Waits until all nodes are at one applied index, then compares their hashes. */
async function compareAtOneIndex(input: NodesInput): Promise<{ result: StateComparison } | NoResult> {
  const { nodes } = input;
  if (nodes.length === 1) return ONE_NODE;
  const { outcome, replicas, seconds } = (await input.replicas.byState())!;
  const comparison = compareStates(replicas);
  // That is the finding of the checker of convergence, so no result is missing.
  if (outcome === 'stuck') return { problem: comparison.reason, isNotAsked: true };
  if (replicas.length < nodes.length)
    return { problem: `only ${replicas.length} of ${nodes.length} nodes reported their state after ${seconds} s` };
  if (outcome !== 'met') return { problem: `${comparison.reason} after ${seconds} s` };
  return comparison.result === 'equal' && input.hasNothingSucceeded() ? NOTHING_SUCCEEDED : { result: comparison };
}
