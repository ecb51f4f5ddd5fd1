/**
 * Copies the raw series that rules read from a user's Prometheus into a local store, where they are judged like those of a run. It uses
 * only the query API, which compatible servers have too.
 */

import { type LabelMatcher, parseSelector, type Selector } from '../../inputs/rules/expression.ts';
import { OF_THE_RUN } from '../../inputs/rules/lacks.ts';
import { formatDuration } from '../../model/duration.ts';
import { GamedayError } from '../../model/error.ts';
import { anyOf } from '../../model/jobs.ts';
import { cadenceMs, SCRAPES } from '../../model/observed.ts';
import type { Span } from '../../model/verdict.ts';
import { type MatrixSeries, type NativeHistogram, type PromApi, timesOf } from '../../programs/prometheus/api.ts';
import { type ExponentialHistogram, exponentialHistogram } from '../../programs/prometheus/histogram.ts';
import { keyOf } from '../../programs/prometheus/pieces.ts';
import type { WrittenSample, WrittenSeries } from '../../programs/prometheus/remote_write.ts';
import { Probe, whyNoSeries, withoutMatcher } from '../../run/index.ts';
import { type ForeignSelector, foreignSelector } from './selectors.ts';

/** The most samples to copy. Each takes about 100 bytes of memory. */
const SAMPLES_MAX = 2_000_000;
/** The samples in one answer. A sample of a native histogram may take several kilobytes. */
const SAMPLES_PER_REQUEST = 50_000;

export interface CopyOptions {
  readonly source: PromApi;
  readonly selectors: readonly Selector[];
  readonly matchers: readonly LabelMatcher[];
  /** The name of the system. It is the job of the nodes unless a rule or `--match` names another. */
  readonly system: string;
  /** The time range to copy, both ends included. */
  readonly data: Span;
  readonly samplesMax?: number;
  readonly onProgress?: (line: string) => void;
}

export interface Copy {
  readonly series: readonly WrittenSeries[];
  /** The names of the metrics that had any series. */
  readonly found: ReadonlySet<string>;
  readonly samples: number;
  /** The shortest time between two samples of one series; null when nothing was found. */
  readonly intervalMs: number | null;
  /** Sentences on the mapping of labels, such as `job="kv-prod" is job="kv" here`, and on the job used where a rule names none. */
  readonly renamed: readonly string[];
}

/** Throws GamedayError: SAMPLES_TOO_MANY, RESULT_UNSUPPORTED, and whatever the source answers. */
export async function copySeries(options: CopyOptions): Promise<Copy> {
  const copier = new Copier(options);
  for (const selector of options.selectors) await copier.add(selector);
  await copier.addScrapes();
  await copier.addMeant();
  return copier.finish();
}

interface Copied {
  /** The labels in the source. */
  readonly foreign: Readonly<Record<string, string>>;
  /** The labels in the copy. */
  readonly labels: Readonly<Record<string, string>>;
  readonly points: (readonly [number, number])[];
  readonly histograms: MatrixSeries['histograms'][number][];
}

class Copier {
  readonly #options: CopyOptions;
  /** The copied series, by their labels in the copy. */
  readonly #series = new Map<string, Copied>();
  /** The selectors queried so far, each with the keys of the series that it found. */
  readonly #asked = new Map<string, { readonly selector: ForeignSelector; readonly keys: Set<string> }>();
  #samples = 0;

  constructor(options: CopyOptions) {
    this.#options = options;
  }

  async add(selector: Selector): Promise<void> {
    await this.#copy(foreignSelector(selector, this.#options.matchers, this.#options.system), selector.text);
  }

