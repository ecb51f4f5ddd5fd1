import { expect, test } from '@jest/globals';
import { mergeSummaryTexts, parseLoadSummary } from './summary.ts';

test("reads handleSummary's data", () => {
  const summary = parseLoadSummary(
    JSON.stringify({
      metrics: { d: { type: 'trend', contains: 'time', values: { avg: 1 }, thresholds: { 'p(99)<5': { ok: false } } } },
    }),
  );
  expect(summary).toEqual({
    checks: [],
    metrics: [{ name: 'd', type: 'trend', contains: 'time', values: { avg: 1 } }],
    thresholds: [{ metric: 'd', expression: 'p(99)<5', ok: false }],
  });
});

test('reads the file of --summary-export, where true says that the threshold was crossed', () => {
  const summary = parseLoadSummary(
    JSON.stringify({ metrics: { c: { count: 3, rate: 1.5, thresholds: { 'count<1': true } } } }),
  );
  expect(summary?.metrics[0]).toEqual({
    name: 'c',
    type: 'counter',
    contains: 'default',
    values: { count: 3, rate: 1.5 },
  });
  expect(summary?.thresholds[0]?.ok).toBe(false);
});

test.each(['', '{', '[]', '{"metrics":3}', 'null'])('%j is no summary', (text) => {
  expect(parseLoadSummary(text)).toBeNull();
});

test('a chain of k6 processes: counts of all, times of the worst, a threshold that one has crossed', () => {
  const summary = (count: number, p99: number, ok: boolean) =>
    JSON.stringify({
      metrics: {
        operations: { type: 'counter', values: { count }, thresholds: { 'count>1': { ok } } },
        waiting: { type: 'trend', contains: 'time', values: { min: p99 - 5, 'p(99)': p99 } },
      },
    });
  const merged = mergeSummaryTexts([summary(5, 30, true), summary(7, 80, false), summary(1, 10, true)]);
  expect(merged?.metrics.map(({ values }) => values)).toEqual([{ count: 13 }, { min: 5, 'p(99)': 80 }]);
  expect(merged?.thresholds).toEqual([{ metric: 'operations', expression: 'count>1', ok: false }]);
  expect(mergeSummaryTexts([])).toBeNull();
});

test('a metric that only a later process has, since k6 writes none without a value', () => {
  const summary = (metrics: object) => JSON.stringify({ metrics });
  const iterations = { count: 5 };
  const merged = mergeSummaryTexts([
    summary({ iterations }),
    summary({ dropped_iterations: { count: 2 }, iterations }),
  ]);
  expect(merged?.metrics.map(({ name, values }) => [name, values])).toEqual([
    ['dropped_iterations', { count: 2 }],
    ['iterations', { count: 10 }],
  ]);
});
