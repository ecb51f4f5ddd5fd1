/** Turns a gate's result into metrics, for its rule and its dashboard. */

import type { WrittenSeries } from '../../programs/prometheus/remote_write.ts';
import type { SystemResult } from '../record.ts';
import { cumulativeDrift, type HistoryEntry } from './history.ts';
import { isJudged } from './outcome.ts';
import { compareFigures, mergeRounds } from './statistics.ts';

/** The label `round` is `first`, `repeat` or `all`. */
export function toSeries(
  { system, rounds }: Pick<SystemResult, 'system' | 'rounds'>,
  timeMs: number,
  history: readonly HistoryEntry[] = [],
): WrittenSeries[] {
  if (rounds.length === 0) return [];
  const series: WrittenSeries[] = [];
  for (const [round, trials] of Object.entries({ first: rounds[0], repeat: rounds[1], all: mergeRounds(rounds) }))
    for (const { figure, change, lower, upper } of trials ? compareFigures(trials) : []) {
      if (round !== 'all' && !isJudged(figure)) continue;
      const gauge = (name: string, value: number) =>
        series.push({
          labels: { __name__: name, job: 'gameday', system, figure, round },
          samples: [{ timeMs, value }],
        });
      gauge('gameday_regression_change_ratio', change);
      gauge('gameday_regression_lower_ratio', lower);
      gauge('gameday_regression_upper_ratio', upper);
      const last = cumulativeDrift(history, system, figure).at(-1);
      if (round === 'all' && last !== undefined) gauge('gameday_regression_drift_ratio', last.drift);
    }
  return series;
}
