import { expect, test } from '@jest/globals';
import type { AlertShape } from './check_input.ts';
import { load } from './testing/scenario.ts';

const slow: AlertShape = { name: 'Slow', rangeMs: 300_000, forMs: 600_000, metrics: [], isOwn: true };
const quick: AlertShape = { name: 'Quick', rangeMs: 0, forMs: 5000, metrics: [], isOwn: true };

async function warnings(alerts: readonly AlertShape[], lines = ''): Promise<string[]> {
  const text = `version: 2\nid: x\ntitle: X\nsystem: kv\nload: { script: kv/steady.ts, rate: 10/s, duration: 10s }\n${lines}`;
  return (await load(text, {}, { alerts: async () => alerts })).warnings.map(({ message }) => message);
}

test("a run too short for all of the system's own alerts is said beforehand", async () => {
  expect(await warnings([slow, { ...quick, isOwn: false }])).toEqual([
    "the run will be inconclusive: none of the system's own alerts can be judged (Slow needs 15m2s of run time, but has 15s)",
  ]);
  expect(await warnings([slow, quick])).toEqual([]);
  expect(await warnings([slow], 'criteria: [{ alert: Slow, expect: silent, stretch: 100 }]')).toEqual([]);
});

test('so is a written criterion that faults leave no time', async () => {
  const lines = (at: string) => `faults: [{ name: dies, at: ${at}, kill: any, heal_after: 2s }]
criteria: [{ alert: Quick, expect: silent, outside: faults }]`;
  expect(await warnings([quick], lines('2s'))).toContain(
    'Quick will be inconclusive: it needs 7s outside the faults, but has 4s',
  );
  expect(await warnings([quick], lines('7s'))).toEqual([]);
});

test('so is an objective that only a slow alert compares with, unless that is left out', async () => {
  const alerts = [quick, { ...slow, metrics: ['gameday_objective_lag_seconds'] }];
  expect(await warnings(alerts, 'objectives: { lag: 1s }')).toEqual([
    expect.stringMatching(/^the run will be inconclusive: the objective "lag" cannot be judged \(Slow needs 15m2s/),
  ]);
  expect(await warnings(alerts, 'objectives: { lag: 1s }\ncriteria: [{ alert: Slow, not_judged: soaks do }]')).toEqual(
    [],
  );
});
