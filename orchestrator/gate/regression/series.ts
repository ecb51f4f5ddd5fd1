/** Turns a gate's result into metrics, for its rules and its dashboard. */

import type { WrittenSeries } from '../../programs/prometheus/remote_write.ts';
import { changeLimit, FIGURES, type Limit } from '../figures.ts';
import type { SystemResult } from '../record.ts';
import { cumulativeDrift, type HistoryEntry } from './history.ts';
import { measuresOf } from './measures.ts';
import { compareFigures, mergeRounds } from './statistics.ts';

type Ratio = 'change' | 'lower' | 'upper' | 'limit' | 'drift';

const METRICS: Readonly<Record<'fine' | 'coarse', Partial<Record<Ratio, string>>>> = {
  fine: {
    change: 'gameday_regression_change_ratio',
    lower: 'gameday_regression_lower_ratio',
    upper: 'gameday_regression_upper_ratio',
    drift: 'gameday_regression_drift_ratio',
  },
  coarse: {
    change: 'gameday_regression_coarse_change_ratio',
    lower: 'gameday_regression_coarse_lower_ratio',
    limit: 'gameday_regression_coarse_limit_ratio',
  },
};

/**
 * The label `round` is `first`, `repeat` or `all`. In the first two, a route or a service has the label `name`, and a route's latency
 * has `figure="route"`. Coarse figures have metrics of their own, so that a query with a limit of 10 % does not match them.
 */
export function toSeries(
  { system, rounds }: Pick<SystemResult, 'system' | 'rounds'>,
  timeMs: number,
  history: readonly HistoryEntry[] = [],
): WrittenSeries[] {
  const gauge = (name: string, value: number, labels: Readonly<Record<string, string>>): WrittenSeries => ({
    labels: { __name__: name, job: 'gameday', system, ...labels },
    samples: [{ timeMs, value }],
  });
  const gauges = (
    limit: Limit | undefined,
    ratios: Partial<Record<Ratio, number>>,
    labels: Readonly<Record<string, string>>,
  ) =>
    Object.entries(METRICS[limit?.kind === 'coarse' ? 'coarse' : 'fine']).flatMap(([ratio, name]) => {
      const value = ratios[ratio as Ratio];
      return value === undefined ? [] : gauge(name, value, labels);
    });
  const ofRounds = rounds.flatMap((trials, index) =>
    measuresOf(trials).flatMap(({ figure = 'route', part, limit, base, change, lower, upper }) => {
      const labels = { figure, ...(part !== undefined && { name: part }), round: index === 0 ? 'first' : 'repeat' };
      const ratios = { change, lower, upper, limit: limit.kind === 'coarse' ? changeLimit(limit, base) : undefined };
      return gauges(limit, ratios, labels);
    }),
  );
  const overall = compareFigures(mergeRounds(rounds)).flatMap(({ figure, change, lower, upper }) => {
    const drift = cumulativeDrift(history, system, figure).at(-1)?.drift;
    return gauges(FIGURES[figure].limit, { change, lower, upper, drift }, { figure, round: 'all' });
  });
  return [...ofRounds, ...overall];
}
