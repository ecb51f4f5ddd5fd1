/** Turns pages of metrics into samples as Prometheus would: with the target's labels, `up`, and a stale marker where a series ends. */

import type { ExponentialHistogram } from '../../orchestrator/programs/prometheus/histogram.ts';
import type { WrittenSample, WrittenSeries } from '../../orchestrator/programs/prometheus/remote_write.ts';
import { labelsOf, samplesOf } from '../../orchestrator/programs/prometheus/text_format.ts';

type Labels = Readonly<Record<string, string>>;
/** Values by series. A series is written as in the text format: `name{label="value"}`. */
export type Page = ReadonlyMap<string, number | ExponentialHistogram>;

/** A sparse target repeats an unchanged value only at this interval. Rules give the same results. */
const REPEAT_MS = 5000;

/** Parses prom-client's text format, without the metrics whose names match `leftOut`. */
export function parsePage(text: string, leftOut?: RegExp): Map<string, number> {
  const page = new Map<string, number>();
  for (const { name, series, value } of samplesOf(text)) if (!leftOut?.test(name)) page.set(series, value);
  return page;
}

export class Target {
  readonly #labels: Labels;
  readonly #samples = new Map<string, WrittenSample[]>();
  readonly #isSparse: boolean;
  #last: Page = new Map();

  /** @param isSparse skips unchanged values, which is safe for a target that has only gauges */
  constructor(labels: Labels, isSparse = false) {
    this.#labels = labels;
    this.#isSparse = isSparse;
  }

  record(timeMs: number, page: Page): void {
    const isWhole = !this.#isSparse || timeMs % REPEAT_MS === 0;
    for (const [series, value] of page)
      if (isWhole || this.#last.get(series) !== value)
        this.#add(series, typeof value === 'number' ? { timeMs, value } : { timeMs, histogram: value });
    for (const [series, value] of this.#last)
      if (!page.has(series)) this.#add(series, { timeMs, stale: typeof value === 'number' ? 'float' : 'histogram' });
    this.#last = page;
  }

  /** The samples since the last call. */
  take(): WrittenSeries[] {
    const taken = [...this.#samples].map(([series, samples]) => ({
      labels: { __name__: series.split('{', 1)[0]!, ...labelsOf(series), ...this.#labels },
      samples,
    }));
    this.#samples.clear();
    return taken;
  }

  #add(series: string, sample: WrittenSample): void {
    if (!this.#samples.get(series)?.push(sample)) this.#samples.set(series, [sample]);
  }
}
