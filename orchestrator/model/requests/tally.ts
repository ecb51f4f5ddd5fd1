/** Counts requests, with a histogram of their durations. */

/** As in k6's histograms, eight buckets double the duration, so each is 9 % wide. Bucket 0 ends at one second. */
const PER_DOUBLING = 8;
/** This bucket ends at about a microsecond, and has all shorter durations too. */
const LOWEST = -160;

const placeOf = (seconds: number) => Math.max(LOWEST, PER_DOUBLING * Math.log2(Math.max(0, seconds)));
const secondsAt = (place: number) => (place <= LOWEST ? 0 : 2 ** (place / PER_DOUBLING));

export class RequestTally {
  count: number;
  failed: number;
  seconds: number;
  /** The number of durations in each bucket. k6 times operations apart from counting them, so they need not add up to `count`. */
  readonly buckets = new Map<number, number>();

  constructor(count = 0, failed = 0, seconds = 0) {
    this.count = count;
    this.failed = failed;
    this.seconds = seconds;
  }

  /** Adds durations to the histogram. The upper edge of a bucket belongs to it, also after rounding. */
  addDuration(seconds: number, times = 1): this {
    this.#addTo(Math.ceil(placeOf(seconds) - 1e-9), times);
    return this;
  }

  add(other: RequestTally, share = 1): void {
    this.count += other.count * share;
    this.failed += other.failed * share;
    this.seconds += other.seconds * share;
    for (const [bucket, count] of other.buckets) this.#addTo(bucket, count * share);
  }

  /** The number of durations. */
  get timed(): number {
    let sum = 0;
    for (const count of this.buckets.values()) sum += count;
    return sum;
  }

  /** Returns the middle of each bucket in seconds, with the number of its durations. */
  durations(): (readonly [seconds: number, times: number])[] {
    return [...this.buckets].map(([bucket, times]) => [secondsAt(bucket - 0.5), times]);
  }

  /** Returns seconds, interpolated as `histogram_quantile` does. Null without durations. */
  quantile(quantile: number): number | null {
    const buckets = [...this.buckets].sort(([one], [other]) => one - other);
    let rank = quantile * this.timed;
    for (const [bucket, count] of buckets) {
      if (rank <= count + 1e-9) return secondsAt(bucket - 1 + Math.min(1, rank / count));
      rank -= count;
    }
    return null;
  }

  /** Returns `avg`, `min`, `max` or a percentile such as `p95`, in seconds. */
  statistic(name: string): number | null {
    if (name === 'avg') return this.count === 0 ? null : this.seconds / this.count;
    return this.quantile({ min: 0, max: 1 }[name] ?? Number(name.slice(1)) / 100);
  }

  /** The number of longer durations, interpolated as `histogram_fraction` does. */
  slowerThan(seconds: number): number {
    const share = (bucket: number) => Math.min(1, Math.max(0, bucket - placeOf(seconds)));
    return [...this.buckets].reduce((sum, [bucket, count]) => sum + count * share(bucket), 0);
  }

  #addTo(bucket: number, added: number): void {
    const count = (this.buckets.get(bucket) ?? 0) + added;
    if (count > 0) this.buckets.set(bucket, count);
    else this.buckets.delete(bucket);
  }
}
