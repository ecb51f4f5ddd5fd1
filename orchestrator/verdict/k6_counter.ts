/** Computes counts from k6's cumulative series, which restart at 0 with each k6 process. */
import type { RunRecord } from '../model/record.ts';
import { intersect } from '../model/spans.ts';
import type { Span } from '../model/verdict.ts';
import type { PromApi, VectorElement } from '../programs/prometheus/api.ts';
import { keyOf } from '../programs/prometheus/pieces.ts';

/** The least time that the load must continue after a recovery: a little more than one push interval. */
const LATE_MS_MIN = 1200;

/** PromQL for the last value of each cumulative series in a range such as `[5000ms]`. */
export type Cumulative = (range: string) => string;

export interface Counted {
  readonly labels: Readonly<Record<string, string>>;
  all: number;
  /** The part of the count outside faults and pauses. */
  calm: number;
  /** The part of the count after the last recovery. */
  late: number;
}

/** The lifetime of a k6 process. If processes overlap, `label` is the value of `segment` on its series. */
interface Segment extends Span {
  readonly label?: string | undefined;
}

export class K6Counter {
  readonly #api: Pick<PromApi, 'query'>;
  readonly #segments: readonly Segment[];
  readonly #disturbed: readonly Span[];
  /** The end of the last recovery, if the load went on for long enough to show that it was served again. */
  readonly #recoveredAt: number;

  constructor(
    api: Pick<PromApi, 'query'>,
    record: Pick<RunRecord, 'startedAt' | 'load' | 'faults'>,
    disturbed: readonly Span[],
  ) {
    const { to = record.startedAt, segmentEnds = [to], segmentStarts } = record.load!;
    this.#api = api;
    this.#segments = segmentEnds
      .map((end, number) => ({
        from: segmentStarts?.[number] ?? segmentEnds[number - 1] ?? record.startedAt,
        to: end,
        label: segmentStarts && String(number),
      }))
      .filter((segment) => segment.from < segment.to);
    this.#disturbed = disturbed;
    const recoveredAt = Math.max(0, ...record.faults.map((fault) => fault.recoveredAt ?? to));
    this.#recoveredAt = disturbed.length > 0 && recoveredAt > 0 && to - recoveredAt >= LATE_MS_MIN ? recoveredAt : to;
  }

  async total(counts: Cumulative): Promise<Pick<Counted, 'all' | 'calm'>> {
    return (await this.count(counts, []))[0] ?? { all: 0, calm: 0 };
  }

  /** Returns one count for each set of values of the labels `by`. */
  async count(counts: Cumulative, by: readonly string[]): Promise<Counted[]> {
    const found = new Map<string, Counted>();
    const add = (values: Iterable<VectorElement>, factors: Partial<Omit<Counted, 'labels'>>) => {
      for (const { labels: all, value } of values) {
        const labels = Object.fromEntries(Object.entries(all).filter(([name]) => by.includes(name)));
        const key = keyOf(labels);
        const counted = found.get(key) ?? { labels, all: 0, calm: 0, late: 0 };
        for (const field of ['all', 'calm', 'late'] as const) counted[field] += (factors[field] ?? 0) * value;
        found.set(key, counted);
      }
    };
    for (const segment of this.#segments) {
      const hasLate = this.#recoveredAt < segment.to;
      const kept = segment.label === undefined ? by : [...by, 'segment'];
      const sums = await this.#last((range) => `sum by (${kept.join(', ')}) (${counts(range)})`, segment);
      add(sums, { all: 1, calm: 1, late: hasLate ? 1 : 0 });
      // The count outside faults is the total minus the increase during each fault.
      const edges = intersect([segment], this.#disturbed).flatMap(({ from, to }) => [
        { at: from, calm: 1 },
        { at: to, calm: -1 },
      ]);
      const moments = [...edges, ...(hasLate ? [{ at: this.#recoveredAt, late: -1 }] : [])];
      for await (const [factors, values] of this.#valuesAt(counts, segment, moments)) add(values, factors);
    }
    return [...found.values()];
  }

  /** Returns the total of each span. The spans may overlap. */
  async totalsIn(counts: Cumulative, spans: readonly Span[]): Promise<number[]> {
    const totals = spans.map(() => 0);
    for (const segment of this.#segments) {
      const edges = spans.flatMap((span, place) =>
        intersect([segment], [span]).flatMap(({ from, to }) => [
          { at: from, place, sign: -1 },
          { at: to, place, sign: 1 },
        ]),
      );
      for await (const [{ place, sign }, values] of this.#valuesAt(counts, segment, edges))
        for (const { value } of values) totals[place]! += sign * value;
    }
    return totals;
  }

  /**
   * The value of each series at each moment, in time order. k6 pushes a series only when it changes, so a value is carried
   * on from the moment before, and each sample is read once however many moments there are.
   */
  async *#valuesAt<Moment extends { readonly at: number }>(
    counts: Cumulative,
    segment: Segment,
    moments: readonly Moment[],
  ): AsyncGenerator<[Moment, Iterable<VectorElement>]> {
    const latest = new Map<string, VectorElement>();
    let from = segment.from;
    for (const moment of moments.toSorted((one, other) => one.at - other.at)) {
      if (moment.at > from) {
        for (const element of await this.#last(counts, { ...segment, from, to: moment.at }))
          latest.set(keyOf(element.labels), element);
        from = moment.at;
      }
      yield [moment, latest.values()];
    }
  }

  async #last(counts: Cumulative, { from, to, label }: Segment): Promise<VectorElement[]> {
    const elements = await this.#api.query(counts(`[${Math.ceil(to - from)}ms]`), to);
    const isOwn = ({ labels }: VectorElement) => label === undefined || (labels.segment ?? '0') === label;
    return elements.filter((element) => isOwn(element) && !Number.isNaN(element.value));
  }
}
