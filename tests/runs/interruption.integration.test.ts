// @needs k6 prometheus promtool

/** SIGTERM in the middle of a run: no orphan, every fault healed. More signals and moments: interruption.long.test.ts. */
import { expect, test } from '@jest/globals';
import { CUT_OFF, Interruptible } from './testing/interruptible.ts';

test('SIGTERM while a link is cut and a disk is full heals both, and the proxies end after the nodes', async () => {
  await using interruptible = new Interruptible(CUT_OFF);
  const { playground } = interruptible;
  const run = await interruptible.reachFaults();
  run.signal('SIGTERM');
  expect((await run.ended).code).toBe(143);
  expect(playground.processes()).toEqual([]);
  const { faults } = playground.record();
  expect(faults.map(({ error }) => error)).toEqual([undefined, undefined]);
  for (const { healedAt } of faults) expect(healedAt).toBeGreaterThan(0);
});
