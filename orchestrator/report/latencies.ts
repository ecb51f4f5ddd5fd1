/** Computes percentiles of any number of latencies, in bounded memory. */

/** Percentiles in seconds. A figure that the source lacks is NaN. */
export interface Latency {
  readonly p50: number;
  readonly p95: number;
  readonly p99: number;
  readonly max: number;
}

/** Latencies are counted in microseconds, by their first five digits. Reports show three. */
const BUCKETS = 100_000;

export class Latencies {
  /** The counts by power of ten: bucket `b` of `#counts[p]` is a latency of b × 10^p microseconds. */
  readonly #counts: (Uint32Array | undefined)[] = [];
  #total = 0;

  add(ms: number): void {
    let scaled = Math.max(0, ms * 1000);
    let power = 0;
    for (; Math.round(scaled) >= BUCKETS; power += 1) scaled /= 10;
    this.#counts[power] ??= new Uint32Array(BUCKETS);
    this.#counts[power]![Math.round(scaled)]! += 1;
    this.#total += 1;
  }

  /**
   * Returns the percentiles, or null if nothing was added. A percentile between two latencies is interpolated, as in
   * k6's summary.
   */
  summary(): Latency | null {
    if (this.#total === 0) return null;
    const seconds = (share: number) => {
      const rank = share * (this.#total - 1);
      const below = this.#microsecondsAt(Math.floor(rank));
      return (below + (this.#microsecondsAt(Math.ceil(rank)) - below) * (rank % 1)) / 1e6;
    };
    return { p50: seconds(0.5), p95: seconds(0.95), p99: seconds(0.99), max: seconds(1) };
  }

  /** @param rank 0 for the shortest latency */
  #microsecondsAt(rank: number): number {
    let seen = 0;
    for (const [power, counts = []] of this.#counts.entries()) {
      for (let bucket = 0; bucket < counts.length; bucket += 1) {
        seen += counts[bucket]!;
        if (seen > rank) return bucket * 10 ** power;
      }
    }
    return Number.NaN;
  }
}
