/** Checks that the replicas come to hold the same once the load is over and the faults are healed. */

import { counted } from '../../../basics/counted.ts';
import type { NoResult } from '../../../checkers/index.ts';
import { states } from '../../inputs/checkers/replicas.ts';
import type { ConvergenceResult, NodeState } from '../../model/checkers.ts';
import { compareStates } from './compare.ts';
import { describeStuck, nodesText } from './describe.ts';
import { NOTHING_SUCCEEDED, type NodesInput, ONE_NODE } from './input.ts';
import type { Settled } from './watch.ts';

type Outcome = { readonly result: ConvergenceResult } | NoResult;

const NO_DIFFERENCES = { differentEntries: 0, differences: [] };
const NO_VIEW: NoResult = {
  problem: 'only `state()` of the connection can show what each node holds',
  isNotAsked: true,
};

export async function checkConvergence(input: NodesInput): Promise<Outcome> {
  if (input.nodes.length === 1) return ONE_NODE;
  const byState = await input.byState();
  const ofStates = byState && (differentHashes(byState, input) ?? judgeSettled(byState, input));
  if (ofStates !== undefined && 'result' in ofStates && !ofStates.result.converged) return ofStates;
  const byEntries = await input.byEntries();
  const ofEntries = byEntries && ('problem' in byEntries ? byEntries : judgeSettled(byEntries, input));
  if (ofEntries !== undefined && 'result' in ofEntries && !ofEntries.result.converged) return ofEntries;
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
  return { result: { converged: false, nodes: replicas.map(({ node }) => node), odd, reason, ...NO_DIFFERENCES } };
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
