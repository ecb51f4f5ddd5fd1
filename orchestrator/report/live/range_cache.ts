/** Remembers the results of range queries, so that a chart of hours asks Prometheus only for its newest points. */
import type { Grid, Span } from '../../model/verdict.ts';
import { type MatrixSeries, type QueryLimits, readsWholeRange } from '../../programs/prometheus/api.ts';
import { joined } from '../../programs/prometheus/pieces.ts';
import type { QueryWindow } from '../interpolate.ts';
import type { RangeQueries } from '../panels.ts';
import { LATE_MS } from './traffic.ts';

interface Known {
  readonly fromMs: number;
  /** The first time of the grid whose value may still change. */
  readonly openMs: number;
  readonly series: readonly MatrixSeries[];
  readonly usedAt: number;
}

/** A result that nobody has asked for in this time is forgotten. */
const KEPT_MS = 120_000;
const POINTS_MAX = 600;

/**
 * Returns the grid for a span. Its points are multiples of the step, which doubles as the span grows. So successive
 * requests share their points, and the cache can answer them.
 */
export function liveWindow({ from, to }: Span, now: number, scrapeIntervalMs: number): QueryWindow {
  const doublings = Math.max(0, Math.ceil(Math.log2((to - from) / scrapeIntervalMs / POINTS_MAX)));
  const stepMs = scrapeIntervalMs * 2 ** doublings;
  const first = Math.floor(from / stepMs) * stepMs;
  const last = Math.min(Math.ceil(to / stepMs), Math.floor((now - LATE_MS) / stepMs)) * stepMs;
  const end = Math.max(first, Math.min(to, now - LATE_MS));
  return { from: first, to: Math.max(first, last), end, stepMs, scrapeIntervalMs };
}

export class RangeCache implements RangeQueries {
  readonly #api: RangeQueries;
  readonly #settledMs: number;
  readonly #now: () => number;
  readonly #known = new Map<string, Known>();

  /** @param settledMs the age from which no more samples arrive for a point */
  constructor(api: RangeQueries, settledMs: number, now: () => number = Date.now) {
    this.#api = api;
    this.#settledMs = settledMs;
    this.#now = now;
  }

  async queryRange(expr: string, grid: Grid, limits?: QueryLimits): Promise<MatrixSeries[]> {
    const { fromMs, toMs, stepMs } = grid;
    if (fromMs % stepMs !== 0 || readsWholeRange(expr)) return this.#api.queryRange(expr, grid, limits);
    const now = this.#now();
    for (const [key, { usedAt }] of this.#known) if (now - usedAt > KEPT_MS) this.#known.delete(key);
    const key = `${stepMs} ${expr}`;
    const known = this.#known.get(key);
    const askedFrom = known === undefined || fromMs < known.fromMs ? fromMs : Math.max(fromMs, known.openMs);
    const newer = askedFrom > toMs ? [] : await this.#api.queryRange(expr, { ...grid, fromMs: askedFrom }, limits);
    const series = joined([cut(known?.series ?? [], fromMs, Math.min(toMs, askedFrom - 1)), newer]);
    const settledTo = Math.min(toMs, now - this.#settledMs);
    this.#known.set(key, { fromMs, series, usedAt: now, openMs: (Math.floor(settledTo / stepMs) + 1) * stepMs });
    return series;
  }
}

/**
 * Returns the points from `fromMs` to `toMs`, both included. Native histograms are left out, since no chart draws them.
 */
function cut(series: readonly MatrixSeries[], fromMs: number, toMs: number): MatrixSeries[] {
  return series
    .map(({ labels, points }) => ({
      labels,
      points: points.filter(([at]) => fromMs <= at && at <= toMs),
      histograms: [],
    }))
    .filter(({ points }) => points.length > 0);
}
