// @needs quiet-machine

import { afterAll, expect } from '@jest/globals';
import { testWithDisks } from '../../orchestrator/programs/disk/testing/needs.ts';
import { Playground } from '../../orchestrator/testing/cli.ts';

const playground = new Playground();
afterAll(() => playground.remove());

testWithDisks.each([
  ['kv', 3],
  ['counter', 6],
  ['graph', 4],
  ['avalanche', 4],
])('%s loses no acknowledged write when its %d disks lose power', async (system, disks) => {
  const { code } = await playground.runScenario(`${system}/as-root/power-failure`);
  const { faults, checkers, verdict } = playground.record();
  const struck = { effect: expect.stringContaining(`${disks} disks dropped what was not synced`) };
  expect(faults).toMatchObject([struck, struck]);
  expect(checkers?.durability).toMatchObject({ lostWrites: 0 });
  expect([code, verdict?.reasons]).toEqual([0, []]);
});
