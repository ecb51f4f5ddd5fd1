// @needs prometheus

import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { temporaryFolder } from '../../basics/testing/folders.ts';
/** Totals, shares and quantiles at the top of the report, asked of a real Prometheus that has what k6 sends: counters that begin above 0. */
import { readStoredPushes } from '../inputs/requests/pushed.ts';
import type { RunRecord } from '../model/record.ts';
import type { Prometheus } from '../programs/prometheus/server.ts';
import { store } from '../programs/prometheus/write_series.ts';
import { startJudge } from '../testing/prometheus.ts';
import { AttemptTally } from './attempts.ts';
import { loadDashboards } from './dashboards.ts';
import { collectPanels, windowOf } from './panels.ts';
import { tileValue } from './tiles.ts';

let prometheus: Prometheus;
const to = Math.floor(Date.now() / 1000) * 1000;
const from = to - 30_000;

/** A series with a sample each second, the first of them `delayMs` after the beginning. */
function counter(labels: Readonly<Record<string, string>>, delayMs: number, values: readonly number[]) {
  return { labels, samples: values.map((value, second) => ({ timeMs: from + delayMs + second * 1000, value })) };
}

async function failedAttempts(hasAttempts: boolean) {
  const tally = new AttemptTally();
  const record = { startedAt: from, load: { from, to } } as RunRecord;
  await readStoredPushes(prometheus.api, record, [], (batch) => tally.addBatch(batch, hasAttempts));
  return tally.result();
}

// Hooks run in this order, so Prometheus stops before its folder is removed.
afterAll(() => prometheus?.stop());
const directory = temporaryFolder();
beforeAll(async () => {
  prometheus = await startJudge(directory);
});

test('what succeeded and failed before the first sample counts, and so does the k6 process before', async () => {
  const operations = (segment: string, outcome: string) => ({ __name__: 'k6_operations_total', segment, outcome });
  await store(
    [
      counter(operations('0', 'ok'), 2000, [200, 204]),
      counter(operations('0', 'failed'), 2000, [390, 600]),
      counter(operations('1', 'ok'), 15_000, [90, 100]),
      counter(operations('1', 'failed'), 15_000, [43]),
      counter({ __name__: 'k6_stale_reads_total', segment: '0' }, 2000, [3]),
      counter({ __name__: 'k6_stale_reads_total', segment: '1' }, 15_000, [2]),
      counter({ __name__: 'gameday_objective_availability_ratio' }, 0, new Array(31).fill(0.5)),
      counter({ __name__: 'gameday_phase', phase: 'loading' }, 0, [...new Array(20).fill(1), ...new Array(11).fill(0)]),
      counter({ __name__: 'graph_changes_total', job: 'graph', instance: 'a', outcome: 'changed' }, 0, [
        ...Array.from({ length: 20 }, (_, second) => second * 15),
        ...new Array(11).fill(300),
      ]),
    ],
    prometheus.api,
  );
  const files = ['overview', 'kv', 'graph'].map((name) =>
    fileURLToPath(new URL(`../../grafana/dashboards/${name}.json`, import.meta.url)),
  );
  const { dashboards } = await collectPanels(await loadDashboards(files), prometheus.api, windowOf(from, to));
  const panels = dashboards.flatMap(({ rows }) => rows.flatMap((row) => row.panels));
  const value = (title: string) => tileValue(panels.find((panel) => panel.kind === 'stat' && panel.title === title)!);
  expect(value('Availability')).toMatchObject({ value: 304 / 947, text: '32.101 %' });
  expect(value('Error budget used').value).toBeCloseTo((643 / 947) * 2);
  expect(value('Stale reads').value).toBe(5);
  // 300 changes in 20 seconds of load; the settling after them does not make the system slower.
  expect(Math.round(value('Changes per second').value! / 3)).toBe(5);
});

test('of a script without the library, requests are counted by their status', async () => {
  const empty = {
    schema: 3,
    sum: 0,
    zeroThreshold: 0,
    positiveSpans: [],
    positiveCounts: [],
    negativeSpans: [],
    negativeCounts: [],
  };
  const requests = (status: string, count: number) => ({
    labels: { __name__: 'k6_http_req_duration_seconds', method: 'GET', status },
    samples: [{ timeMs: from + 1000, histogram: { ...empty, count, zeroCount: count } }],
  });
  await store([requests('200', 9), requests('503', 4), requests('0', 1)], prometheus.api);
  const found = await failedAttempts(false);
  expect(found.map(({ outcome, count }) => [outcome, count])).toEqual([
    ['status 503', 4],
    ['no answer', 1],
  ]);
});

test('failed requests are counted by outcome and node, from the first to the last', async () => {
  const attempts = (node: string, outcome: string) => ({ __name__: 'k6_attempts_total', segment: '0', node, outcome });
  await store(
    [
      counter(attempts('0', 'timeout'), 2000, [0, 0, 3, 7, 7, 7]),
      counter(attempts('1', 'timeout'), 2000, [1, 1, 1, 1, 1, 1]),
      counter(attempts('1', 'refused'), 2000, [0, 0, 0, 0, 0, 0]),
      counter(attempts('1', 'ok'), 2000, [50, 60, 70, 80, 90, 95]),
    ],
    prometheus.api,
  );
  expect(await failedAttempts(true)).toEqual([
    {
      outcome: 'timeout',
      count: 8,
      nodes: [
        { node: '0', count: 7 },
        { node: '1', count: 1 },
      ],
      from: from + 2000,
      to: from + 5000,
    },
  ]);
});
