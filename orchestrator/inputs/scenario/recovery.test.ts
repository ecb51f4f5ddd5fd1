import { expect, test } from '@jest/globals';
import { alert, load, mistakes } from './testing/scenario.ts';

const SCENARIO = `version: 2
id: x
title: X
system: kv
judge: recovery
may_go_unnoticed: true
load: { script: kv/steady.ts, rate: 10/s, duration: 60s }
objectives: { recovery: 30s }
faults: [{ name: dies, at: 5s, kill: any, heal_after: 8s }]
`;

test('the other alerts are judged as in any scenario', async () => {
  const alerts = async () => [alert('RecoveryTooSlow', 0, 0, ['gameday_objective_recovery_seconds'])];
  const { scenario } = await load(SCENARIO, {}, { alerts });
  expect(scenario).toMatchObject({ judge: 'recovery', mayGoUnnoticed: true, others: { expect: 'silent' } });
  expect(scenario.others?.only).toBeUndefined();
});

test.each([
  ['exactly one fault', SCENARIO.replace('8s', 'never')],
  ['the objective `recovery`', SCENARIO.replace('recovery: 30s', 'availability: 99%')],
  ['a load of 47s', SCENARIO.replace('60s', '40s')],
  ['a single k6 process with a duration', SCENARIO.replace('60s', '60s, segment: 30s')],
  ['this field needs `judge: recovery`', SCENARIO.replace('judge: recovery\n', '')],
])('refuses: %s', async (message, text) => {
  expect(await mistakes(text)).toContain(message);
});

test('on the simulator, it blames the backend, and no field that the file lacks', async () => {
  const found = await mistakes(SCENARIO, { simulator: {} });
  expect(found).toContain('use another --backend');
  expect(found).not.toContain('leave out');
});
