/** Turns a gate's result into metrics, for its rules and its dashboard. */

import type { WrittenSeries } from '../../programs/prometheus/remote_write.ts';
import { changeLimit, FIGURES, type Limit } from '../figures.ts';
import type { SystemResult } from '../record.ts';
import { cumulativeDrift, type HistoryEntry } from './history.ts';
import { measuresOf } from './measures.ts';
import { compareFigures, mergeRounds } from './statistics.ts';

type Ratios = Readonly<Record<string, number | undefined>>;

/**
 * The label `round` is `first`, `repeat` or `all`. In the first two, a route or a service has the label `name`, and a route's latency
 * has `figure="route"`. Coarse figures have metrics of their own, so that a query with a limit of 10 % does not match them.
 */
export function toSeries(
  { system, rounds }: Pick<SystemResult, 'system' | 'rounds'>,
  timeMs: number,
  history: readonly HistoryEntry[] = [],
): WrittenSeries[] {
  const gauges = (limit: Limit | undefined, ratios: Ratios, labels: Readonly<Record<string, string>>) => {
    const prefix = limit?.kind === 'coarse' ? 'gameday_regression_coarse' : 'gameday_regression';
    return Object.entries(ratios).flatMap(([name, value]): WrittenSeries[] => {
      const all = { __name__: `${prefix}_${name}_ratio`, job: 'gameday', system, ...labels };
      return value === undefined ? [] : [{ labels: all, samples: [{ timeMs, value }] }];
    });
  };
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
