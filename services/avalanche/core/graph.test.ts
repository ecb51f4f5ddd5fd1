import { beforeEach, expect, test } from '@jest/globals';
import { Candidates } from './candidates.ts';
import { Graph } from './graph.ts';
import { LIMITS } from './limits.ts';
import { transaction, vertex } from './testing/content.ts';
import { advance, startVoter } from './testing/voter.ts';
import type { Vertex } from './types.ts';
import type { Voter } from './voter/voter.ts';

let voter: Voter;
let candidates: Candidates;
let graph: Graph;
const first = vertex('1', [transaction('a', 'x', 0)]);
const ids = (items: readonly { id: string }[]) => items.map(({ id }) => id);

function settle(...shown: Vertex[]) {
  advance(voter, ...shown);
  for (const each of candidates.values())
    if (voter.chain.stateOf(each.transaction) === 'spent') candidates.remove(each);
  return graph.settle(ids(shown));
}

beforeEach(() => {
  voter = startVoter({ limits: { verticesVoted: 3 } });
  candidates = new Candidates();
  graph = new Graph(LIMITS, voter, candidates);
});

test('a vertex waits for its parents, however far below they are', () => {
  expect(ids(graph.add(vertex('3', [transaction('c', 'z', 0)], ['2'])))).toEqual([]);
  expect(ids(graph.add(vertex('2', [transaction('b', 'y', 0)], ['1'])))).toEqual([]);
  expect(graph.missing()).toEqual(['1']);
  expect(graph.isKnown('3')).toBe(false);
  expect(ids(graph.add(first))).toEqual(['1', '2', '3']);
  expect([graph.missing(), graph.isKnown('3'), voter.tips()]).toEqual([[], true, ['3']]);
});

test('the graph forgets what is settled, and what nobody has decided for too long', () => {
  graph.add(first);
  graph.add(vertex('2', [transaction('b', 'y', 0)]));
  for (let height = 1; height <= 8; height++) {
    expect(ids(settle(first).orphans)).toEqual(height === 7 ? ['b'] : []);
    expect(graph.size).toBe(height < 7 ? 1 : 0);
  }
  expect(candidates.size).toBe(0);
});

test('a child of a void vertex does not wait for it, and keeps it known for as long as it lasts itself', () => {
  graph.add(first);
  while (voter.chain.height < 14) settle();
  expect(ids(graph.add(vertex('2', [transaction('b', 'y', 0)], ['1'], 14)))).toEqual(['2']);
  for (; graph.size > 0; settle()) expect(graph.find('1')).toBe(0);
  settle();
  expect(graph.find('1')).toBeUndefined();
});

test('a guest is known and asks for a checkpoint, and its transactions are candidates once the voter has room', () => {
  graph.add(first);
  for (const id of ['2', '3', 'guest']) graph.add(vertex(id, [transaction(id, id, 0)]));
  expect([graph.isKnown('guest'), graph.hasFullIssuer(), candidates.has('guest')]).toEqual([true, true, false]);
  expect(ids(settle().attached)).toEqual([]);
  expect(ids(settle(first).attached)).toEqual(['guest']);
  expect([graph.hasFullIssuer(), candidates.has('guest')]).toEqual([false, true]);
});

test('a guest that a checkpoint shows is voted on beyond the limit of its issuer', () => {
  for (const id of ['1', '2', '3', 'guest']) graph.add(vertex(id, [transaction(id, id, 0)]));
  graph.add({ ...vertex('child', [transaction('b', 'y', 0)], ['guest']), issuer: 1 });
  advance(voter);
  expect(ids(graph.settle(['child']).attached)).toEqual(['guest']);
});

test('a transaction that is too far ahead waits for the checkpoint that this node has not seen yet', () => {
  graph.add(vertex('ahead', [transaction('b', 'x', 64)]));
  expect(graph.isKnown('ahead')).toBe(false);
  expect(ids(settle(first).attached)).toEqual(['ahead']);
});
