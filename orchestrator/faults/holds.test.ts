import { expect, test } from '@jest/globals';
import { recoveryOf } from '../model/recovery.ts';
import { Holds } from './holds.ts';
import { plan, setUp } from './testing/scheduler.ts';

/** Node 0 is down from 3 s to 21 s, and node 1 from 4 s to 5 s. Returns the time that each took to get ready. */
async function readyAfter(secondIsReadyAt: number) {
  const { clock, cluster, scheduler, run } = setUp([
    plan({ name: 'long', target: 'node:0', atMs: 2000, healAfterMs: 18_000 }),
    plan({ name: 'short', target: 'node:1', atMs: 3000, healAfterMs: 1000 }),
  ]);
  await clock.drive(run(), { 5001: () => Object.assign(cluster.nodes[1]!, { readyAt: secondIsReadyAt }) });
  return scheduler.outcomes.map((fault, _, all) => recoveryOf(fault, all).nodesMs);
}

test.each([
  ['quick', 5900, 900],
  ['slow, but before the other fault ends', 19_000, 14_000],
  ['slow beyond the other fault', 35_000, 30_000],
])('each fault is charged with its own node, if that is %s', async (_, readyAt, ms) => {
  expect(await readyAfter(readyAt)).toEqual([900, ms]);
});

test.each([
  ['needs the majority that another fault took', { down: [], returning: [0, 1] }, undefined],
  ['turns out not to need it', { down: [0, 1], returning: [] }, [{ from: 9000 }]],
])('a node that %s', (_, later, changed) => {
  const holds = new Holds();
  const nodes = [0, 1, 2];
  expect(holds.note({ at: 0, nodes, unready: nodes }, { own: [2], down: [0, 1], returning: [] })).toEqual([
    { from: 0 },
  ]);
  expect(holds.note({ at: 9000, nodes, unready: [0, 1] }, { own: [2], ...later })).toEqual(changed);
});
