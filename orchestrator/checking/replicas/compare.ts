/** Compares the hashes of nodes that have applied the same entries of the log. */
import { listText } from '../../../basics/list_text.ts';
import type { NodeState, StateComparison } from '../../model/checkers.ts';

/** Compares the nodes' hashes. If their applied indices differ, the result is `not comparable`, and the caller has to ask again. */
export function compareStates(states: readonly NodeState[]): StateComparison {
  const [first] = states;
  const indices = states.map(({ node, index }) => `node ${node} at ${index}`).join(', ');
  if (first === undefined || states.some(({ index }) => index !== first.index)) {
    const reason =
      first === undefined ? 'no node reported its state' : `the nodes have not applied the same entries: ${indices}`;
    return { result: 'not comparable', index: null, distinct: null, odd: [], states, reason };
  }
  const groups = Map.groupBy(states, ({ hash }) => hash);
  const common = { index: first.index, distinct: groups.size, states };
  if (groups.size === 1)
    return {
      ...common,
      result: 'equal',
      odd: [],
      reason: `${states.length} nodes have the same state at index ${first.index}`,
    };
  const sizes = [...groups.values()].map((group) => group.length).sort((a, b) => b - a);
  const isMajority = (hash: string) => sizes[0] !== sizes[1] && groups.get(hash)!.length === sizes[0];
  const odd = states.filter(({ hash }) => !isMajority(hash)).map(({ node }) => node);
  const hashes = states.map(({ node, hash }) => `node ${node} ${hash}`).join(', ');
  const who = listText(odd.map((node) => `node ${node}`));
  const what =
    odd.length === states.length
      ? `the nodes have ${groups.size} different states, none of them in the majority,`
      : `${who} ${odd.length === 1 ? 'differs' : 'differ'} from the majority`;
  const reason = `${what} at index ${first.index} (${hashes})`;
  return { ...common, result: 'different', odd, reason };
}
