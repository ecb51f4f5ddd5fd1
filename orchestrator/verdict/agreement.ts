/** Compares the `ALERTS` series of the run's Prometheus with the judge's own values, evaluation by evaluation. */

import { intersect, spansOfSamples, subtract, union } from '../model/spans.ts';
import type { Grid, Interval, Span } from '../model/verdict.ts';
import { keyOf } from '../programs/prometheus/pieces.ts';
import { type AlertTimes, type AlertValues, alertLabels, simulateAlert } from './alert_state.ts';

export interface Disagreement {
  /** The side that saw the alert firing while the other did not. */
  readonly by: 'judge' | 'prometheus';
  /** The first evaluation at which they differ, epoch milliseconds. */
  readonly at: number;
}

export interface Comparison {
  /** The values that the judge computed. */
  readonly judged: readonly AlertValues[];
  /** The intervals in which the stored `ALERTS` series is firing. */
  readonly recorded: readonly Interval[];
  readonly rule: AlertTimes;
  /** The judge's evaluation times. */
  readonly grid: Grid;
  /**
   * The times at which the run's Prometheus evaluated the rule; it skips evaluations when it gets no CPU. Empty if they
   * are unknown, and then every time of the grid counts.
   */
  readonly evaluated: ReadonlySet<number>;
  /** The time range to compare. */
  readonly window: Span;
  /** The number of evaluations by which the run's Prometheus may be ahead of or behind the judge. */
  readonly slack: number;
}

/**
 * Finds the first evaluation at which the judge and the run's Prometheus disagree.
 *
 * Prometheus evaluates a rule with the samples stored so far, while the judge has all of them. So Prometheus saw what
 * the stored metrics show at the same time, or up to `slack` evaluations away. This gives two bounds for each alert: when it was
 * possibly active, and when it was certainly active. `ALERTS` must lie between them.
 */
export function disagreement(comparison: Comparison): Disagreement | null {
  const { judged, recorded, grid, window } = comparison;
  if (judged.length === 0 && recorded.length === 0) return null;
  const certain = byMoment(firing(comparison, 'certain'), comparison);
  const possible = byMoment(firing(comparison, 'possible'), comparison);
  const stored = byMoment(recorded, comparison);
  for (let at = grid.fromMs; at <= grid.toMs; at += grid.stepMs) {
    if (at < window.from || at >= window.to || isSkipped(comparison, at)) continue;
    if (!isSubset(certain.get(at), stored.get(at))) return { by: 'judge', at };
    if (!isSubset(stored.get(at), possible.get(at))) return { by: 'prometheus', at };
  }
  return null;
}

function isSkipped({ evaluated }: Comparison, at: number): boolean {
  return evaluated.size > 0 && !evaluated.has(at);
}

/** The firing intervals of the lower or upper bound. They are bounds because more activity never means less firing. */
function firing(comparison: Comparison, when: 'certain' | 'possible'): Interval[] {
  const { judged, rule, grid, slack } = comparison;
  const { fromMs, toMs, stepMs } = grid;
  const whole = { from: fromMs, to: toMs + 1 };
  const skipped = spansOfSamples(
    timesIn([whole], stepMs).filter((at) => isSkipped(comparison, at)),
    stepMs,
  );
  return judged.flatMap(({ labels, values }) => {
    const seen = spansOfSamples([...values.keys()], stepMs);
    const widened = (ms: number) => seen.map(({ from, to }) => ({ from: from - ms, to: to + ms }));
    // A skipped evaluation could have gone either way.
    const spans =
      when === 'possible'
        ? union([...widened(slack * stepMs), ...skipped])
        : subtract(widened(-slack * stepMs), skipped);
    const active = new Map(timesIn(intersect(spans, [whole]), stepMs).map((at) => [at, 1]));
    return simulateAlert({ labels, values: active }, rule, grid).firing;
  });
}

/** Returns the evaluation times within the spans. Each span must begin at an evaluation. */
function timesIn(spans: readonly Span[], stepMs: number): number[] {
  const times: number[] = [];
  for (const { from, to } of spans) for (let at = from; at < to; at += stepMs) times.push(at);
  return times;
}

/** The alerts that fire at each evaluation. Labels that the rule sets are dropped, since only `ALERTS` has them. */
function byMoment(intervals: readonly Interval[], { rule, grid }: Comparison): Map<number, Set<string>> {
  const alerts = new Map<number, Set<string>>();
  for (const { from, to, labels } of intervals) {
    const key = keyOf(alertLabels(labels, Object.keys(rule.labels)));
    for (let at = from; at < to; at += grid.stepMs) alerts.set(at, (alerts.get(at) ?? new Set()).add(key));
  }
  return alerts;
}

function isSubset(some: ReadonlySet<string> = new Set(), all: ReadonlySet<string> = new Set()): boolean {
  return [...some].every((key) => all.has(key));
}
