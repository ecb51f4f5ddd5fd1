/**
 * Recording for paths that every request takes. prom-client hashes and validates the labels at each call, which takes about a microsecond
 * among other work. These gather plain numbers, and hand them over before a scrape.
 */

/** One series of a counter. */
export class Tally {
  readonly #record: (amount: number) => void;
  #amount = 0;

  constructor(record: (amount: number) => void) {
    this.#record = record;
  }

  add(amount = 1): void {
    this.#amount += amount;
  }

  flush(): void {
    this.#record(this.#amount);
    this.#amount = 0;
  }
}

/** An observation that stands for its bucket. */
export interface Example {
  readonly traceId: string;
  readonly value: number;
  /** Milliseconds since 1970. */
  readonly timeMs: number;
}

/** Observations by bucket. The last bucket has those beyond all bounds. */
export interface Buckets {
  readonly counts: Float64Array;
  readonly examples: (Example | null)[];
  sum: number;
}

/** One series of a histogram. */
export class Samples {
  readonly #record: (buckets: Buckets) => void;
  readonly #bounds: Float64Array;
  readonly #buckets: Buckets;

  /** @param bounds upper bounds, ascending */
  constructor(bounds: readonly number[], record: (buckets: Buckets) => void) {
    const length = bounds.length + 1;
    this.#record = record;
    this.#bounds = Float64Array.from(bounds);
    this.#buckets = { counts: new Float64Array(length), examples: Array.from({ length }, () => null), sum: 0 };
  }

  /** @param traceId becomes the exemplar of the value's bucket */
  observe(value: number, traceId?: string): void {
    const bounds = this.#bounds;
    const buckets = this.#buckets;
    let bucket = 0;
    while (bucket < bounds.length && value > bounds[bucket]!) bucket++;
    buckets.counts[bucket]!++;
    buckets.sum += value;
    if (traceId !== undefined) buckets.examples[bucket] = { traceId, value, timeMs: Date.now() };
  }

  flush(): void {
    const buckets = this.#buckets;
    this.#record(buckets);
    buckets.counts.fill(0);
    buckets.examples.fill(null);
    buckets.sum = 0;
  }
}

/** Calls `create` once for each key. The keys must be few. */
export function byKey<Key, Value>(create: (key: Key) => Value): (key: Key) => Value {
  const values = new Map<Key, Value>();
  return (key) => values.get(key) ?? values.set(key, create(key)).get(key)!;
}
