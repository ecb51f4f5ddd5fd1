/** An operator's mistakes. A node must refuse the invalid changes of membership, and the other orders must do no harm. */

import type { Membership, MembershipChange, NodeId, Output } from '../../services/kv/core/raft/types.ts';
import type { Engine } from '../../services/kv/driver/engine.ts';
import { violated } from '../types.ts';

type Order = Parameters<Engine['input']>[0];

const ID = 'mistake';
const NOBODY: NodeId = 999;

/** Returns the mistakes. Each is a list of inputs for one node, which has this membership and may or may not lead. */
export function operatorMistakes({ voters, learners, retired, addresses }: Membership): (readonly Order[])[] {
  const add = (node: NodeId): MembershipChange => ({ type: 'addLearner', node, address: addresses[node] ?? 'gone' });
  const changes: MembershipChange[] = [
    ...[voters[0]!, ...learners, ...retired.slice(0, 1)].map(add),
    ...learners.map((node) => ({ type: 'changeVoters', promote: [node], remove: [node] }) as const),
    { type: 'changeVoters', promote: [NOBODY], remove: [] },
    { type: 'changeVoters', promote: [], remove: [NOBODY] },
    { type: 'changeVoters', promote: [], remove: [] },
    { type: 'changeVoters', promote: [], remove: voters },
  ];
  const transfer = (to: NodeId): Order => ({ type: 'transferLeadership', id: ID, to });
  return [
    ...changes.map((change): Order[] => [{ type: 'changeMembership', id: ID, change }]),
    [transfer(NOBODY)],
    [transfer(voters[0]!), transfer(voters.at(-1)!)],
    [{ type: 'campaign' }],
    [{ type: 'unreachable', node: NOBODY }],
  ];
}

export function assertNoMistakeAccepted(node: NodeId, { accepted }: Output): void {
  const taken = accepted.find(({ id }) => id === ID);
  if (taken !== undefined)
    violated('assertion', `node ${node} appended an invalid membership change at ${taken.index}`);
}
