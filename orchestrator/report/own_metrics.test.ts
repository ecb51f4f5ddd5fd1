import { expect, test } from '@jest/globals';
import type { MatrixSeries } from '../programs/prometheus/api.ts';
import { collectOwnMetrics } from './own_metrics.ts';
import { type RangeQueries, windowOf } from './panels.ts';

const window = windowOf(0, 10_000);

/** Answers by the first pattern that a query contains; each line is constant, or grows by the second. */
function prometheus(
  answers: Readonly<Record<string, readonly (readonly [MatrixSeries['labels'], 'still' | 'grows'])[]>>,
) {
  const asked: string[] = [];
  const api: RangeQueries = {
    async queryRange(expr, { fromMs, toMs, stepMs }) {
      asked.push(expr);
      const lines = Object.entries(answers).find(([part]) => expr.includes(part))?.[1] ?? [];
      const times = Array.from({ length: (toMs - fromMs) / stepMs + 1 }, (_, index) => fromMs + index * stepMs);
      return lines.map(([labels, how]) => ({
        labels,
        histograms: [],
        points: times.map((time) => [time, how === 'still' ? 1 : time] as const),
      }));
    },
  };
  return { api, asked };
}

test('names say what a metric is; a histogram is one panel, and the runtime has none', async () => {
  const names = [
    ...['orders_total', 'queue_length', 'go_goroutines', 'process_cpu_seconds_total', 'up', 'build_info'],
    ...['answer_seconds_bucket', 'answer_seconds_sum', 'answer_seconds_count', 'wait_seconds', 'wait_seconds_sum'],
  ];
  const { api } = prometheus({ 'count by': names.map((__name__) => [{ __name__ }, 'still']), shop: [[{}, 'grows']] });
  const { rows } = (await collectOwnMetrics(api, window, 'shop'))!;
  expect(rows[0]!.panels.map(({ title, description }) => [title, description])).toEqual([
    ['answer_seconds', '99th percentile.'],
    ['orders_total', 'Increase per second.'],
    ['queue_length', 'As exported.'],
    ['wait_seconds', 'As exported.'],
  ]);
});

test('what moved is drawn with its unit and labels, what did not is named', async () => {
  const { api, asked } = prometheus({
    'count by': ['read_bytes_total', 'term', 'queue_length'].map((__name__) => [{ __name__ }, 'still'] as const),
    read_bytes_total: [
      [{ node: '10', instance: 'b', job: 'shop' }, 'grows'],
      [{ node: '2', instance: 'a', job: 'shop' }, 'grows'],
    ],
    term: [[{ job: 'shop' }, 'still']],
  });
  const dashboard = (await collectOwnMetrics(api, window, 'shop'))!;
  const panels = dashboard.rows[0]!.panels;
  expect(panels.map(({ title, unit }) => [title, unit])).toEqual([['read_bytes_total', 'Bps']]);
  expect(panels[0]!.series.map(({ name }) => name)).toEqual(['node 2', 'node 10']);
  expect(dashboard.omitted).toEqual(['queue_length', 'term']);
  expect(asked).toContain('rate(read_bytes_total{job="shop"}[4s])');
});

test('too many lines to tell apart become one for each node', async () => {
  const many = Array.from({ length: 13 }, (_, route) => [{ node: '1', route: `${route}` }, 'grows'] as const);
  const { api } = prometheus({
    'count by': [[{ __name__: 'calls_total' }, 'still']],
    'sum by (node, instance)': [[{ node: '1' }, 'grows']],
    calls_total: many,
  });
  const [panel] = (await collectOwnMetrics(api, window, 'shop'))!.rows[0]!.panels;
  expect(panel!.series).toHaveLength(1);
  expect(panel!.queries).toEqual(['sum by (node, instance) (rate(calls_total{job="shop"}[4s]))']);
});

test('a system that exports nothing has no section', async () => {
  expect(await collectOwnMetrics(prometheus({}).api, window, 'shop')).toBeNull();
});

test('a metric that is known to have many series is only asked for by node, and many nodes become two lines', async () => {
  const { api, asked } = prometheus({
    'count by': [[{ __name__: 'calls_total' }, 'grows']],
    calls_total: Array.from({ length: 101 }, (_, node) => [{ node: `${node}` }, 'grows'] as const),
  });
  const [panel] = (await collectOwnMetrics(api, window, 'shop'))!.rows[0]!.panels;
  expect(asked.slice(1)).toEqual(['sum by (node, instance) (rate(calls_total{job="shop"}[4s]))']);
  expect(panel!.series.map(({ name }) => name)).toEqual(['highest of 101', 'lowest of 101']);
});

test('metrics for which there is no room are named, and not asked for', async () => {
  const { api, asked } = prometheus({
    'count by': Array.from({ length: 1000 }, (_, number) => [{ __name__: `queue_${number}` }, 'still'] as const),
    queue_: [[{}, 'grows']],
  });
  const { rows, omitted } = (await collectOwnMetrics(api, window, 'shop'))!;
  expect([rows[0]!.panels.length, omitted!.length]).toEqual([60, 940]);
  expect(asked.length).toBeLessThan(70);
});
