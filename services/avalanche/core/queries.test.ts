import { beforeEach, expect, test } from '@jest/globals';
import { Prng } from '../../../basics/prng.ts';
import { Conflicts } from './conflicts.ts';
import { Consensus } from './consensus.ts';
import { digest, report, transaction, vertex } from './testing/content.ts';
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

const stored = (transaction: Id) =>
  answersIn(
    node.step({
      type: 'statement',
      statement: { type: 'preference', preference: { node: 0, height: 1, transaction } },
    }),
  );

test('a query about one vertex waits for it, for its parents and for the disk, and is answered once', () => {
  expect([ask(1, 7, 'second'), show(second), ask(2, 7, 'second')]).toEqual([[], [], []]);
  // A vertex has waited for its parent, so new preferences are stored before they count.
  expect([show(first), stored('a')]).toEqual([[], []]);
  expect(stored('b')).toEqual([
    [1, 7, [0b10]],
    [2, 7, [0b10]],
  ]);
  expect([show(second), ask(3, 8, 'second')]).toEqual([[], [[3, 8, [0b10]]]]);
});

test('a query about several vertices is answered at once, with no for those that are missing', () => {
  show(first);
  expect(ask(1, 7, 'second', 'first')).toEqual([[1, 7, [0, 1]]]);
});

test('a node holds only so many queries of one asker, and only until their polls are over', () => {
  const answered = Array.from({ length: 257 }, (_, poll) => ask(3, poll, 'first')).flat();
  expect([answered, ask(2, 1, 'other')]).toEqual([[[3, 256, [0]]], []]);
  for (let tick = 0; tick < 20; tick++) node.step({ type: 'tick' });
  expect([ask(3, 300, 'first'), show(first)]).toEqual([[], [[3, 300, [1]]]]);
});

test('nodes that had reported rivals before a start vote for neither', () => {
  const rival = { ...vertex('other', [transaction('rival', 'x', 0)]), issuer: 3 };
  const start = (...tips: Id[]) => {
    const chain = node.snapshot();
    const statements = tips.map((tip, reporter) => ({ type: 'report', report: report(reporter, [tip]) }) as const);
    const config = { ...new Network(4).config(0), nodes: [0, 1] };
    node = new Consensus(config, digest, new Prng(1), { chain, vertices: [first, rival], statements });
    return ask(2, 1, 'first', 'other');
  };
  expect([start('first', 'first'), start('first', 'other')]).toEqual([[[2, 1, [1, 0]]], [[2, 1, [0, 0]]]]);
});

test('after a vertex far ahead was left out, preferences are stored first for as long as it may count', () => {
  const conflicts = new Conflicts(new Network(4).config(0).limits);
  conflicts.leftOut();
  // A vertex that is 8 heights ahead is void after 15.
  for (let height = 1; height <= 15; height++) conflicts.settle([]);
  expect(conflicts.add(transaction('a', 'x', 0)).isStored).toBe(false);
  conflicts.settle([]);
  expect(conflicts.add(transaction('b', 'y', 0)).isStored).toBe(true);
});
