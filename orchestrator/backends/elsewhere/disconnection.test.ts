import { expect, test } from '@jest/globals';
import type { Strike } from '../../faults/types.ts';
import type { ClusterNode } from '../../members/types.ts';
import { disconnection } from './disconnection.ts';

const done: string[] = [];
const nodes = [0, 1, 2].map((index) => ({
  index,
  disconnect: async () => void done.push(`disconnect ${index}`),
  connect: async () => void done.push(`connect ${index}`),
})) as unknown as ClusterNode[];
const note: Strike['note'] = () => {};
const inject = (strike: Partial<Strike>) => disconnection.inject({ nodes, parameters: {}, note, ...strike } as Strike);

test('the smaller side of a partition is taken off the network, and comes back', async () => {
  const heal = await inject({ groups: [[2], [0, 1]] });
  expect(done).toEqual(['disconnect 2']);
  await heal();
  expect(done).toEqual(['disconnect 2', 'connect 2']);
});

test('nodes that should still reach each other, or be reached in one direction, cannot be cut off so', async () => {
  const refusal = 'these nodes can only be cut off one by one, and in both directions';
  await expect(async () => inject({ nodes: nodes.slice(0, 2) })).rejects.toThrow(refusal);
  await expect(async () => inject({ nodes: nodes.slice(0, 1), parameters: { direction: 'in' } })).rejects.toThrow(
    refusal,
  );
});
