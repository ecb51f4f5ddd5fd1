/** Did the run's own Prometheus see what the judge sees? Compares its `ALERTS` with the values of the rule, evaluation by evaluation. */

import type { Grid, Interval, Span } from '../model/verdict.ts';
import { type AlertTimes, alertLabels, alertValues, lifeOf, type Series } from './alert_state.ts';

export interface Disagreement {
  /** Who saw the alert firing while the other did not. */
  readonly by: 'judge' | 'prometheus';
  /** The first evaluation at which they differ, epoch milliseconds. */
  readonly at: number;
}

export interface Comparison {
  /** The values that the judge computed. */
  readonly judged: readonly Series[];
  /** Stretches in which the stored `ALERTS` fire. */
  readonly recorded: readonly Interval[];
  readonly rule: AlertTimes;
  /** Of the judge. */
  readonly grid: Grid;
  /** When the run's Prometheus evaluated the rule, which skips evaluations when it gets no processor. Empty when that is not known: then at every moment. */
  readonly evaluated: ReadonlySet<number>;
  /** Where to compare. */
  readonly window: Span;
  /** By how many evaluations what the run's Prometheus saw may differ from what the judge sees at the same moment. */
  readonly slack: number;
}

/**
 * Prometheus evaluates a rule with the samples that are stored by then; the judge has all of them. So at each moment the run's Prometheus saw what the judge
 * sees there or up to `slack` evaluations away. From that follow two lives of each alert: one in which it is active whenever it possibly was, and one in which
 * it is active only when it certainly was. `ALERTS` must lie between them.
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

/** Both activities bound the true one, and an alert that is active more often never fires less. */
function firing(comparison: Comparison, when: 'certain' | 'possible'): Interval[] {
  const { judged, rule, grid, slack } = comparison;
  return alertValues(judged, rule).flatMap(({ labels, values }) => {
    const active = new Map<number, number>();
    for (let now = grid.fromMs; now <= grid.toMs; now += grid.stepMs) {
      const around = Array.from({ length: 2 * slack + 1 }, (_, i) => values.has(now + (i - slack) * grid.stepMs));
      // A skipped evaluation would have changed the alert or not.
      const isActive = isSkipped(comparison, now)
        ? when === 'possible'
        : around[when === 'possible' ? 'some' : 'every'](Boolean);
      if (isActive) active.set(now, 1);
    }
    return lifeOf({ labels, values: active }, rule, grid).firing;
  });
}

/** Which alerts fire at each evaluation. `ALERTS` has labels that the rule makes, and the judge has not. */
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
