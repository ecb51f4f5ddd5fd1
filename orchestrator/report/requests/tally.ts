/** Counts requests, with a histogram of their durations. */
import type { NativeHistogram } from '../../programs/prometheus/api.ts';

/** The upper edge of one of k6's buckets is this many times its lower edge. */
const BUCKET_FACTOR = 2 ** (1 / 8);

export class RequestTally {
  count = 0;
  failed = 0;
  seconds = 0;
  /** The counts by the upper edge of their bucket, in seconds. */
  readonly #buckets = new Map<number, number>();

  /** Returns what a cumulative histogram has counted since an earlier sample. */
  static between(before: NativeHistogram | undefined, now: NativeHistogram, isFailed: boolean): RequestTally {
    const tally = new RequestTally();
    tally.count = Number(now.count) - Number(before?.count ?? 0);
    tally.failed = isFailed ? tally.count : 0;
    tally.seconds = Number(now.sum) - Number(before?.sum ?? 0);
    const earlier = new Map(before?.buckets?.map(([, , upper, count]) => [upper, Number(count)]));
    for (const [, lower, upper, count] of now.buckets ?? []) {
      const added = Number(count) - (earlier.get(upper) ?? 0);
      if (added > 0) tally.#buckets.set(Number(lower) <= 0 ? 0 : Number(upper), added);
    }
    return tally;
  }

  add(other: RequestTally, share = 1): void {
    this.count += other.count * share;
    this.failed += other.failed * share;
    this.seconds += other.seconds * share;
    for (const [upper, count] of other.#buckets)
      this.#buckets.set(upper, (this.#buckets.get(upper) ?? 0) + count * share);
  }

  /** Returns seconds, interpolated as `histogram_quantile` does. Null without requests. */
  quantile(quantile: number): number | null {
    const buckets = [...this.#buckets].sort(([one], [other]) => one - other);
    let rank = quantile * this.count;
    for (const [upper, count] of buckets) {
      if (rank <= count) return upper * BUCKET_FACTOR ** (rank / count - 1);
      rank -= count;
    }
    return buckets.at(-1)?.[0] ?? null;
  }

  /** Returns `avg`, `min`, `max` or a percentile such as `p95`, in seconds. */
  statistic(name: string): number | null {
    if (name === 'avg') return this.count === 0 ? null : this.seconds / this.count;
    return this.quantile({ min: 0, max: 1 }[name] ?? Number(name.slice(1)) / 100);
  }

  /** The number of requests in the buckets that reach above this duration. */
  slowerThan(seconds: number): number {
    return [...this.#buckets].reduce((sum, [upper, count]) => (upper > seconds ? sum + count : sum), 0);
  }
}
