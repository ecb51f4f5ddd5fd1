import { describe, expect, test } from '@jest/globals';
import { planChange } from '../core/raft/membership.ts';
import type { Membership, MembershipChange, RefusalReason } from '../core/raft/types.ts';
import { CallError } from '../transport/call.ts';
import { askToJoin } from './formation.ts';
import { LeaderDuties, type LeaderDutiesParts } from './leader_duties.ts';

const place = (id: number) => `127.0.0.1:${8080 + id}/${9080 + id}`;
const address = (id: number) => ({ host: '127.0.0.1', port: 8080 + id, peerPort: 9080 + id });
const self = (id: number) => `${place(id)}#instance-${id}`;

function membershipWith(voters: number[]): Membership {
  const addresses = Object.fromEntries(voters.map((id) => [id, self(id)]));
  return { voters, votersOutgoing: [], learners: [], retired: [], addresses };
}

/** Creates the duties over a stand-in for the member, which has only what the test needs. */
function createDuties(member: object): LeaderDuties {
  const parts = { member, snapshots: { latest: { index: 5 } }, tickMs: 10, until: async () => {} };
  return new LeaderDuties(parts as unknown as LeaderDutiesParts);
}

/** A leader whose Raft puts a change at index 100 in term 5; `term` is what stands there once something is committed. */
function committing(term: number | null): LeaderDuties {
  return createDuties({
    membership: { ...membershipWith([0, 1, 2]), addresses: {} },
    status: () => ({ commitIndex: 100 }),
    changeMembership: async () => ({ index: 100, term: 5 }),
    termAt: () => term,
  });
}

test.each([
  ['is confirmed when it was committed', 5, null],
  ['is reported lost when a later leader committed something else in its place', 6, true],
  ['has an unknown outcome when a snapshot hides its place', null, false],
])('a change of members %s', async (_what, term, definite) => {
  const changed = committing(term).changeMembership({ type: 'addLearner', node: 3, address: place(3) }, 1000);
  if (definite === null) expect(await changed).toEqual({ members: [] });
  else await expect(changed).rejects.toMatchObject({ code: 'NO_QUORUM', definite });
});

/** The leader of one node, whose Raft takes every possible change at once. */
function accepting() {
  const member = {
    membership: membershipWith([0]),
    status: () => ({ commitIndex: 1, lastIndex: 1, progress: [] }),
    termAt: () => 1,
    changeMembership: async (change: MembershipChange) => {
      const next = planChange(member.membership, change);
      if (typeof next === 'string') return 'invalid';
      member.membership = next;
      return { index: 1, term: 1 };
    },
  };
  return { member, duties: createDuties(member) };
}

test('a learner that an administrator announced comes in with --join, and in no second life', async () => {
  const { member, duties } = accepting();
  await duties.changeMembership({ type: 'addLearner', node: 1, address: place(1) }, 1000);
  const answer = await duties.join({ node_id: 1, self: `${place(1)}#first` }, 1000);
  expect(answer).toEqual({ state: 'learner', members: { 0: self(0), 1: `${place(1)}#first` } });
  expect(member.membership.learners).toEqual([1]);
  await expect(duties.join({ node_id: 1, self: `${place(1)}#first` }, 1000)).resolves.toEqual(answer);
  await expect(duties.join({ node_id: 1, self: `${place(1)}#second` }, 1000)).rejects.toMatchObject({
    code: 'CONFLICT',
  });
});

test('nodes join in any order of their ids; one that was removed does not come back, and is told which ids are free', async () => {
  const { member, duties } = accepting();
  const join = (id: number) => duties.join({ node_id: id, self: `${place(id)}#first` }, 1000);
  await expect(join(4)).resolves.toMatchObject({ state: 'learner' });
  await expect(join(3)).resolves.toMatchObject({ state: 'learner' });
  await duties.changeMembership({ type: 'changeVoters', promote: [], remove: [4] }, 1000);
  expect(member.membership.retired).toEqual([4]);
  const told =
    'node 4 was a member and has been removed; its id cannot be used again: choose an id that is in neither list: ';
  await expect(join(4)).rejects.toMatchObject({
    code: 'CONFLICT',
    message: `${told}members 0, 3; removed 4. Start the new node with --node-id 5 --port 8084 --join <ports of members>, an empty data directory and the same --base-dir`,
  });
  await expect(duties.changeMembership({ type: 'addLearner', node: 4, address: place(4) }, 1000)).rejects.toMatchObject(
    { code: 'CONFLICT', message: `${told}members 0, 3; removed 4` },
  );
});

