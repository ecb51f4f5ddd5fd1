import { expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { lackingAlerts, notJudgedLine } from './lacks.ts';

const RECORDING = { record: 'job:free', expr: 'sum(node_memory_free_bytes)' };
const reasonOf = (expr: string) =>
  lackingAlerts([RECORDING, { alert: 'A', expr }], [{ job: 'api', instance: 'api:80' }])[0]?.reason;

test.each([
  ['requests{job="other"} > 1', 'the run has no target with job="other"'],
  ['absent(up{job="api", env="prod"})', 'the run has no target with env="prod"'],
  ['job:free < 1', 'the run does not have node-exporter'],
  ['up == 0', undefined],
  ['requests{job=~"a.*", code="500"} > 1', undefined],
  ['node_count{job="api"} < 1', undefined],
  ['requests > 1 unless on () up{job="other"}', undefined],
])('%s is foreseen', (expr, reason) => {
  expect(reasonOf(expr)).toBe(reason);
});

test.each([{ honor_labels: true }, { metric_relabel_configs: [{ source_labels: ['queue'], target_label: 'job' }] }])(
  'with %j, only a run knows the jobs of the series',
  (job) => {
    const rules = ['failures', 'up', 'node_load1'].map((alert) => ({ alert, expr: `${alert}{job="other"} > 1` }));
    expect(lackingAlerts(rules, [{ job: 'api' }], [job]).map(({ alert }) => alert)).toEqual(['up', 'node_load1']);
  },
);

test('the line for a scenario is valid YAML whatever its reason has', () => {
  const reason = 'no a="b, c\'s" or d: {e}';
  expect(parse(notJudgedLine({ alert: 'Disk full', reason }))).toEqual([{ alert: 'Disk full', not_judged: reason }]);
});
