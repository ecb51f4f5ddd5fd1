/**
 * Computes recording rules again over the whole run, and stores the results beside the raw series under the prefix
 * `judged:`. The series that the run recorded are never read, so a run can be judged by rules that it did not have.
 */

import { type Expression, forRangeQuery } from '../inputs/rules/expression.ts';
import type { RecordingRule, Rule, RuleSet } from '../inputs/rules/rule_set.ts';
import { GamedayError } from '../model/error.ts';
import type { Grid } from '../model/verdict.ts';
import type { MatrixSeries, PromApi } from '../programs/prometheus/api.ts';
import { exponentialHistogram } from '../programs/prometheus/histogram.ts';
import { keyOf, piecesOf } from '../programs/prometheus/pieces.ts';
import type { WrittenSample, WrittenSeries } from '../programs/prometheus/remote_write.ts';
import { store } from '../programs/prometheus/write_series.ts';

const PREFIX = 'judged:';

function prefixOf({ variant }: RuleSet): string {
  return variant?.recorded ?? PREFIX;
}

/** The rule's expression with every recorded name replaced by the judge's. */
export function judgedExpression(expression: Expression, rules: RuleSet): string {
  const rename = (name: string) => judgedName(name, rules);
  return forRangeQuery(expression, { rename, subqueryStepMs: rules.evaluationIntervalMs });
}

/** The judge's name for a recorded metric, and for any metric of a variant; null if the name stays. */
export function judgedName(name: string, rules: RuleSet): string | null {
  if (rules.recordings.has(name)) return prefixOf(rules) + name;
  const { variant } = rules;
  return variant === undefined || name.startsWith(variant.raw) ? null : variant.raw + name;
}

/** Evaluates and stores one recording rule at the times of the grid. The rules that it reads must be stored first. */
export async function materialise(rule: RecordingRule, rules: RuleSet, grid: Grid, api: PromApi): Promise<void> {
  const expr = judgedExpression(rule.expression, rules);
  const sources = new Map<string, string>();
  for (const piece of piecesOf(grid)) {
    // The evaluation before the piece tells which results end at its first one.
    const asked = { ...piece, fromMs: Math.max(grid.fromMs, piece.fromMs - grid.stepMs) };
    const results = await api.queryRange(expr, asked);
    refuseOverLimit(rule, results);
    const series = recorded(rule, results, asked, prefixOf(rules), sources);
    const isNew = ({ timeMs }: WrittenSample) => timeMs >= piece.fromMs;
    await store(
      series.map(({ labels, samples }) => ({ labels, samples: samples.filter(isNew) })),
      api,
    );
  }
}

/** Throws if a rule has more results than its group's `limit`. Prometheus drops them all, so the alert is silent. */
export function refuseOverLimit({ group: { limit } }: Rule, results: readonly MatrixSeries[]): void {
  if (limit === 0 || results.length <= limit) return;
  const counts = new Map<number, number>();
  for (const [time] of results.flatMap(({ points, histograms }) => [...points, ...histograms])) {
    const count = (counts.get(time) ?? 0) + 1;
    counts.set(time, count);
    if (count > limit)
      throw new GamedayError(
        'RESULT_UNSUPPORTED',
        `it has more than ${limit} results at once, which is the \`limit\` of its group, so Prometheus drops all of them: raise it, or aggregate`,
      );
  }
}

/**
 * Turns a rule's results into series. Throws if two results would become the same series, as Prometheus does.
 * @param sources is given the result that each series comes from, and has those of earlier calls
 */
export function recorded(
  rule: RecordingRule,
  results: readonly MatrixSeries[],
  grid: Grid,
  prefix = PREFIX,
  sources = new Map<string, string>(),
): WrittenSeries[] {
  return results.map((result) => {
    const labels = withLabels(result.labels, { ...rule.labels, __name__: prefix + rule.name });
    const key = keyOf(labels);
    const source = keyOf(result.labels);
    if ((sources.get(key) ?? source) !== source) {
      throw new GamedayError(
        'RESULT_UNSUPPORTED',
        `${rule.place}: two results of ${rule.name} would be the same series ${key}: keep the label that distinguishes them`,
      );
    }
    sources.set(key, source);
    return { labels, samples: withStaleMarkers(result, grid) };
  });
}

/** A label that a rule sets to the empty string is removed. */
function withLabels(
  labels: Readonly<Record<string, string>>,
  set: Readonly<Record<string, string>>,
): Record<string, string> {
  return Object.fromEntries(Object.entries({ ...labels, ...set }).filter(([, value]) => value !== ''));
}

/**
 * Adds a stale marker at the evaluation after a result ends, as Prometheus' rule manager does. Without it the last
 * value would stay visible for the five minutes of the look-back.
 */
function withStaleMarkers(result: MatrixSeries, grid: Grid): WrittenSample[] {
  const present: WrittenSample[] = [
    ...result.points.map(([timeMs, value]) => ({ timeMs, value })),
    ...result.histograms.map(([timeMs, histogram]) => ({ timeMs, histogram: exponentialHistogram(histogram) })),
  ];
  present.sort((a, b) => a.timeMs - b.timeMs);
  return present.flatMap((sample, i) => {
    const following = sample.timeMs + grid.stepMs;
    const ends = present[i + 1]?.timeMs !== following && following <= grid.toMs;
    const stale = 'histogram' in sample ? ('histogram' as const) : ('float' as const);
    return ends ? [sample, { timeMs: following, stale }] : [sample];
  });
}
