import { beforeEach, expect, test } from '@jest/globals';
import { Candidates } from './candidates.ts';
import { LIMITS } from './limits.ts';
import { Outbox, Requests } from './outbox.ts';
import { Polls } from './polls.ts';
import { transaction, vertex } from './testing/content.ts';
import type { ConsensusConfig, Output, Vertex } from './types.ts';

const config: ConsensusConfig = {
  limits: LIMITS,
  index: 0,
  stakes: [1, 1, 1, 0, 2],
  alphaAccepted: 4,
  alphaConfirmed: 5,
  pollsMax: 2,
  pollTimeoutTicks: 10,
  pollTicks: 3,
  vertexTicks: 1,
  checkpointTicks: 1,
  viewTicks: 1,
  repeatTicks: 1,
};
const FIRST = 700;
const own = vertex('v', [transaction('a', 'x', 0), transaction('b', 'y', 0)]);
let candidates: Candidates;
let polls: Polls;

function add({ id, transactions }: Vertex): void {
  for (const [index, each] of transactions.entries()) candidates.add(each).place = { vertex: id, index, height: 0 };
}

function outputOf(act: (outbox: Outbox) => void): Output {
  const outbox = new Outbox(new Requests(1), 0);
  act(outbox);
  return outbox.toOutput();
}

const told = (tier: string, { events }: Output) =>
  events.filter(({ type }) => type === tier).map(({ transaction }) => transaction);
const acceptedIn = (output: Output) => told('accepted', output);
const ask = () => outputOf((outbox) => polls.ask(own, 1, outbox));
const tick = (at: number) => outputOf((outbox) => polls.tick(at, outbox));
const queriesAt = (at: number) => tick(at).messages.map(({ message }) => message);
const answer = (voters: number[], votes: number, poll = FIRST) =>
  acceptedIn(outputOf((outbox) => polls.answer(voters, poll, [votes], outbox)));

beforeEach(() => {
  candidates = new Candidates();
  polls = new Polls({ config, candidates, weights: () => [...config.stakes], firstNumber: FIRST });
  add(own);
});

test('a poll asks all that have stake, the asker too', () => {
  expect(ask().messages).toEqual([{ to: [0, 1, 2, 4], message: { type: 'query', poll: FIRST, vertices: ['v'] } }]);
});

test('votes count by stake, and a poll ends as soon as the missing ones cannot change anything', () => {
  ask();
  expect(answer([4], 0b11)).toEqual([]);
  expect(answer([0], 0b01)).toEqual([]);
  // Then a has 4 of 5 units, and b can get no more than 3.
  expect(answer([1], 0b01)).toEqual(['a']);
  // The last node decides whether a is confirmed.
  expect(polls.size).toBe(1);
  answer([2], 0);
  expect(polls.size).toBe(0);
});

test('the votes after an acceptance confirm a transaction, once', () => {
  const confirmedBy = (voters: number[]) =>
    told(
      'confirmed',
      outputOf((outbox) => polls.answer(voters, FIRST, [0b01], outbox)),
    );
  ask();
  expect(confirmedBy([0, 1, 4])).toEqual([]);
  expect(confirmedBy([2])).toEqual(['a']);
  expect(confirmedBy([2])).toEqual([]);
});

test('a poll that has accepted, and waits in vain to confirm, has not timed out', () => {
  ask();
  answer([0, 1, 4], 0b11);
  tick(11);
  expect({ open: polls.size, timeouts: polls.counts.timeouts }).toEqual({ open: 0, timeouts: 0 });
});

test('a node counts once, and one without stake, a made-up name or an answer to another poll not at all', () => {
  ask();
  for (const voters of [[4, 4], [4, 0], [0], [3], [5, 99]]) expect(answer(voters, 0b11)).toEqual([]);
  expect(answer([1], 0b11, FIRST + 1)).toEqual([]);
  expect(answer([1], 0b11)).toEqual(['a', 'b']);
});

test('whoever does not answer in time has said no', () => {
  ask();
  answer([0, 4], 0b11);
  expect(answer([1], 0b10)).toEqual(['b']);
  expect([acceptedIn(tick(10)), acceptedIn(tick(11)), answer([2], 0b11)]).toEqual([[], [], []]);
  expect(polls.counts.timeouts).toBe(1);
});

test('what is not accepted is asked about again after a pause, as a repeat, in at most `pollsMax` regular polls', () => {
  ask();
  expect([2, 3, 4, 5, 6, 7, 10].map(queriesAt)).toEqual([
    ...[[], [], [{ type: 'query', poll: FIRST + 1, vertices: ['v'], isRepeat: true }]],
    ...[[], [], [{ type: 'query', poll: FIRST + 2, vertices: ['v'], isRepeat: true }], []],
  ]);
});

test('a transaction of another node is asked about once it is watched, and that is no repeat', () => {
  expect(queriesAt(1)).toEqual([]);
  polls.watch(candidates.get('b')!);
  expect(queriesAt(2)).toEqual([{ type: 'query', poll: FIRST, vertices: ['v'] }]);
  expect(answer([0, 1, 4], 0b11)).toEqual(['b']);
});

test('what is accepted or decided is asked about no longer, and what is decided is not accepted', () => {
  ask();
  candidates.remove(candidates.get('b')!);
  expect(answer([0, 1, 4], 0b11)).toEqual(['a']);
  expect([queriesAt(20), ask().messages]).toEqual([[], []]);
});

test('where there are more vertices than a query holds, all get their turn', () => {
  for (let i = 0; i <= LIMITS.verticesInQuery; i++) {
    add(vertex(`${i}`, [transaction(`of ${i}`, `${i}`, 0)]));
    polls.watch(candidates.get(`of ${i}`)!);
  }
  const [first, second] = [1, 4].flatMap(queriesAt).map((query) => (query.type === 'query' ? query.vertices : []));
  expect([first!.length, second![0]]).toEqual([LIMITS.verticesInQuery, `${LIMITS.verticesInQuery}`]);
});
