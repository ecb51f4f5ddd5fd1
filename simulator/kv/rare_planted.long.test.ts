// @needs time

import { expect, test } from '@jest/globals';
import { shrink } from '../shrink.ts';
import { firstCatch, isSoonNoticed, testPlantedBugs } from '../testing/seeds.ts';
import { generateKvPlan } from './plan.ts';
import { plantedBugs } from './planted.ts';
import { runKv } from './run.ts';
import type { KvPlan } from './types.ts';

testPlantedBugs(
  'kv',
  plantedBugs.filter((bug) => !isSoonNoticed(bug)),
);

test('a planted bug shrinks to a few faults and operations, and what is left fails in the same way each time', async () => {
  const staleRead = plantedBugs.find(({ name }) => name === 'stale-read')!;
  const { seed } = await firstCatch('kv', staleRead);
  const run = (smaller: KvPlan) => runKv(smaller, { variation: staleRead.variation });
  const { plan: smaller, outcome } = await shrink(generateKvPlan(seed), run, { runsMax: 400 });
  expect(outcome.failure.invariant).toBe('linearizability');
  expect(smaller.faults.length).toBeLessThanOrEqual(4);
  // A write that another leader commits, and the read that misses it.
  expect(smaller.operations.length).toBeLessThanOrEqual(4);
  expect(run(smaller).traceHash).toBe(outcome.traceHash);
  expect(runKv(smaller).failure).toBeNull();
});
