/** Watches the index and hash of each node: by the manifest's `checkers.state`, or else by `state()` of its connection. */
import type { ReportedState, SystemCheckers } from '../../../api/system.ts';
import { within } from '../../../basics/within.ts';
import { wrongAnswer } from '../../inputs/manifest/answer.ts';
import type { NodeState } from '../../model/checkers.ts';
import { hasCode } from '../../model/error.ts';
import { askBridge, methodsAtBridge } from '../../programs/bridge_api.ts';
import { isRunning, type ReadNode } from '../final_reads.ts';
import type { RunTerms } from './terms.ts';
import { ReplicaWatch, type Settled } from './watch.ts';

const POLL_MS = 100;
/** The time limit for reading one node's state. */
const STATE_MS_MAX = 10_000;

type StateOf = (node: ReadNode) => Promise<ReportedState>;

/**
 * Waits until the nodes' indices settle. Resolves with undefined if the nodes report no state.
 * @throws MANIFEST_ANSWER if an answer has the wrong type
 */
export async function watchStates(
  { state }: SystemCheckers,
  nodes: readonly ReadNode[],
  terms: RunTerms,
  signal: AbortSignal,
): Promise<Settled<NodeState> | undefined> {
  const watch = (asked: readonly ReadNode[], stateOf: StateOf) => {
    const required = asked.map(({ index }) => index);
    return new ReplicaWatch({ see: () => readStates(asked, stateOf), required, terms, pollMs: POLL_MS, signal });
  };
  if (state !== undefined)
    return watch(nodes, ({ url }) =>
      within(STATE_MS_MAX, '`checkers.state`', () => state(url, signal), signal),
    ).settle();
  if (!(await offersState(nodes, signal))) return undefined;
  const atBridge: StateOf = async ({ bridgeUrl }) =>
    JSON.parse(await askBridge(`${bridgeUrl}/state`, { timeoutMs: STATE_MS_MAX, signal }));
  return watch(nodes.filter(isRunning), atBridge).settle(terms.exemption === undefined);
}

/** Whether the nodes have a connection with `state()`. Asks the first that can be reached. */
export async function offersState(nodes: readonly ReadNode[], signal: AbortSignal): Promise<boolean> {
  for (const { bridgeUrl } of nodes.filter((node) => node.bridgeUrl !== undefined && isRunning(node))) {
    const methods = await methodsAtBridge(bridgeUrl!, signal).catch(() => signal.throwIfAborted());
    if (methods !== undefined) return methods.state === true;
  }
  return false;
}

/** Returns the states of the nodes that answer. */
async function readStates(nodes: readonly ReadNode[], stateOf: StateOf): Promise<NodeState[]> {
  const answers = await Promise.allSettled(
    nodes.map(async (node) => {
      const state = await stateOf(node);
      if (!isState(state)) throw wrongAnswer('checkers.state', '{ appliedIndex: number, hash: text }', state);
      return { node: node.index, index: state.appliedIndex, hash: state.hash };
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
