/** Lists the series that a system exports itself, over several runs. Those of errors may be in only one of them. */

import { isClusterMetric } from '../inputs/kubernetes/monitors/cluster_series.ts';
import { anyOf as patternOf } from '../model/jobs.ts';
import type { RunRecord } from '../model/record.ts';
import type { PromApi } from '../programs/prometheus/api.ts';
import { keyOf } from '../programs/prometheus/pieces.ts';

export type Labels = Readonly<Record<string, string>>;

/** The series of one metric in one job. */
export interface Metric {
  readonly name: string;
  readonly job: string;
  readonly series: readonly Labels[];
  readonly type: 'counter' | 'gauge' | 'native histogram';
}

/** Recorded series are left out, since they may be missing where the rule is used. */
const OF_THE_SYSTEM = '{job!="", job!="gameday", __name__!~"(k6|gameday|scrape)_.*|ALERTS.*|.*:.*"}';
const TIMED = '{job!="", job!="gameday", __name__=~"[^:]*_(milli)?seconds"}';

export class Inventory {
  readonly #series = new Map<string, Labels>();
  readonly #natives = new Set<string>();
  readonly #isCounter = new Map<string, boolean>();

  async add(api: Pick<PromApi, 'series' | 'samples'>, { load, isCounter = {} }: RunRecord): Promise<void> {
    const { from, to = from } = load!;
    for (const labels of await api.series([OF_THE_SYSTEM], from, to))
      if (!isClusterMetric(labels.__name__!)) this.#series.set(keyOf(labels), labels);
    for (const { labels, histograms } of await api.samples(TIMED, to, Math.min(to - from, 60_000)))
      if (histograms.length > 0) this.#natives.add(labels.__name__!);
    for (const [name, counts] of Object.entries(isCounter)) this.#isCounter.set(name, counts);
  }

  /** In the order of their jobs and names. */
  get metrics(): Metric[] {
    const sorted = [...this.#series].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, labels]) => labels);
    const grouped = Map.groupBy(sorted, ({ job, __name__ }) => `${job}\n${__name__}`);
    return [...grouped.keys()].sort().map((key) => {
      const series = grouped.get(key)!;
      const { job = '', __name__: name = '' } = series[0]!;
      const counts = this.#isCounter.get(name) ?? /_(total|count|sum|bucket)$/.test(name);
      return { name, job, series, type: this.#natives.has(name) ? 'native histogram' : counts ? 'counter' : 'gauge' };
    });
  }
}

/** Returns the different values of a label, sorted. */
export function valuesOf({ series }: Pick<Metric, 'series'>, label: string): string[] {
  return [...new Set(series.flatMap((labels) => labels[label] ?? []))].sort();
}

export function labelsOf({ series }: Metric): string[] {
  return [...new Set(series.flatMap(Object.keys))].filter((label) => label !== '__name__').sort();
}

const isPlain = (name: string) => /^[a-z_][\w:]*$/i.test(name);

export function matcher(label: string, operator: string, value: string): string {
  return `${isPlain(label) ? label : JSON.stringify(label)}${operator}${JSON.stringify(value)}`;
}

/** Returns a matcher of these values, or with `!` of all others. */
export function anyOf(label: string, sign: '=' | '!', values: readonly string[]): string {
  if (values.length === 1) return matcher(label, sign === '=' ? '=' : '!=', values[0]!);
  return matcher(label, `${sign}~`, patternOf(values));
}

export function selectorOf(name: string, matchers: readonly string[]): string {
  return isPlain(name) ? `${name}{${matchers.join(', ')}}` : `{${[JSON.stringify(name), ...matchers].join(', ')}}`;
}