  /** Copies `up` of the targets of the copied series. A silent alert is evidence only while its targets were scraped. */
  async addScrapes(): Promise<void> {
    const targets = new Map<string, Copied>();
    for (const series of this.#series.values()) {
      const { job, instance } = series.foreign;
      if (job !== undefined && instance !== undefined) targets.set(JSON.stringify([job, instance]), series);
    }
    const jobs = [...new Set([...targets.values()].map(({ foreign }) => foreign.job!))];
    if (jobs.length === 0) return;
    const wanted = `job=~${JSON.stringify(anyOf(jobs))}`;
    const text = `{__name__="up", ${[wanted, ...this.#options.matchers.map((matcher) => matcher.text)].join(', ')}}`;
    const present = (foreign: Readonly<Record<string, string>>) =>
      targets.get(JSON.stringify([foreign.job, foreign.instance]));
    await this.#copy({ text, labels: {}, ofSystem: false }, text, (foreign) => {
      const target = present(foreign);
      if (target === undefined) return null;
      const { job, instance } = target.labels;
      return { ...foreign, __name__: SCRAPES, ...(job && { job }), ...(instance && { instance }) };
    });
  }

  /** Copies what a mistaken selector was meant to match, so that the judge can tell it from one that has no series yet. */
  async addMeant(): Promise<void> {
    const { source, data, selectors, matchers, system } = this.#options;
    const foreign = (text: string) => foreignSelector(parseSelector(text), matchers, system);
    const probe = new Probe({ api: source, span: data, rewrite: (text) => foreign(text).text });
    for (const { text, name } of selectors) {
      if (OF_THE_RUN.test(name!) || this.#asked.get(JSON.stringify(foreign(text)))!.keys.size > 0) continue;
      try {
        const why = await whyNoSeries(probe, parseSelector(text));
        if (why?.kind !== 'mistake') continue;
        const meant = why.matcher === undefined ? why.mended : withoutMatcher(text, why.matcher);
        if (meant !== undefined) await this.#copy(foreign(meant), meant);
      } catch {
        // A compatible server may lack the API for series. The rules can be judged without these.
      }
    }
  }

  async finish(): Promise<Copy> {
    const all = [...this.#series.values()];
    const cadences = all.flatMap((series) => cadenceMs(timesOf(series)) ?? []);
    const intervalMs = cadences.length === 0 ? null : Math.min(...cadences);
    const stale = intervalMs === null ? new Map<string, number[]>() : await this.#staleMarkers(intervalMs);
    return {
      series: [...this.#series].map(([key, series]) => written(series, stale.get(key) ?? [])),
      found: new Set(all.map(({ labels }) => labels.__name__ ?? '')),
      samples: this.#samples,
      intervalMs,
      renamed: this.#renamed(),
    };
  }

  async #copy(
    selector: ForeignSelector,
    shown: string,
    labelsHere = (foreign: Readonly<Record<string, string>>): Record<string, string> | null => ({
      ...foreign,
      ...selector.labels,
    }),
  ): Promise<void> {
    const { source, data } = this.#options;
    const id = JSON.stringify(selector);
    if (this.#asked.has(id)) return;
    const keys = new Set<string>();
    this.#asked.set(id, { selector, keys });
    const samples = await this.#count(selector, shown);
    const pieces = Math.max(1, Math.ceil(samples / SAMPLES_PER_REQUEST));
    const known = new Set(this.#series.keys());
    const pieceMs = Math.ceil((data.to - data.from + 1) / pieces);
    for (let from = data.from - 1; samples > 0 && from < data.to; from += pieceMs) {
      const to = Math.min(from + pieceMs, data.to);
      for (const part of await source.samples(selector.text, to, to - from)) {
        const labels = labelsHere(part.labels);
        if (labels === null) continue;
        const key = keyOf(labels);
        keys.add(key);
        // A known series was already copied in full by another selector.
        if (!known.has(key)) this.#append(key, labels, part);
        else this.#checkSame(key, part.labels);
      }
    }
  }

  /** Counts the selector's samples. Throws SAMPLES_TOO_MANY if this process or the source could not hold them in memory. */
  async #count(selector: ForeignSelector, shown: string): Promise<number> {
    const { source, data, samplesMax = SAMPLES_MAX } = this.#options;
    const rangeMs = data.to - data.from + 1;
    this.#options.onProgress?.(`copying ${shown}`);
    const narrow =
      'narrow it with --match, such as --match \'cluster="prod"\', or judge a shorter time with --since or --from and --to';
    try {
      const [counted] = await source.query(`sum(count_over_time(${selector.text}[${rangeMs}ms]))`, data.to);
      const samples = counted?.value ?? 0;
      if (this.#samples + samples > samplesMax)
        throw new GamedayError(
          'SAMPLES_TOO_MANY',
          `\`${shown}\` has ${samples} samples in ${formatDuration(rangeMs)}, which brings the total to ${this.#samples + samples}, above the limit of ${samplesMax}; ${narrow}`,
        );
      return samples;
    } catch (cause) {
      if (
        cause instanceof GamedayError &&
        cause.code === 'QUERY_FAILED' &&
        /too many|limit|exceed/i.test(cause.message)
      )
        throw new GamedayError(
          'SAMPLES_TOO_MANY',
          `Prometheus refuses to read \`${shown}\` over ${formatDuration(rangeMs)} (${cause.message}): ${narrow}`,
          { cause },
        );
      throw cause;
    }
  }

  #append(key: string, labels: Record<string, string>, part: MatrixSeries): void {
    const before = this.#series.get(key);
    const series = before ?? { foreign: part.labels, labels, points: [], histograms: [] };
    if (before === undefined) this.#series.set(key, series);
    else this.#checkSame(key, part.labels);
    for (const point of part.points) series.points.push(point);
    for (const histogram of part.histograms) series.histograms.push(histogram);
    this.#samples += part.points.length + part.histograms.length;
  }

  #checkSame(key: string, foreign: Readonly<Record<string, string>>): void {
    const other = this.#series.get(key);
    if (other === undefined || keyOf(other.foreign) === keyOf(foreign)) return;
    throw new GamedayError(
      'RESULT_UNSUPPORTED',
      `${shownLabels(other.foreign)} and ${shownLabels(foreign)} would be one series here, because --match replaces a label that the rules use: choose one of them with --match`,
    );
  }

  /**
   * Reconstructs stale markers, which the query API hides. Without them the last value of a series would count for five more minutes. A
   * marker goes at the first evaluation time in a gap at which the source no longer returns the series.
   */
  async #staleMarkers(intervalMs: number): Promise<Map<string, number[]>> {
    const { source, data } = this.#options;
    const grid = { fromMs: Math.ceil(data.from / intervalMs) * intervalMs, toMs: data.to, stepMs: intervalMs };
    const markers = new Map<string, number[]>();
    for (const { selector, keys } of this.#asked.values()) {
      const gaps = [...keys].flatMap((key) =>
        gapsOf(this.#series.get(key)!, data.to, 1.5 * intervalMs).map((gap) => ({ key, gap })),
      );
      if (gaps.length === 0) continue;
      const seen = new Map(
        (await source.queryRange(selector.text, grid)).map((series) => [
          keyOf(series.labels),
          new Set(timesOf(series)),
        ]),
      );
      for (const { key, gap } of gaps) {
        const present = seen.get(keyOf(this.#series.get(key)!.foreign));
        const first = Math.max(grid.fromMs, Math.floor(gap.from / intervalMs + 1) * intervalMs);
        for (let moment = first; moment < gap.to; moment += intervalMs) {
          if (present?.has(moment)) continue;
          markers.set(key, [...new Set([...(markers.get(key) ?? []), moment])]);
          break;
        }
      }
    }
    return markers;
  }

  #renamed(): string[] {
    const sentences = [...this.#asked.values()].flatMap(({ selector }) =>
      Object.entries(selector.labels).map(([label, value]) => {
        const there = this.#options.matchers
          .filter((matcher) => matcher.label === label)
          .map((matcher) => matcher.text);
        return `${there.join(', ')} is ${label}=${JSON.stringify(value)} here`;
      }),
    );
    const { system } = this.#options;
    const restricted = [...this.#asked.values()].some(({ selector }) => selector.ofSystem);
    const own = `rules without a job selector use job="${system}"; choose another job with --match 'job="…"'`;
    return [...new Set(sentences), ...(restricted ? [own] : [])];
  }
}

function written({ labels, points, histograms }: Copied, stale: readonly number[]): WrittenSeries {
  const kind = histograms.length > 0 ? ('histogram' as const) : ('float' as const);
  const samples: WrittenSample[] = [
    ...points.map(([timeMs, value]) => ({ timeMs, value })),
    ...histograms.map(([timeMs, histogram]) => ({ timeMs, histogram: copiedHistogram(histogram, labels) })),
    ...stale.map((timeMs) => ({ timeMs, stale: kind })),
  ];
  return { labels, samples: samples.sort((a, b) => a.timeMs - b.timeMs) };
}

function copiedHistogram(histogram: NativeHistogram, labels: Copied['labels']): ExponentialHistogram {
  try {
    return exponentialHistogram(histogram);
  } catch (cause) {
    throw new GamedayError(
      'RESULT_UNSUPPORTED',
      `${shownLabels(labels)} is a native histogram with custom buckets, which cannot be copied: use the classic histogram`,
      { cause },
    );
  }
}

/** The gaps longer than `apartMs` between two samples, or after the last sample. */
function gapsOf({ points, histograms }: Copied, endMs: number, apartMs: number): Span[] {
  const times = [...timesOf({ points, histograms }), endMs + 1];
  return times.slice(1).flatMap((to, i) => (to - times[i]! > apartMs ? [{ from: times[i]!, to }] : []));
}

function shownLabels({ __name__ = '', ...labels }: Readonly<Record<string, string>>): string {
  return `${__name__}{${Object.entries(labels)
    .map(([label, value]) => `${label}=${JSON.stringify(value)}`)
    .join(', ')}}`;
}
