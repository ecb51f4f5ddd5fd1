/** Asks when an expression had a value, or whether it had one at all. Rules share inputs, so each answer is kept. */

import { SCRAPE_MS } from '../model/scrape_times.ts';
import { lengthOf, spansOfSamples } from '../model/spans.ts';
import type { Grid, Span } from '../model/verdict.ts';
import type { MatrixSeries, PromApi } from '../programs/prometheus/api.ts';

type Api = Pick<PromApi, 'queryRange' | 'series' | 'metricNames'>;

/** A time later than any sample, in epoch milliseconds. */
const END_OF_TIME = 2 ** 47;

/** Data change at most with each scrape, so steps this short miss no change. */
const PROBE_STEP_MS = SCRAPE_MS / 2;

export class Presence {
  readonly #api: Api;
  readonly #loading: Span;
  /** The cache holds spans and no samples, since a day has 86,400 samples for each series. */
  readonly #spans = new Map<string, Promise<Span[]>>();
  readonly #stored = new Map<string, Promise<boolean>>();
  #names: Promise<ReadonlySet<string>> | undefined;

  constructor(api: Api, loading: Span) {
    this.#api = api;
    this.#loading = loading;
  }

  /** The time ranges in which the expression had a value. */
  spans(expr: string, grid: Grid): Promise<Span[]> {
    const key = `${grid.fromMs} ${grid.toMs} ${grid.stepMs} ${expr}`;
    const reduced = ([series]: MatrixSeries[]) =>
      spansOfSamples(series?.points.map(([time]) => time) ?? [], grid.stepMs);
    if (!this.#spans.has(key)) this.#spans.set(key, this.#api.queryRange(`count(${expr})`, grid).then(reduced));
    return this.#spans.get(key)!;
  }

  /**
   * A cheap test that the expression had a value at some evaluation: it checks one whole interval in the middle of the
   * load. The cost does not grow with the run, and the answer holds for all groups, whatever their evaluation times.
   */
  async holdsMidLoad(expr: string, { fromMs, toMs, stepMs }: Grid): Promise<boolean> {
    const { from, to } = this.#loading;
    const probeMs = Math.ceil(stepMs / PROBE_STEP_MS) * PROBE_STEP_MS;
    const first = Math.round((from + to - probeMs) / 2);
    const probe = { fromMs: first, toMs: first + probeMs, stepMs: PROBE_STEP_MS };
    if (probe.fromMs < Math.max(fromMs, from) || probe.toMs > Math.min(toMs, to)) return false;
    return (await this.spans(expr, probe)).some((span) => lengthOf(span) === probeMs + PROBE_STEP_MS);
  }

  /**
   * Whether a metric of this name is stored. The names are queried once, since most shared rules read some metric that
   * a system lacks.
   */
  async isKnown(metric: string): Promise<boolean> {
    this.#names ??= this.#api.metricNames().then((names) => new Set(names));
    return (await this.#names).has(metric);
  }

  /** Whether the selector matches any stored series. */
  isStored(selector: string): Promise<boolean> {
    if (!this.#stored.has(selector))
      this.#stored.set(
        selector,
        this.#api.series([selector], 0, END_OF_TIME, 1).then(({ length }) => length > 0),
      );
    return this.#stored.get(selector)!;
  }
}
