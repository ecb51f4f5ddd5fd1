/** Asks when an expression had a value, or whether it had one at all. Rules share inputs, so each answer is kept. */
import { SCRAPE_MS } from '../model/scrape_times.ts';
import { lengthOf, spansOfSamples } from '../model/spans.ts';
import type { Grid, Span } from '../model/verdict.ts';
import type { MatrixSeries, PromApi } from '../programs/prometheus/api.ts';

type Api = Pick<PromApi, 'queryRange' | 'series' | 'metricNames'>;

/** Later than any sample, in epoch milliseconds. */
const END_OF_TIME = 2 ** 47;

/** Data change at most with each scrape, so steps this short miss no change. */
const PROBE_STEP_MS = SCRAPE_MS / 2;

export class Presence {
  readonly #api: Api;
  readonly #loading: Span;
  /** Samples are not kept: a day has 86,400 for each series. */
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
   * Whether the expression had a value all through one interval in the middle of the load, and so at an evaluation. That
   * costs the same however long the run is, and one answer serves all groups, although each has moments of its own.
   */
  async isUsual(expr: string, { fromMs, toMs, stepMs }: Grid): Promise<boolean> {
    const { from, to } = this.#loading;
    const probeMs = Math.ceil(stepMs / PROBE_STEP_MS) * PROBE_STEP_MS;
    const first = Math.round((from + to - probeMs) / 2);
    const probe = { fromMs: first, toMs: first + probeMs, stepMs: PROBE_STEP_MS };
    if (probe.fromMs < Math.max(fromMs, from) || probe.toMs > Math.min(toMs, to)) return false;
    return (await this.spans(expr, probe)).some((span) => lengthOf(span) === probeMs + PROBE_STEP_MS);
  }

  /** Whether the metric was stored when the first one was asked for. Most shared rules read some that a system lacks. */
  async isKnown(metric: string): Promise<boolean> {
    this.#names ??= this.#api.metricNames().then((names) => new Set(names));
    return (await this.#names).has(metric);
  }

  /** Whether the selector matches any stored series. */
  isStored(selector: string): Promise<boolean> {
    if (!this.#stored.has(selector))
      this.#stored.set(
        selector,
        this.#api.series([selector], 0, END_OF_TIME).then(({ length }) => length > 0),
      );
    return this.#stored.get(selector)!;
  }
}
