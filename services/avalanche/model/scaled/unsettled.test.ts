import { expect, test } from '@jest/globals';
import { transactionOf } from '../../../../simulator/avalanche/digest.ts';
import { Page, SharedVertex } from './shared_vertex.ts';
import { Unsettled } from './unsettled.ts';

test('a process keeps a vertex until it knows the checkpoint that settles it, however far the others are', () => {
  const page = new Page(2);
  const transaction = transactionOf(0, [0], 0);
  const vertices = Array.from(
    { length: 32 },
    (_, place) => new SharedVertex(`v${place}`, 0, 0, Array(place + 1).fill(transaction), page),
  );
  const unsettled = new Unsettled(2);
  const shownBy = (index: number) => [
    [...unsettled.verticesAt(index)].flatMap(([each, bits]) => each.idsOf(bits)),
    unsettled.transactionsAt(index),
  ];
  for (const index of [0, 1]) for (const place of [31, 0, 4]) unsettled.add(index, vertices[place]!);
  expect(shownBy(0)).toEqual([['v0', 'v4', 'v31'], 38]);
  vertices[4]!.settledAt = 1;
  vertices[0]!.settledAt = vertices[31]!.settledAt = 2;
  unsettled.settle(0, 2);
  unsettled.settle(1, 1);
  expect([shownBy(0), shownBy(1)]).toEqual([
    [[], 0],
    [['v0', 'v31'], 33],
  ]);
  unsettled.add(0, vertices[1]!);
  expect(shownBy(0)).toEqual([['v1'], 2]);
});
