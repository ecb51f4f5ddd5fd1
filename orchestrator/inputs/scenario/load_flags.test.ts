import { expect, test } from '@jest/globals';
import { load } from './testing/scenario.ts';

const MINUTE = 60_000;
const SOAK = `version: 2
id: soak
title: Soak
system: kv
load: { script: kv/steady.ts, rate: 10/s, duration: 2h, segment: 10m }
faults:
  - { name: throughout, at: 2m, every: 10m, count: 12, kill: leader, heal_after: 30s }
  - { name: early, at: 5m, every: 10m, count: 2, pause: any, heal_after: 20s }
`;

test.each([
  [6, [1, 1]],
  [30, [3, 2]],
  [120, [12, 2]],
  [480, [48, 2]],
])('%d minutes have %j injections', async (minutes, counts) => {
  const { scenario } = await load(SOAK, { durationMs: minutes * MINUTE, rate: '120/m' });
  expect(scenario.load).toMatchObject({ durationMs: minutes * MINUTE, ratePerSecond: 2 });
  expect(scenario.faults.map(({ repeat }) => repeat!.count)).toEqual(counts);
});

test('a fault that does not fit once is not dropped', async () => {
  await expect(load(SOAK, { durationMs: 3 * MINUTE })).rejects.toThrow('the fault "early" ends at 5m20s');
});

test('a long load skips rounds, so that at most 100 cover all of it', async () => {
  const { scenario } = await load(SOAK, { durationMs: 48 * 60 * MINUTE });
  expect(scenario.faults[0]!.repeat).toEqual({ everyMs: 30 * MINUTE, count: 96 });
});
