/** A simulated or copied run has no recorded series, so a chart computes them, on a real Prometheus. */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import type { Prometheus } from '../programs/prometheus/server.ts';
import { store } from '../programs/prometheus/write_series.ts';
import { startJudge } from '../testing/prometheus.ts';
import { collectCriterionCharts } from './criterion_charts.ts';
import { syntheticRecord } from './testdata/synthetic.ts';

const directory = mkdtempSync(join(tmpdir(), 'gameday-criterion-charts-'));
let prometheus: Prometheus | undefined;
afterAll(async () => {
  await prometheus?.stop();
  rmSync(directory, { recursive: true });
});

test('the chart of a rule that reads a recording rule has its values, also in stretched time', async () => {
  const expr = 'job:lag:sum > 5';
  const rules = [
    { record: 'job:lag:sum', expr: 'sum(lag)' },
    { alert: 'Lagging', expr },
    { record: 'job:lag:low', expr: 'sum(min_over_time(lag[5m]))' },
    { alert: 'Stretched', expr: 'job:lag:low > 5' },
  ];
  const configuration = { global: { evaluation_interval: '1s' }, rule_files: ['rules.yml'] };
  mkdirSync(join(directory, 'prometheus'));
  writeFileSync(join(directory, 'prometheus/rules.yml'), JSON.stringify({ groups: [{ name: 'mine', rules }] }));
  writeFileSync(join(directory, 'prometheus/prometheus.yml'), JSON.stringify(configuration));
  prometheus = await startJudge(directory);
  const from = Math.floor(Date.now() / 1000) * 1000 - 60_000;
  const samples = [1, 2, 3, 4, 5, 6].map((value, second) => ({ timeMs: from + second * 1000, value }));
  await store(
    ['0', '1'].map((node) => ({ labels: { __name__: 'lag', node }, samples })),
    prometheus.api,
  );

  const base = syntheticRecord('fail');
  const criterion = { ...base.verdict!.criteria.at(-1)!, alert: 'Lagging', expr, firing: [], pending: [] };
  const record = {
    ...base,
    simulated: 'Simulated',
    startedAt: from,
    load: { ...base.load!, from },
    phases: [{ name: 'settling' as const, from, to: from + 3000 }],
    verdict: { ...base.verdict!, criteria: [criterion] },
  };
  expect((await collectCriterionCharts(prometheus.api, record, directory)).get(criterion)).toMatchObject([
    { value: 'job:lag:sum', lines: [{ values: [2, 4, 6, 8] }], limits: [{ values: [5, 5, 5, 5] }] },
  ]);

  const rule = { expr: 'job:lag:low > 5', labels: {} };
  const stretched = {
    ...criterion,
    ...rule,
    alert: 'Stretched',
    stretch: 80,
    stretched: [{ ...rule, factor: 80, for: 0 }],
  };
  const live = {
    ...record,
    simulated: undefined,
    phases: [{ name: 'settling' as const, from, to: from + 5000 }],
    verdict: { ...record.verdict, criteria: [stretched] },
  };
  // The chart has the rule as it is written, whatever an older version made of it.
  expect((await collectCriterionCharts(prometheus.api, live, directory)).get(stretched)).toMatchObject([
    { value: 'job:lag:low', lines: [{ values: [2, 2, 2, 2, 2, 2] }] },
  ]);
});
