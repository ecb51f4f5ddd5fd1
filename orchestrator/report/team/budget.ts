/** Bounds what a team's dashboards may cost a report. */

import { grouped } from '../../../basics/counted.ts';
import { within } from '../../../basics/within.ts';
import { formatDuration } from '../../model/duration.ts';
import type { PromApi } from '../../programs/prometheus/api.ts';
import type { QueryWindow } from '../interpolate.ts';
import type { RangeQueries } from '../panels.ts';

/** These two limits grow by their value with each whole hour of the run. */
const TOTAL_MS_MAX = 30_000;
const QUERY_MS_MAX = 5000;
const HOUR_MS = 3_600_000;
const POINTS_MAX = 3_000_000;
/** The labels of a short series cost more than its points. */
const POINTS_OF_SERIES_MIN = 100;
const SERIES_MAX = 1000;

/** The part of Prometheus' API that tells why a panel is empty. */
export type Lookups = Pick<PromApi, 'query' | 'series' | 'metricNames'>;

export class OverBudget extends Error {}

/** Queries that share a limit of time and of points. Past it, each throws `OverBudget` at once. */
export class Budget implements RangeQueries {
  readonly #api: RangeQueries;
  readonly #signal: AbortSignal | undefined;
  readonly #factor: number;
  readonly #startedAt = performance.now();
  #points = 0;

  constructor(api: RangeQueries, { from, to }: QueryWindow, signal?: AbortSignal) {
    this.#api = api;
    this.#factor = 1 + Math.floor((to - from) / HOUR_MS);
    this.#signal = signal;
  }

  #check(): void {
    if (this.#signal?.aborted) throw new OverBudget('the run was interrupted');
    const totalMs = this.#factor * TOTAL_MS_MAX;
    const limit =
      (performance.now() - this.#startedAt > totalMs && `take more than ${formatDuration(totalMs)}`) ||
      (this.#points > POINTS_MAX && `have more than ${grouped(POINTS_MAX)} points`);
    if (limit) throw new OverBudget(`your dashboards ${limit}, which is the limit: list fewer in files.dashboards`);
  }

  queryRange: RangeQueries['queryRange'] = async (expr, grid) => {
    this.#check();
    const limits = { series: SERIES_MAX, timeoutMs: this.#factor * QUERY_MS_MAX };
    const matrices = await this.#api.queryRange(expr, grid, limits);
    for (const { points } of matrices) this.#points += Math.max(points.length, POINTS_OF_SERIES_MIN);
    return matrices;
  };

  /** Returns the lookups with the same limit of time. */
  bounded(api: Lookups): Lookups {
    const checked = async <T>(ask: () => Promise<T>) => {
      this.#check();
      return within(this.#factor * QUERY_MS_MAX, 'a query', ask);
    };
    return {
      query: (...words) => checked(() => api.query(...words)),
      series: (...words) => checked(() => api.series(...words)),
      metricNames: () => checked(() => api.metricNames()),
    };
  }
}
