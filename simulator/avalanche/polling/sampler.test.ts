import assert from 'node:assert/strict';
import { expect, test } from '@jest/globals';
import { Prng } from '../../../basics/prng.ts';
import { StakeSampler } from './sampler.ts';

test('draws each node as often as its stake says, never more units than it has', () => {
  const sampler = new StakeSampler([1, 0, 3, 6]);
  const random = new Prng(7);
  const drawn = [0, 0, 0, 0];
  const rounds = 20_000;
  for (let round = 0; round < rounds; round++) {
    const sample = [...sampler.draw(4, random)];
    assert.ok(sample.filter((node) => node === 0).length <= 1, 'node 0 has only one unit');
    for (const node of sample) drawn[node]! += 1;
  }
  // 4 of 10 units a round; the standard error of each share is below 0.004.
  for (const [node, stake] of [1, 0, 3, 6].entries()) expect(drawn[node]! / (4 * rounds)).toBeCloseTo(stake / 10, 1.8);
});

test('a sample of all units has them all', () => {
  expect([...new StakeSampler([2, 1]).draw(3, new Prng(1))].sort()).toEqual([0, 0, 1]);
});
