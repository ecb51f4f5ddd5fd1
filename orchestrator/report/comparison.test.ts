import { fileURLToPath } from 'node:url';
import { beforeAll, expect, test } from '@jest/globals';
import { loadAssets } from '../print/page/frame.ts';
import { printPage } from '../print/page/page.ts';
import { compareRuns as compareEntries } from './comparison.ts';
import { comparisonResult } from './comparison_result.ts';
import { loadDashboards } from './dashboards.ts';
import { entryOfRun } from './history/summarise.ts';
import type { ReportInput } from './input.ts';
import { collectPanels, type PanelData, type Panels, windowOf } from './panels.ts';
import { START, SyntheticQueries, syntheticRecord } from './testdata/synthetic.ts';
import { served } from './testing/entries.ts';

let panels: Panels;
beforeAll(async () => {
  const file = fileURLToPath(new URL('../../grafana/dashboards/overview.json', import.meta.url));
  panels = await collectPanels(await loadDashboards([file]), new SyntheticQueries(), windowOf(START, START + 71_000));
});

const input = (result: 'pass' | 'fail', more: Partial<ReportInput> = {}): ReportInput => ({
  record: syntheticRecord(result),
  panels: null,
  load: null,
  runbooks: new Map(),
  ...more,
});

const compareRuns = (a: ReportInput, b: ReportInput) =>
  compareEntries({ input: a, entry: entryOfRun(a) }, { input: b, entry: entryOfRun(b) });

/** Panels with one number, which red from `limit` on marks as bad. */
function tile(value: number, unit: string, limit?: number): Panels {
  const thresholds =
    limit === undefined
      ? []
      : [
          { value: null, color: 'green' },
          { value: limit, color: 'red' },
        ];
  const panel = { title: 'X', kind: 'stat', unit, reduce: 'max', thresholds, series: [{ name: '', values: [value] }] };
  return { dashboards: [{ rows: [{ panels: [panel as unknown as PanelData] }] }] } as unknown as Panels;
}

test('criteria that ended differently come first, with the reason of the run that did worse', () => {
  const { criteria } = compareRuns(input('fail'), input('pass'));
  expect(criteria.map(({ alert, a, b }) => [alert, a, b]).slice(0, 3)).toEqual([
    ['RecoveryTooSlow', 'fail', null],
    ['FollowerLag', 'inconclusive', null],
    ['KvNoLeader', 'pass', 'pass'],
  ]);
  expect(criteria[0]!.reason).toContain('the recovery took 11.4 s');
  expect(criteria[0]!.worse).toBe('A');
  expect(compareRuns(input('pass'), input('fail')).criteria.find(({ worse }) => worse !== null)?.worse).toBe('B');
  expect(criteria[2]!.reason).toBeNull();
});

test.each([
  ['a longer time', [0.2, 's'], [0.1, 's'], '+100 %', 'worse'],
  ['a time that differs as much as two runs of the same thing do', [0.105, 's'], [0.1, 's'], '+5.0 %', null],
  ['a time where there was nothing to be timed before', [0.2, 's'], [0, 's'], '+200 ms', null],
  ['a higher rate', [30, 'ops'], [20, 'ops'], '+50 %', 'better'],
  ['a lower share', [0.98, 'percentunit'], [0.99, 'percentunit'], '−1 points', 'worse'],
  ['a count beyond its limit', [3, 'none', 1], [0, 'none', 1], '+3', 'worse'],
  ['a count that is no longer beyond it', [0, 'none', 1], [3, 'none', 1], '−3', 'better'],
  ['a count without a limit', [7, 'none'], [5, 'none'], '+2', null],
  ['the same', [7, 'none'], [7, 'none'], 'same', null],
] as const)('%s', (_, a, b, difference, trend) => {
  const of = ([value, unit, limit]: readonly [number, string, number?]) =>
    input('pass', { panels: tile(value, unit, limit) });
  expect(compareRuns(of(a), of(b)).tiles[0]).toMatchObject({ name: 'X', difference, trend });
});

test('a tile is not marked while the main figures of its kind stay within their noise', () => {
  const run = (seconds: number, p50: number) => {
    const given = input('pass', { panels: tile(seconds, 's') });
    return { input: given, entry: { ...entryOfRun(given), served: served(p50) } };
  };
  expect(compareEntries(run(0.2, 0.02), run(0.1, 0.02)).tiles).toMatchObject([{ difference: '+100 %', trend: null }]);
  expect(compareEntries(run(0.2, 0.04), run(0.1, 0.02)).tiles).toMatchObject([{ trend: 'worse' }]);
});

test('of the setup only what differs is told', () => {
  const record = syntheticRecord('pass');
  const changed = { ...record, seed: 7, scenario: { ...record.scenario, objectives: {} } };
  expect(
    compareRuns(input('pass', { record: changed }), input('pass')).setup.map(({ name, a, b }) => [name, a, b]),
  ).toEqual([
    ['Seed', '7', '42'],
    ['Objective availability', '–', '99.9 %'],
    ['Objective write p99', '–', '50 ms'],
    ['Objective recovery', '–', '10 s'],
  ]);
});

test('the page draws both runs over each other, each from the start of its load', async () => {
  const later = {
    ...panels,
    window: { ...panels.window, from: START + 3_600_000, to: START + 3_600_000 + 71_000 },
    times: panels.times.map((time) => time + 3_600_000),
  };
  const page = printPage(
    comparisonResult(compareRuns(input('fail', { panels }), input('pass', { panels: later }))),
    await loadAssets(),
  );
  const data = JSON.parse(/id="data">(.*?)<\/script>/s.exec(page)![1]!) as {
    charts: Record<string, { series: { name: string; values: unknown[] }[] }>;
  };
  const chart = Object.values(data.charts).find(({ series }) => series.some(({ name }) => name === 'B: availability'))!;
  expect(chart.series.map(({ name }) => name)).toEqual(['A: availability', 'objective', 'B: availability']);
  expect(chart.series[2]!.values).toEqual(chart.series[0]!.values);
  expect(page).toContain('data-outcome="fail">✘ fail</span>');
});
