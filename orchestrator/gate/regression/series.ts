/** The metrics of a gate, for its rule and its dashboard. */
import type { SystemResult } from '../../model/gate.ts';
import { resultsOf, together } from '../../model/statistics.ts';
import type { WrittenSeries } from '../../programs/prometheus/remote_write.ts';
import { driftOf, type HistoryEntry } from './history.ts';
import { isJudged } from './outcome.ts';

/** The label `round` is `first`, `repeat` or `all`. */
export function seriesOf(
  { system, rounds }: Pick<SystemResult, 'system' | 'rounds'>,
  timeMs: number,
  history: readonly HistoryEntry[] = [],
): WrittenSeries[] {
  if (rounds.length === 0) return [];
  const series: WrittenSeries[] = [];
  for (const [round, trials] of Object.entries({ first: rounds[0], repeat: rounds[1], all: together(rounds) }))
    for (const { figure, change, lower, upper } of trials ? resultsOf(trials) : []) {
      if (round !== 'all' && !isJudged(figure)) continue;
      const gauge = (name: string, value: number) =>
        series.push({
          labels: { __name__: name, job: 'gameday', system, figure, round },
          samples: [{ timeMs, value }],
        });
      gauge('gameday_regression_change_ratio', change);
      gauge('gameday_regression_lower_ratio', lower);
      gauge('gameday_regression_upper_ratio', upper);
      const last = driftOf(history, system, figure).at(-1);
      if (round === 'all' && last !== undefined) gauge('gameday_regression_drift_ratio', last.drift);
    }
  return series;
}
