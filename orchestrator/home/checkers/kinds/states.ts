/** Checks that nodes which have applied the same entries of the log hold the same data. */
import { setTimeout as delay } from 'node:timers/promises';
import { within } from '../../../../kit/within.ts';
import type { NodeState, StateComparison } from '../../../model/checkers.ts';
import { hasCode } from '../../../model/error.ts';
import { wrongAnswer } from '../../manifest/answer.ts';
import { compareStates } from '../algorithms/states.ts';
import { type Checker, EQUAL_WITHIN_MS, type NodesInput, type NoResult } from '../checker.ts';

const POLL_MS = 100;
/** The time limit for reading one node's state. */
const STATE_MS_MAX = 10_000;

const RESULTS = { equal: 'pass', different: 'fail', 'not comparable': 'inconclusive' } as const;

export const states: Checker<StateComparison> = {
  name: 'states',
  title: 'Equal states',
  alert: 'StatesDiverged',
  progress: 'comparing the states of the nodes',
  models: ['register', 'replicated', 'counter', 'ledger'],
  requires: { hook: 'state', question: 'whether the nodes have the same state' },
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
  const { nodes, equalWithinMs, signal } = input;
  if (nodes.length === 1) return { problem: 'one node alone has nothing to differ from', isNotAsked: true };
  const deadline = performance.now() + equalWithinMs;
  for (;;) {
    const reported = await readStates(input);
    const comparison = reported.length === nodes.length ? compareStates(reported) : undefined;
    if (comparison?.result === 'equal' && input.hasNothingSucceeded())
      return { problem: 'no operation of the load succeeded, so the nodes had nothing to differ in' };
    if (comparison !== undefined && comparison.result !== 'not comparable') return { result: comparison };
    if (performance.now() > deadline) {
      const reason = comparison?.reason ?? `only ${reported.length} of ${nodes.length} nodes reported their state`;
      return { problem: `${reason} after ${EQUAL_WITHIN_MS / 1000} s` };
    }
    await delay(POLL_MS, undefined, { signal });
  }
}

/** The states of the nodes that answer. @throws MANIFEST_ANSWER if an answer has the wrong type */
async function readStates({ nodes, hooks, signal }: NodesInput): Promise<NodeState[]> {
  const answers = await Promise.allSettled(
    nodes.map(async ({ index: node, url }) => {
      const state = await within(STATE_MS_MAX, '`checkers.state`', () => hooks.state!(url, signal), signal);
      if (!isState(state)) throw wrongAnswer('checkers.state', '{ appliedIndex: number, hash: text }', state);
      return { node, index: state.appliedIndex, hash: state.hash };
    }),
  );
  for (const answer of answers)
    if (answer.status === 'rejected' && hasCode(answer.reason, 'MANIFEST_ANSWER')) throw answer.reason;
  return answers.flatMap((answer) => (answer.status === 'fulfilled' ? [answer.value] : []));
}

function isState(answer: unknown): boolean {
  const { appliedIndex, hash } = (answer ?? {}) as { readonly appliedIndex?: unknown; readonly hash?: unknown };
  return Number.isFinite(appliedIndex) && typeof hash === 'string' && hash !== '';
}
