import { expect, test } from '@jest/globals';
import { testSeeds } from '../testing/seeds.ts';
import { generateAvalanchePlan } from './plan.ts';
import { avalancheSystem } from './system.ts';

// The first of the seeds of many_seeds.long.test.ts: what a person waits for before a commit.
testSeeds('avalanche', { 'checked.final': 100, 'checked.accepted': 25 });

test('a seed gives the same run each time, also beside another run', async () => {
  const hashOf = async (seed: number) =>
    (await avalancheSystem.run(generateAvalanchePlan(seed, { nodes: 4, kind: 'adaptive' }), { bug: null })).traceHash;
  const [first, other] = await Promise.all([hashOf(1), hashOf(2)]);
  expect(await hashOf(1)).toBe(first);
  expect(other).not.toBe(first);
});
