import { expect, test } from '@jest/globals';
import type { Message } from '../core/raft/types.ts';
import { Outgoing } from './outgoing.ts';

const addressed = { from: 0, to: 1, term: 1 };

function heartbeat(readRound: number, leaderCommit = 5): Message {
  return { type: 'heartbeat', ...addressed, leaderCommit, readRound };
}

function acknowledgement(readRound: number): Message {
  return { type: 'heartbeatAck', ...addressed, readRound };
}

const append: Message = {
  type: 'append',
  ...addressed,
  prevLogIndex: 5,
  prevLogTerm: 1,
  entries: [],
  leaderCommit: 5,
};

function take(outgoing: Outgoing, all = true): Message[] {
  return outgoing.take(all).flatMap(({ messages }) => messages);
}

/** Of a leader that has told the first commit of its term. */
function established(): Outgoing {
  const outgoing = new Outgoing();
  outgoing.add(heartbeat(0));
  expect(take(outgoing, false)).toEqual([heartbeat(0)]);
  return outgoing;
}

test('a commit that nobody waits for is told at the next tick', () => {
  const outgoing = established();
  outgoing.add(heartbeat(0, 6));
  outgoing.add(heartbeat(0, 7));
  expect([take(outgoing, false), outgoing.isHolding]).toEqual([[], true]);
  expect([take(outgoing), outgoing.isHolding]).toEqual([[heartbeat(0, 7)], false]);
});

test('commits are told at once until the one that the peer waits for', () => {
  const outgoing = established();
  outgoing.awaits(1, 7);
  const told = [6, 7, 8].map((commit) => {
    outgoing.add(heartbeat(0, commit));
    return take(outgoing, false).length;
  });
  expect(told).toEqual([1, 1, 0]);
});

test('a peer waits for the index at which its reads are confirmed', () => {
  const outgoing = established();
  const confirmed: Message = { type: 'readsConfirmed', ...addressed, ids: ['r'], index: 7 };
  outgoing.add(heartbeat(0, 6));
  outgoing.add(confirmed);
  expect(take(outgoing, false)).toEqual([confirmed, heartbeat(0, 6)]);
  outgoing.add(heartbeat(0, 7));
  expect(take(outgoing, false)).toEqual([heartbeat(0, 7)]);
});

test('an append takes the place of the heartbeat before it, which would only tell the commit index', () => {
  const outgoing = new Outgoing();
  outgoing.add(heartbeat(0));
  outgoing.add(append);
  expect(take(outgoing)).toEqual([append]);
});

test('a heartbeat that asks for a new read round stays, the same round again does not', () => {
  const outgoing = new Outgoing();
  outgoing.add(heartbeat(3));
  outgoing.add(append);
  expect(take(outgoing)).toEqual([heartbeat(3), append]);
  outgoing.add(heartbeat(3));
  outgoing.add(append);
  expect(take(outgoing)).toEqual([append]);
});

test('a round of another term is a new one, whatever its number', () => {
  const outgoing = new Outgoing();
  for (const message of [heartbeat(1), acknowledgement(1)]) {
    outgoing.add(message);
    take(outgoing);
    const later = { ...message, term: 2 };
    outgoing.add(later, false);
    outgoing.add({ ...append, term: 2 });
    expect(take(outgoing, false)[0]).toEqual(later);
  }
});

test('an answer that confirms no new round goes with the next frame or tick', () => {
  const outgoing = new Outgoing();
  outgoing.add(acknowledgement(0), false);
  expect(take(outgoing, false)).toEqual([]);
  outgoing.add(append);
  expect(take(outgoing, false)).toEqual([append, acknowledgement(0)]);
  outgoing.add(acknowledgement(0), false);
  expect(take(outgoing, true)).toEqual([acknowledgement(0)]);
});

test('an answer leaves at once if it confirms a new round, or is the only sign of life', () => {
  const outgoing = new Outgoing();
  outgoing.add(acknowledgement(2), false);
  expect(take(outgoing, false)).toEqual([acknowledgement(2)]);
  outgoing.add(acknowledgement(2), true);
  expect(take(outgoing, false)).toEqual([acknowledgement(2)]);
});
