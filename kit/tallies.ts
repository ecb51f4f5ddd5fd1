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

const SAMPLES_MAX = 256;

/** One series of a histogram. */
export class Samples {
  readonly #record: (value: number) => void;
  readonly #values = new Float64Array(SAMPLES_MAX);
  #count = 0;

  constructor(record: (value: number) => void) {
    this.#record = record;
  }

  observe(value: number): void {
    this.#values[this.#count++] = value;
    if (this.#count === SAMPLES_MAX) this.flush();
  }

  flush(): void {
    const values = this.#values.subarray(0, this.#count);
    this.#count = 0;
    for (const value of values) this.#record(value);
  }
}

/** Calls `create` once for each key. The keys must be few. */
export function byKey<Key, Value>(create: (key: Key) => Value): (key: Key) => Value {
  const values = new Map<Key, Value>();
  return (key) => values.get(key) ?? values.set(key, create(key)).get(key)!;
}
