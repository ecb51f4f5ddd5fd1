import { resolve } from 'node:path';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import type { PushQueries } from '../../inputs/requests/pushed.ts';
import type { RunRecord } from '../../model/record.ts';
import type { LoadSummary } from '../../programs/k6/summary.ts';
import type { MatrixSeries, NativeHistogram } from '../../programs/prometheus/api.ts';
import { requestsDashboard } from '../run_options.ts';
import { withRequests } from './collect.ts';

const runDirectory = temporaryFolder();
const START = 1_800_000_000_000;
const FAILED = { status: '500', expected_response: 'false' };

/** A series with ten requests in each of the seconds after `from` up to `to`. */
function pushed(labels: Record<string, string>, from: number, to: number, seconds = 0.01): MatrixSeries {
  const histograms = Array.from({ length: to - from }, (_, place): [number, NativeHistogram] => {
    const count = 10 * (place + 1);
    const buckets = [[0, `${seconds / 1.09}`, `${seconds}`, `${count}`]] as const;
    return [START + (from + place + 1) * 1000, { count: `${count}`, sum: `${count * seconds}`, buckets }];
  });
  return { labels: { __name__: 'k6_http_req_duration_seconds', status: '200', ...labels }, points: [], histograms };
}

function apiOf(series: readonly MatrixSeries[]): PushQueries {
  const samples: PushQueries['samples'] = async (_, to, rangeMs) =>
    series.map((each) => ({
      ...each,
      histograms: each.histograms.filter(([at]) => at > to - rangeMs && at <= to),
    }));
  const queryRange: PushQueries['queryRange'] = async (expr, { fromMs, toMs, stepMs }) => {
    const found: MatrixSeries[] = [];
    for (let at = fromMs; at <= toMs; at += stepMs)
      for (const each of await samples(expr, at, Number(/(\d+)ms/.exec(expr)![1])))
        found.push({ ...each, histograms: each.histograms.slice(-1).map(([, last]) => [at, last]) });
    return found;
  };
  return { samples, queryRange };
}

function recordOf(...ends: number[]): RunRecord {
  const segmentEnds = ends.map((second) => START + second * 1000);
  const load = { from: START, to: segmentEnds.at(-1), segmentEnds };
  return { startedAt: START - 5000, nodes: [], load } as unknown as RunRecord;
}

async function collect(series: MatrixSeries[], summary: Partial<LoadSummary> = {}, record = recordOf(10)) {
  const dashboard = requestsDashboard(resolve(import.meta.dirname, '../../..'));
  const input = { record, load: { metrics: [], thresholds: [], ...summary } };
  const problems: string[] = [];
  const options = { runDirectory, requests: { api: apiOf(series), dashboard } };
  const { requests } = await withRequests(input as never, options, problems);
  expect(problems).toEqual([]);
  return requests;
}

const counter = (name: string, count: number) => ({ name, type: 'counter', contains: '', values: { count } });

test.each([15, 1003])('counts each request once, over two k6 processes of %d s', async (length) => {
  const failing = { name: 'pay', ...FAILED };
  const series = [
    pushed({ name: 'pay' }, 0, length),
    pushed({ name: 'pay' }, length, 2 * length),
    pushed(failing, 2, 3),
    pushed(failing, 2 * length - 2, 2 * length),
  ];
  const { tables, charts } = (await collect(series, {}, recordOf(length, 2 * length)))!;
  const [name, count, failed] = tables[0]!.rows[0]!;
  expect([name, count!.replace(',', ''), failed!.split(' ')[0]]).toEqual(['pay', `${20 * length + 30}`, '30']);
  for (const rate of charts[0]!.data.series[0]!.values.slice(3, -2)) expect(rate).toBeCloseTo(10);
});

test('a threshold with tags gets its own line, and decides which route is the worst', async () => {
  const pay = { name: 'pay', group: '::shop::cart' };
  const series = [pushed({ name: 'ads', ...FAILED }, 0, 10), pushed(pay, 0, 10), pushed({ ...pay, ...FAILED }, 4, 6)];
  const thresholds = [
    { metric: 'http_req_failed{group:::shop::cart}', expression: 'rate < 0.01', ok: false },
    { metric: 'http_req_failed{name:ads}', expression: 'rate>=0', ok: true },
  ];
  const { worst, charts } = (await collect(series, { thresholds }))!;
  expect(worst[0]![1]).toContain(
    'pay in group "shop › cart": 20 of 120 requests failed with 500 Internal Server Error',
  );
  expect(charts[1]!.data.series.slice(1)).toMatchObject([
    { name: 'failed {group:::shop::cart}', values: [0, 0, 0, 0, 0.5, 0.5, 0, 0, 0, 0] },
    { name: 'threshold < 1 % ✘', values: Array(10).fill(0.01) },
  ]);
});

test('a slow setup() is in the table, but is neither drawn nor the slow route', async () => {
  const series = [pushed({ name: 'login', group: '::setup' }, -2, -1, 4), pushed({ name: 'search' }, 0, 10, 0.5)];
  const thresholds = [{ metric: 'http_req_duration', expression: 'p(95)<200', ok: false }];
  const { worst, charts, tables } = (await collect(series, { thresholds }))!;
  expect(worst).toEqual([['Slow route', 'search: p95 is about 500 ms, and the threshold is 200 ms']]);
  expect(tables[0]!.rows.map(([name]) => name)).toEqual(['login', 'search', 'All HTTP requests']);
  expect(charts[2]!.data.series.at(-1)!.values[0]).toBeCloseTo(0.5);
});

test('says how many requests did not reach Prometheus', async () => {
  const requests = await collect([pushed({}, 0, 10)], { metrics: [counter('http_reqs', 130)] });
  expect(requests!.tables[0]!.notes).toContain('k6 counted 130 requests. The metrics of 30 did not reach Prometheus.');
});

test('a load with operations has no such report', async () => {
  expect(await collect([pushed({}, 0, 10)], { metrics: [counter('operations_succeeded', 1)] })).toBeUndefined();
});

test('finds when requests failed and when they were slow', async () => {
  const series = [pushed({}, 0, 10), pushed(FAILED, 2, 4), pushed({ name: 'slow' }, 1, 10, 1)];
  const thresholds = [{ metric: 'http_req_duration', expression: 'p(95)<200', ok: false }];
  expect((await collect(series, { thresholds }))!.badTimes).toEqual([
    { from: START + 2000, to: START + 4000 },
    { from: START + 1000, to: START + 10_000 },
  ]);
});

test('the replicas of a service share a row, as the nodes of any backend do', async () => {
  const all = ['api:80', '*:25315'].map((address, node) => ({ address, service: 'api', node }));
  const series = ['api', 'api:25315'].map((host) => pushed({ method: 'GET', name: `http://${host}/items` }, 0, 10));
  const { tables } = (await collect(series, {}, { ...recordOf(10), routes: { all, tested: ['api'] } }))!;
  expect(tables[0]!.rows.map((row) => row.slice(0, 2))).toEqual([['GET /items', '200']]);
});