/** The leader of one node, whose Raft refuses every change of members. */
function refusing(reason: RefusalReason): { duties: LeaderDuties; asked: MembershipChange[] } {
  const asked: MembershipChange[] = [];
  const changeMembership = async (change: MembershipChange) => {
    asked.push(change);
    return reason;
  };
  return { duties: createDuties({ membership: membershipWith([0]), changeMembership }), asked };
}

test.each(['busy', 'invalid'] as const)(
  'a node whose join cannot be taken on just now (%s) goes on asking, and does not give up its id',
  async (reason) => {
    const { duties, asked } = refusing(reason);
    const refused = duties.join({ node_id: 1, self: self(1) }, 2000);
    await expect(refused).rejects.toMatchObject({ code: 'OVERLOADED', definite: true });
    expect(asked).toEqual([{ type: 'addLearner', node: 1, address: self(1) }]);
    const answer = await askToJoin([address(0)], {
      transport: {
        call: () =>
          duties.join({ node_id: 1, self: self(1) }, 2000).catch(({ message, status, code }) => {
            throw new CallError(message, status, { code });
          }),
      },
      self: { ...address(1), instanceId: 'instance-1' },
      nodeId: 1,
      signal: new AbortController().signal,
      onWaiting: () => {},
    });
    expect(answer).toBeNull();
  },
);

test('an administrator is told of the conflict', async () => {
  const { duties } = refusing('busy');
  const change = { type: 'addLearner', node: 1, address: self(1) } as const;
  await expect(duties.changeMembership(change, 2000)).rejects.toMatchObject({ code: 'CONFLICT' });
});

/** A leader, node 0, whose Raft answers an order with `refusal`; node 2 has not been heard from. */
function ordering(refusal: RefusalReason | null) {
  const ordered: unknown[] = [];
  const membership = membershipWith([0, 1, 2]);
  const progress = [1, 2].map((node) => ({ node, active: node === 1, learner: false, matchIndex: 5 }));
  const member = {
    membership,
    leader: 1,
    status: () => ({ id: 0, term: 4, membership, progress }),
    snapshotting: { take: async () => {} },
    reportsFullStorage: () => false,
    order: async (order: unknown) => {
      ordered.push(order);
      return refusal;
    },
  };
  return { ordered, duties: createDuties(member) };
}

describe('a forced resync', () => {
  test('is accepted when Raft has begun it', async () => {
    const { duties, ordered } = ordering(null);
    expect(await duties.forceResync('127.0.0.1:8081')).toMatchObject({ node_id: 1, snapshot_index: 5 });
    expect([ordered, duties.forceResyncs]).toEqual([[{ type: 'forceSnapshot', to: 1 }], 1]);
  });

  test('is refused when leadership was lost while the snapshot was taken', async () => {
    const { duties } = ordering('notLeader');
    await expect(duties.forceResync('127.0.0.1:8081')).rejects.toMatchObject({ code: 'NO_QUORUM', definite: true });
    expect(duties.forceResyncs).toBe(0);
  });
});

describe('a transfer of leadership', () => {
  test.each([
    ['transferring', 'CONFLICT'],
    ['invalid', 'CONFLICT'],
    ['notLeader', 'NO_QUORUM'],
  ] as const)('that Raft refuses as %s is refused at once with %s', async (reason, code) => {
    await expect(ordering(reason).duties.transferLeadership(1, 1000)).rejects.toMatchObject({ code });
  });

  test('to a node that is not there is not even begun', async () => {
    const { duties, ordered } = ordering(null);
    await expect(duties.transferLeadership(2, 1000)).rejects.toThrow('node 2 has not been heard from');
    await expect(duties.transferLeadership(7, 1000)).rejects.toMatchObject({ code: 'NOT_FOUND' });
    expect(ordered).toEqual([]);
    expect(await duties.transferLeadership(1, 1000)).toEqual({ leader_id: 1, term: 4 });
  });
});
