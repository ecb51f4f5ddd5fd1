import { expect, test } from '@jest/globals';
import { alert, load, mistakes } from './testing/scenario.ts';

const scenario = (lines: string) =>
  `version: 2\nid: rush\ntitle: Rush\nsystem: kv\nload: { script: kv/steady.ts, rate: 10/s, duration: 2m }\n${lines}`;

test('k6 gets the times of spikes that repeat, and of those during another fault', async () => {
  const faults = `faults:
  - { name: down, at: 10s, kill: leader, heal_after: 20s }
  - { name: rush, after: down, wait: 2s, spike: 2.5x, heal_after: 5s }
  - { name: waves, at: 50s, every: 20s, count: 2, spike: 3x, heal_after: 4s }`;
  expect((await load(scenario(faults))).scenario.load.spikes).toEqual([
    { atMs: 12_000, forMs: 5000, factor: 2.5 },
    { atMs: 50_000, forMs: 4000, factor: 3 },
    { atMs: 70_000, forMs: 4000, factor: 3 },
  ]);
});

test.each([
  ['spike: 5', 'a factor such as 5x'],
  ['spike: 1x', 'expected a factor above 1'],
  ['spike: 5x, when: ready', 'k6 needs the time of a spike before it starts'],
])('%s is refused', async (fields, message) => {
  expect(await mistakes(scenario(`faults: [{ name: rush, at: 10s, ${fields}, heal_after: 5s }]`))).toMatch(message);
});

test('the objective `capacity` makes a run search for it, and the other objectives say what holds', async () => {
  const text = scenario('objectives: { capacity: 100/s, write_p99: 50ms }');
  const alerts = async () => [alert('RecoveryTooSlow', 0, 0, ['gameday_objective_recovery_seconds'])];
  const { load: plan, objectives, criteria } = (await load(text, { capacity: 'if stated' }, { alerts })).scenario;
  expect(plan.capacity).toEqual({ objectives: { write_p99: { unit: 'seconds', value: 0.05 } } });
  expect([Object.keys(objectives), criteria]).toEqual([['recovery', 'capacity'], []]);
  const inCi = await load(`${text}\nci: { objectives: { capacity: 20/s } }`, { capacity: true, ci: true }, { alerts });
  expect(inCi.scenario.objectives.capacity!.value).toBe(20);
  expect((await load(scenario(''), { capacity: 'if stated' })).scenario.load.capacity).toBeUndefined();
});
