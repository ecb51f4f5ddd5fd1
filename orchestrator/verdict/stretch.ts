/**
 * `stretch` with a factor: judges a short run as if it had lasted hours or days, with unchanged rules. Error budget rules look at up to three
 * days, while a drill lasts a minute. So the stored samples are moved apart: each keeps its value, and its distance
 * from the end of the judged window is multiplied. They move into the past, since Prometheus rejects future samples.
 * Recording rules, `for` and alerts are then evaluated at their usual interval.
 *
 * A rate becomes `factor` times smaller, while a ratio of two rates over the same window stays the same. So only rules
 * that compare ratios or raw counters keep their meaning; a rule on a rate or a latency must not be stretched. A rule
 * that reads a raw series with an instant selector is refused: between two samples that are now minutes apart, it is
 * unknown whether the series still existed.
 */

import { selectorsOf } from '../inputs/rules/expression.ts';
import { type AlertingRule, dependencies, type Rule, type RuleSet } from '../inputs/rules/rule_set.ts';
import { formatDuration } from '../model/duration.ts';
import { GamedayError } from '../model/error.ts';
import type { CriterionResult, Interval, Span } from '../model/verdict.ts';
import type { MatrixSeries, PromApi } from '../programs/prometheus/api.ts';
import { exponentialHistogram } from '../programs/prometheus/histogram.ts';
import { keyOf } from '../programs/prometheus/pieces.ts';
import type { WrittenSample, WrittenSeries } from '../programs/prometheus/remote_write.ts';
import { store } from '../programs/prometheus/write_series.ts';

/** Converts between the run's time and virtual time, both in epoch milliseconds. */
export class Stretch {
  readonly factor: number;
  readonly #anchorMs: number;

  /** @param anchorMs the moment that is the same in both: the end of the judged window */
  constructor(factor: number, anchorMs: number) {
    this.factor = factor;
    this.#anchorMs = anchorMs;
  }

  time(ms: number): number {
    return this.#anchorMs - (this.#anchorMs - ms) * this.factor;
  }

  span<S extends Span>(span: S): S {
    return { ...span, from: this.time(span.from), to: this.time(span.to) };
  }

  /** Converts virtual time back to the run's time, rounded to the millisecond. */
  undone(ms: number): number {
    return Math.round(this.#anchorMs - (this.#anchorMs - ms) / this.factor);
  }

  /**
   * Converts a result back to the run's time, so that a report can draw it. Durations in its reason stay virtual, and
   * the reason says so.
   */
  result(virtual: CriterionResult, window: Span): CriterionResult {
    const undone = (intervals: readonly Interval[]) =>
      intervals.map((interval) => ({ ...interval, from: this.undone(interval.from), to: this.undone(interval.to) }));
    return {
      ...virtual,
      stretch: this.factor,
      reason: `${virtual.reason} (1 s of the run counts as ${formatDuration(1000 * this.factor)})`,
      window,
      pending: undone(virtual.pending),
      firing: undone(virtual.firing),
    };
  }

  /** The series as they would be, had everything taken `factor` times as long. */
  series(series: readonly MatrixSeries[]): WrittenSeries[] {
    return series.map(({ labels, points, histograms }) => {
      const samples: WrittenSample[] = [
        ...points.map(([timeMs, value]) => ({ timeMs: this.time(timeMs), value })),
        ...histograms.map(([timeMs, histogram]) => ({
          timeMs: this.time(timeMs),
          histogram: exponentialHistogram(histogram),
        })),
      ];
      return { labels, samples: samples.sort((a, b) => a.timeMs - b.timeMs) };
    });
  }
}

/** The selectors of the raw series that the rule depends on. Throws EXPRESSION_UNSUPPORTED for an instant selector. */
export function stretchableSelectors(rule: AlertingRule, rules: RuleSet): string[] {
  return [...dependencies(rule, rules), rule].flatMap((part) => rawSelectors(part, rules));
}

function rawSelectors(rule: Rule, rules: RuleSet): string[] {
  const raw = selectorsOf(rule.expression).filter(({ name }) => name === null || !rules.recordings.has(name));
  const instant = raw.find(({ range }) => range === '');
  if (instant !== undefined)
    throw new GamedayError(
      'EXPRESSION_UNSUPPORTED',
      `${rule.place}: ${rule.name} reads \`${instant.text}\` as an instant vector, but a stretch factor supports only range selectors on raw series: use \`stretch: auto\``,
    );
  return raw.map(({ text }) => text);
}

/** Stores a stretched copy of the series that the selectors find, and returns the prefix of its names. */
export async function storeStretched(
  api: PromApi,
  data: Span,
  selectors: readonly string[],
  stretch: Stretch,
): Promise<string> {
  const found = new Map<string, MatrixSeries>();
  for (const selector of new Set(selectors)) {
    // Several selectors may find the same series, and Prometheus would reject a second copy.
    for (const series of await api.samples(selector, data.to, data.to - data.from))
      found.set(keyOf(series.labels), series);
  }
  const prefix = `times${stretch.factor}:`;
  const renamed = [...found.values()].map(({ labels, ...series }) => ({
    ...series,
    labels: { ...labels, __name__: prefix + labels.__name__ },
  }));
  await store(stretch.series(renamed), api);
  return prefix;
}
