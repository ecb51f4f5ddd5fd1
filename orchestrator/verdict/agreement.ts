/** Compares the `ALERTS` series of the run's Prometheus with the judge's own values, evaluation by evaluation. */

import type { Grid, Interval, Span } from '../model/verdict.ts';
import { type AlertTimes, alertLabels, alertValues, lifeOf, type Series } from './alert_state.ts';

export interface Disagreement {
  /** The side that saw the alert firing while the other did not. */
  readonly by: 'judge' | 'prometheus';
  /** The first evaluation at which they differ, epoch milliseconds. */
  readonly at: number;
}

export interface Comparison {
  /** The values that the judge computed. */
  readonly judged: readonly Series[];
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
 * the judge sees at the same time, or up to `slack` evaluations away. This gives two bounds for each alert: when it was
 * possibly active, and when it was certainly active. `ALERTS` must lie between them.
 */
export function disagreement(comparison: Comparison): Disagreement | null {
  const { recorded, grid, window } = comparison;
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
  return alertValues(judged, rule).flatMap(({ labels, values }) => {
    const active = new Map<number, number>();
    for (let now = grid.fromMs; now <= grid.toMs; now += grid.stepMs) {
      const around = Array.from({ length: 2 * slack + 1 }, (_, i) => values.has(now + (i - slack) * grid.stepMs));
      // A skipped evaluation could have gone either way.
      const skipped = isSkipped(comparison, now);
      const isActive = when === 'possible' ? skipped || around.some(Boolean) : !skipped && around.every(Boolean);
      if (isActive) active.set(now, 1);
    }
    return lifeOf({ labels, values: active }, rule, grid).firing;
  });
}

/** The alerts that fire at each evaluation. Labels that the rule sets are dropped, since only `ALERTS` has them. */
function byMoment(intervals: readonly Interval[], { rule, grid }: Comparison): Map<number, Set<string>> {
  const alerts = new Map<number, Set<string>>();
  for (const { from, to, labels } of intervals) {
    const key = JSON.stringify(Object.entries(alertLabels(labels, Object.keys(rule.labels))).sort());
    for (let at = from; at < to; at += grid.stepMs) alerts.set(at, (alerts.get(at) ?? new Set()).add(key));
  }
  return alerts;
}

function isSubset(some: ReadonlySet<string> = new Set(), all: ReadonlySet<string> = new Set()): boolean {
  return [...some].every((key) => all.has(key));
}
