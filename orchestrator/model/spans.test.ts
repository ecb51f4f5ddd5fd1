import { expect, test } from '@jest/globals';
import { withHeartbeats } from '../inputs/rules/heartbeat.ts';
import { parseRules } from '../inputs/rules/rule_set.ts';
import { missedEvaluations } from '../verdict/heartbeat.ts';
import { gaps } from '../verdict/scrapes.ts';
import { intersect, longest, spansOfSamples, subtract, union } from './spans.ts';
import type { Span } from './verdict.ts';

const spans = (...pairs: [number, number][]): Span[] => pairs.map(([from, to]) => ({ from, to }));

test('sets of stretches', () => {
  expect(union(spans([5, 7], [1, 3], [3, 4], [6, 9], [2, 2]))).toEqual(spans([1, 4], [5, 9]));
  expect(intersect(spans([0, 5], [8, 9]), spans([3, 10]))).toEqual(spans([3, 5], [8, 9]));
  expect(subtract(spans([0, 10]), spans([2, 3], [5, 7], [9, 20]))).toEqual(spans([0, 2], [3, 5], [7, 9]));
  expect(subtract(spans([0, 10]), spans([0, 10]))).toEqual([]);
  expect(longest(spans([0, 2], [5, 9], [10, 11]))).toEqual({ from: 5, to: 9 });
  expect(spansOfSamples([0, 10, 20, 40], 10)).toEqual(spans([0, 30], [40, 50]));
});

const every = (from: number, to: number, step: number): number[] =>
  Array.from({ length: Math.floor((to - from) / step) + 1 }, (_, i) => from + i * step);

test('missed evaluations', () => {
  const window = { from: 10_000, to: 20_000 };
  const missed = (times: number[]) => missedEvaluations(times, window, 1000);
  expect(missed(every(5_300, 30_300, 1000))).toEqual([]);
  expect(missed(every(5_300, 18_300, 1000))).toEqual([]);
  expect(missed(every(5_300, 16_300, 1000))).toEqual(spans([17_300, 20_000]));
  expect(missed(every(5_300, 30_300, 1000).filter((time) => time !== 14_300))).toEqual(spans([14_300, 15_300]));
  expect(missed(every(13_300, 30_300, 1000))).toEqual(spans([10_000, 13_300]));
  expect(missed([])).toEqual(spans([10_000, 20_000]));
  expect(missed(every(5_300, 30_300, 1000).filter((time) => time < 6_000 || time > 9_000))).toEqual([]);
});

test('gaps between scrapes', () => {
  const window = { from: 10_000, to: 20_000 };
  expect(gaps(every(5_500, 30_500, 1000), window, 3000)).toEqual([]);
  expect(
    gaps(
      every(5_500, 30_500, 1000).filter((time) => time < 12_000 || time > 14_000),
      window,
      3000,
    ),
  ).toEqual([]);
  expect(
    gaps(
      every(5_500, 30_500, 1000).filter((time) => time < 12_000 || time > 15_000),
      window,
      3000,
    ),
  ).toEqual(spans([11_500, 15_500]));
  expect(gaps(every(5_500, 16_500, 1000), window, 3000)).toEqual(spans([16_500, 20_000]));
  expect(gaps([], window, 3000)).toEqual(spans([10_000, 20_000]));
});

test('a rule file with heartbeats has one at the end of each group, and keeps everything else', () => {
  const text =
    'groups:\n  - name: a\n    query_offset: 1m\n    rules:\n      - alert: X\n        expr: up == 0\n  - name: b\n';
  const extended = withHeartbeats(text, '/run/prometheus/alerts/kv.rules.yml');
  // The run's configuration has one for all.
  expect(extended).not.toContain('query_offset');
  const { alerts, recordings } = parseRules([{ name: '/elsewhere/alerts/kv.rules.yml', text: extended }], 1000);
  const beats = recordings.get('gameday:rule_group_evaluation:timestamp')!;
  expect(beats.map(({ labels }) => labels.rule_group)).toEqual(['alerts/kv.rules.yml;a', 'alerts/kv.rules.yml;b']);
  expect(beats.map(({ group }) => group.key)).toEqual(['alerts/kv.rules.yml;a', 'alerts/kv.rules.yml;b']);
  expect(alerts.get('X')![0]!.group.key).toBe('alerts/kv.rules.yml;a');
  expect(withHeartbeats('groups:\n', 'x')).toBe('groups: []\n');
});
