/** Bounds what a team's dashboards may cost a report. */

import { grouped } from '../../../basics/counted.ts';
import type { PromApi } from '../../programs/prometheus/api.ts';
import type { RangeQueries } from '../panels.ts';

const TOTAL_MS_MAX = 30_000;
const POINTS_MAX = 3_000_000;
const QUERY_LIMITS = { series: 1000, timeoutMs: 5000 };

/** The part of Prometheus' API that tells why a panel is empty. */
export type Lookups = Pick<PromApi, 'query' | 'series' | 'metricNames'>;

export class OverBudget extends Error {}

/** Queries that share a limit of time and of points. Past it, each throws `OverBudget` at once. */
export class Budget implements RangeQueries {
  readonly #api: RangeQueries;
  readonly #signal: AbortSignal | undefined;
  readonly #endsAt = performance.now() + TOTAL_MS_MAX;
  #points = 0;

  constructor(api: RangeQueries, signal?: AbortSignal) {
    this.#api = api;
    this.#signal = signal;
  }

  #check(): void {
    if (this.#signal?.aborted) throw new OverBudget('the run was interrupted');
    const limit =
      (performance.now() > this.#endsAt && `take more than ${TOTAL_MS_MAX / 1000} s`) ||
      (this.#points > POINTS_MAX && `have more than ${grouped(POINTS_MAX)} points`);
    if (limit) throw new OverBudget(`your dashboards ${limit}, which is the limit: list fewer in files.dashboards`);
  }

  queryRange: RangeQueries['queryRange'] = async (expr, grid) => {
    this.#check();
    const matrices = await this.#api.queryRange(expr, grid, QUERY_LIMITS);
    for (const { points } of matrices) this.#points += points.length;
    return matrices;
  };

  /** Returns the lookups with the same limit of time. */
  bounded(api: Lookups): Lookups {
    const checked = async () => this.#check();
    return {
      query: (...words) => checked().then(() => api.query(...words)),
      series: (...words) => checked().then(() => api.series(...words)),
      metricNames: () => checked().then(() => api.metricNames()),
    };
  }
}
