import { beforeEach, expect, test } from '@jest/globals';
import type { Consensus } from './consensus.ts';
import { lockOn, transaction, vertex } from './testing/content.ts';
import { Network } from './testing/network.ts';
import type { Id, Output, Vertex } from './types.ts';

const first = { ...vertex('first', [transaction('a', 'x', 0)]), issuer: 1 };
const second = { ...vertex('second', [transaction('rival', 'x', 0), transaction('b', 'y', 0)], ['first']), issuer: 1 };
let node: Consensus;

const answersIn = ({ messages }: Output) =>
  messages.flatMap(({ to, message }) => (message.type === 'votes' ? [[...to, message.poll, message.preferred]] : []));
const ask = (from: number, poll: number, ...vertices: Id[]) =>
  answersIn(node.step({ type: 'message', from, message: { type: 'query', poll, vertices } }));
const show = (shown: Vertex) =>
  answersIn(node.step({ type: 'statement', statement: { type: 'vertex', vertex: shown } }));

beforeEach(() => {
  node = new Network(4).nodes[0]!;
});

const stored = (locked: Vertex) => answersIn(node.step({ type: 'statement', statement: lockOn(locked) }));

test('a query about one vertex waits for it, for its parents and for the disk, and is answered once', () => {
  expect([ask(1, 7, 'second'), show(second), ask(2, 7, 'second')]).toEqual([[], [], []]);
  expect([show(first), stored(first)]).toEqual([[], []]);
  expect(stored(second)).toEqual([
    [1, 7, [0b10]],
    [2, 7, [0b10]],
  ]);
  expect([show(second), ask(3, 8, 'second')]).toEqual([[], [[3, 8, [0b10]]]]);
});

test('a query about several vertices is answered at once, with no for those that are missing', () => {
  show(first);
  stored(first);
  expect(ask(1, 7, 'second', 'first')).toEqual([[1, 7, [0, 1]]]);
});

test('a node holds only so many queries of one asker, and only until their polls are over', () => {
  const answered = Array.from({ length: 257 }, (_, poll) => ask(3, poll, 'first')).flat();
  expect([answered, ask(2, 1, 'other')]).toEqual([[[3, 256, [0]]], []]);
  for (let tick = 0; tick < 20; tick++) node.step({ type: 'tick' });
  expect([ask(3, 300, 'first'), show(first), stored(first)]).toEqual([[], [], [[3, 300, [1]]]]);
});
