/** Stretched time under a real Prometheus and the burn-rate rules as they are in alerts/. */
import { readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, expect, test } from '@jest/globals';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import { obtain } from '../../tools/obtain.ts';
import type { Criterion } from '../model/scenario.ts';
import type { Span } from '../model/verdict.ts';
import type { PromApi } from '../programs/prometheus/api.ts';
import { store } from '../programs/prometheus/write_series.ts';
import { startJudge } from '../testing/prometheus.ts';
import { judge } from './judge.ts';
import { Stretch, storeStretched } from './stretch.ts';
import { writeRecord, writeRunFiles } from './testing/game.ts';

/** A run of 40 s at 100 operations a second, of which all fail from 10 s to 14 s, with a sample each second. */
const SECONDS = 40;
const OUTAGE = { from: 10, to: 14 };
const startedAt = Math.floor(Date.now() / 60_000) * 60_000 - 120_000;
const at = (second: number): number => startedAt + second * 1000;
const failedUntil = (second: number): number =>
  100 * Math.min(Math.max(second - OUTAGE.from, 0), OUTAGE.to - OUTAGE.from);

const directory = temporaryFolder();
let binary: string;
beforeAll(async () => {
  binary = (await obtain(['prometheus'])).get('prometheus')!.path;
  await writeRunFiles(
    directory,
    await readFile(join(import.meta.dirname, '../../alerts/kv_slo.rules.yml'), 'utf8'),
    "global: { scrape_interval: 1s, evaluation_interval: 1s }\nrule_files: ['alerts/test.rules.yml']\n",
  );
});

/** Stores the run with as many failures as `failed` says for each second. */
async function storeRun<T>(failed: (second: number) => number, work: (api: PromApi) => Promise<T>): Promise<T> {
  await rm(join(directory, 'tsdb'), { recursive: true, force: true });
  const prometheus = await startJudge(directory);
  const series = (name: string, labels: object, value: (second: number) => number) => ({
    labels: { __name__: name, ...labels },
    samples: Array.from({ length: SECONDS + 1 }, (_, second) => ({ timeMs: at(second), value: value(second) })),
  });
  const ok = (second: number) => 100 * second - failed(second);
  const served = { job: 'kv', route: '/api/kv', status: '200' };
  try {
    await store(
      [
        series('k6_operations_total', { outcome: 'failed' }, failed),
        series('k6_operations_total', { outcome: 'ok' }, ok),
        series('http_requests_total', served, ok),
        series('up', { job: 'kv' }, () => 1),
      ],
      prometheus.api,
    );
    return await work(prometheus.api);
  } finally {
    await prometheus.stop();
  }
}

test('a ratio over a window is the ratio over the stretched window, a rate is not', async () => {
  const stretch = new Stretch(360, at(SECONDS));
  const data: Span = { from: startedAt - 1000, to: at(SECONDS) };
  const ratio = (metric: string, window: string) =>
    `sum(rate(${metric}{outcome="failed"}[${window}])) / sum(rate(${metric}[${window}]))`;
  await storeRun(failedUntil, async (api) => {
    const copy = `${await storeStretched(api, data, ['k6_operations_total'], stretch)}k6_operations_total`;
    for (const second of [12, 15, 20, 30]) {
      const [short] = await api.query(ratio('k6_operations_total', '10s'), at(second));
      const [long] = await api.query(ratio(copy, '1h'), stretch.time(at(second)));
      expect(long!.value).toBeCloseTo(short!.value, 9);
      if (second === 15) expect(long!.value).toBeGreaterThan(0.3);
    }
    const [slow] = await api.query(`sum(rate(${copy}[1h]))`, stretch.time(at(30)));
    expect(slow!.value).toBeCloseTo(100 / 360, 6);
  });
});

const burn = (expect: 'firing' | 'silent', during?: string): Criterion[] =>
  Object.entries({
    ErrorBudgetBurn1h: 60,
    ErrorBudgetBurn6h: 360,
    ErrorBudgetBurn1d: 1440,
    ErrorBudgetBurn3d: 4320,
  }).map(([alert, stretch]) => ({ alert, expect, stretch, during }));

async function verdict(criteria: Criterion[]) {
  const healthy = { name: 'outage', kind: 'pause' as const, target: 'all' };
  const fault = { ...healthy, injectedAt: at(OUTAGE.from), healedAt: at(OUTAGE.to), recoveredAt: at(OUTAGE.to) };
  const record = await writeRecord(directory, {
    criteria,
    startedAt,
    nodeUrls: [],
    loading: { from: startedAt, to: at(SECONDS) },
    settledAt: at(SECONDS),
    changes: { faults: [fault] },
  });
  const tools = new Map([['prometheus' as const, { path: binary }]]);
  return judge({ record, runDirectory: directory, tools, live: false });
}

test('four seconds of failures turn every burn-rate alert red, at virtual times and with the rules as they are', async () => {
  await storeRun(failedUntil, async () => undefined);
  const { criteria } = await verdict(burn('firing', 'outage'));
  expect(criteria.map(({ alert, result }) => `${alert} ${result}`)).toEqual(
    criteria.map(({ alert }) => `${alert} pass`),
  );
  const [oneHour] = criteria;
  // 14.4 times the budget is over after a second of failures, a minute of virtual time, and `for` is two minutes more.
  expect(oneHour!.reason).toMatch(/^fired [34] min( \d+ s)? after the injection/);
  expect(oneHour!.firing[0]!.from).toBeGreaterThan(at(OUTAGE.from + 2));
  expect(oneHour!.firing[0]!.from).toBeLessThan(at(OUTAGE.from + 6));
  // The short window lets it end before the long one is over: five minutes after the failures.
  expect(oneHour!.firing[0]!.to).toBeLessThan(at(OUTAGE.to + 7));
});

test('without failures they stay silent, where the run is long enough that they could have fired', async () => {
  await storeRun(
    () => 0,
    async () => undefined,
  );
  const { criteria } = await verdict(burn('silent').map((each) => ({ ...each, stretch: Number(each.stretch) * 2 })));
  expect(criteria.map(({ alert, result, reason }) => `${alert} ${result} ${reason}`)).toEqual(
    criteria.map(({ alert }) => expect.stringContaining(`${alert} pass silent`)),
  );
});
