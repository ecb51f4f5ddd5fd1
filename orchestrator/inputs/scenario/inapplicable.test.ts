import { expect, test } from '@jest/globals';
import type { SystemManifest } from '../../../api/system.ts';
import { load, manifest } from './testing/scenario.ts';

const connected: SystemManifest = { ...manifest, connect: () => ({ write: async () => {}, readAll: () => ({}) }) };
const alert = (name: string, metric: string, isOwn = false) => ({
  name,
  metrics: [metric],
  isOwn,
  forMs: 0,
  rangeMs: 0,
});
const ALERTS = [
  alert('Lost', 'gameday_acknowledged_writes_lost'),
  alert('NotLinearizable', 'gameday_linearizability_violations'),
  alert('StaleRead', 'k6_stale_reads_total'),
  alert('Recovery', 'gameday_objective_recovery_seconds'),
  alert('Latency', 'gameday_objective_write_p99_seconds'),
  alert('OwnLatency', 'gameday_objective_write_p99_seconds', true),
];

async function inapplicableTo(source: string) {
  const text = `version: 2\nid: x\ntitle: X\nsystem: kv\nload: { ${source}, rate: 10/s, duration: 30s }\nobjectives: { recovery: 5s }`;
  const { scenario } = await load(text, {}, { manifest: async () => connected, alerts: async () => ALERTS });
  return Object.fromEntries(scenario.inapplicable!.map(({ alert, reason }) => [alert, reason]));
}

test('shared alerts do not apply without their checker, their counter or their objective', async () => {
  expect(await inapplicableTo('workload: set')).toEqual({
    NotLinearizable: expect.stringContaining('has the model "set"'),
    StaleRead: expect.stringContaining('the workload set leaves that to the checkers'),
    Latency: 'the scenario has no objective `write_p99`',
  });
});

test('a script may count stale reads, and a register has to be linearizable', async () => {
  expect(await inapplicableTo('script: kv/steady.ts')).not.toHaveProperty('StaleRead');
  expect(await inapplicableTo('workload: register')).not.toHaveProperty('NotLinearizable');
});
