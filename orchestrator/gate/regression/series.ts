/** Turns a gate's result into metrics, for its rule and its dashboard. */

import type { WrittenSeries } from '../../programs/prometheus/remote_write.ts';
import type { Estimate, SystemResult } from '../record.ts';
import { cumulativeDrift, type HistoryEntry } from './history.ts';
import { measuresOf } from './measures.ts';
import { compareFigures, mergeRounds } from './statistics.ts';

/** The label `round` is `first`, `repeat` or `all`. In the first two, a route has `figure="route"` and the label `name`. */
export function toSeries(
  { system, rounds }: Pick<SystemResult, 'system' | 'rounds'>,
  timeMs: number,
  history: readonly HistoryEntry[] = [],
): WrittenSeries[] {
  const gauge = (name: string, value: number, labels: Readonly<Record<string, string>>): WrittenSeries => ({
    labels: { __name__: name, job: 'gameday', system, ...labels },
    samples: [{ timeMs, value }],
  });
  const bounds = (estimate: Estimate, labels: Readonly<Record<string, string>>) => [
    gauge('gameday_regression_change_ratio', estimate.change, labels),
    gauge('gameday_regression_lower_ratio', estimate.lower, labels),
    gauge('gameday_regression_upper_ratio', estimate.upper, labels),
  ];
  const ofRounds = rounds.flatMap((trials, index) => {
    const round = index === 0 ? 'first' : 'repeat';
    return measuresOf(trials).flatMap(({ key, name, answers, ...estimate }) =>
      bounds(estimate, answers === undefined ? { figure: key, round } : { figure: 'route', name, round }),
    );
  });
  const overall = compareFigures(mergeRounds(rounds)).flatMap(({ figure, ...estimate }) => {
    const labels = { figure, round: 'all' };
    const last = cumulativeDrift(history, system, figure).at(-1);
    return [
      ...bounds(estimate, labels),
      ...(last ? [gauge('gameday_regression_drift_ratio', last.drift, labels)] : []),
    ];
  });
  return [...ofRounds, ...overall];
}
