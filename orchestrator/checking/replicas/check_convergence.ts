/** Checks that replicas hold the same data: at the same entry of the log, and once the load is over and the faults are healed. */

import type { SystemCheckers } from '../../../api/checkers.ts';
import { counted } from '../../../basics/counted.ts';
import type { NodeEntries, NoResult } from '../../../checkers/index.ts';
import { states } from '../../inputs/checkers/replicas.ts';
import type { ConvergenceResult, NodeState, StateComparison } from '../../model/checkers.ts';
import { compareStates } from './compare.ts';
import { describeStuck, nodesText } from './describe.ts';
import type { Settled } from './watch.ts';

type Outcome = { readonly result: ConvergenceResult } | NoResult;

/** Replicas that differ at the same applied index have nothing to catch up on, so their entries are watched only briefly. */
const DIVERGED_MS = 2000;
const NO_DIFFERENCES = { differentEntries: 0, differences: [] };
const NO_VIEW: NoResult = {
  problem: 'only `state()` of the connection can show what each node holds',
  isNotAsked: true,
};

/** What the checkers of states and of convergence know about the running nodes. */
export interface NodesInput {
  /** The manifest's `checkers`. */
  readonly hooks: SystemCheckers;
  readonly nodes: readonly { readonly index: number }[];
  /** Why the replicas are not expected to converge in this run; undefined if they are. */
  readonly exemption: string | undefined;
  /** Waits until the nodes' indices settle. Resolves with undefined if the nodes report none. */
  byState(): Promise<Settled<NodeState> | undefined>;
  /**
   * Waits until the nodes' entries settle. Resolves with undefined unless the final reads have read every node.
   * @param stillMsMax shortens the time for which they may stay unchanged
   */
  byEntries(stillMsMax?: number): Promise<Settled<NodeEntries> | NoResult | undefined>;
  /** Whether every operation of the load failed. It is false if the load script does not count its operations. */
  hasNothingSucceeded(): boolean;
}

const ONE_NODE: NoResult = {
  problem: 'there is only one node, so there is nothing to compare',
  isNotAsked: true,
};
const NOTHING_SUCCEEDED: NoResult = {
  problem: 'no operation of the load succeeded, so there is nothing to compare',
};

export async function checkConvergence(input: NodesInput): Promise<Outcome> {
  if (input.nodes.length === 1) return ONE_NODE;
  const byState = await input.byState();
  const ofStates = byState && (differentHashes(byState, input) ?? judgeSettled(byState, input));
  if (ofStates !== undefined && 'result' in ofStates && !ofStates.result.converged) return ofStates;
  const haveDiverged = byState?.outcome === 'met' && compareStates(byState.replicas).result === 'different';
  const byEntries = await input.byEntries(haveDiverged ? DIVERGED_MS : undefined);
  const ofEntries = byEntries && ('problem' in byEntries ? byEntries : judgeSettled(byEntries, input));
  if (ofEntries !== undefined && 'result' in ofEntries && !ofEntries.result.converged)
    return byState?.outcome === 'met' ? { result: { ...ofEntries.result, hasDiverged: true } } : ofEntries;
  const outcome = ofStates ?? ofEntries ?? NO_VIEW;
  return 'result' in outcome && input.hasNothingSucceeded() ? NOTHING_SUCCEEDED : outcome;
}

/**
 * Reports replicas that differ at the same applied index, since they will never converge. Where the checker of states
 * runs, it reports them instead.
 */
function differentHashes({ outcome, replicas }: Settled<NodeState>, { hooks }: NodesInput): Outcome | undefined {
  if (outcome !== 'met' || (hooks.state !== undefined && states.models!.includes(hooks.model))) return undefined;
  const { result, odd, reason } = compareStates(replicas);
  if (result !== 'different') return undefined;
  const nodes = replicas.map(({ node }) => node);
  return { result: { converged: false, hasDiverged: true, nodes, odd, reason, ...NO_DIFFERENCES } };
}

function judgeSettled(settled: Settled, { nodes: all, exemption }: NodesInput): Outcome {
  const { replicas, seconds } = settled;
  const nodes = replicas.map(({ node }) => node);
  if (settled.outcome === 'stuck') return { result: describeStuck(replicas, settled.leaders, seconds) };
  if (settled.outcome === 'excused') return { problem: `the replicas differ, but ${settled.excuse}`, isNotAsked: true };
  if (settled.outcome === 'open') {
    if (exemption !== undefined) return { problem: `the replicas differ, but ${exemption}`, isNotAsked: true };
    const { silent } = settled;
    const why = silent.length > 0 ? `${nodesText(silent)} did not answer` : 'they were still changing';
    return { problem: `the replicas had not converged after ${seconds} s, and ${why}` };
  }
  const [first] = replicas;
  if (first === undefined || replicas.length === 1) return { problem: 'only one node could be read', isNotAsked: true };
  const same =
    'entries' in first ? `hold the same ${counted(first.entries.size, 'entry', 'entries')}` : 'are at the same index';
  const unread = all.map(({ index }) => index).filter((index) => !nodes.includes(index));
  const reason = `${nodes.length} replicas ${same}${unread.length === 0 ? '' : `; ${nodesText(unread)} could not be read`}`;
  return { result: { converged: true, nodes, odd: [], reason, ...NO_DIFFERENCES } };
}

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
