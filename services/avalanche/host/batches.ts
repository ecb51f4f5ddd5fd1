import { TRANSACTIONS_MAX } from '../core/types.ts';

/** The rate is an average over about this time. */
const RATE_MS = 1000;
/** Under the highest load, batches come this many times less often than `perSecondMax`, unless they are full. */
const SLOWDOWN_MAX = 6;
const PAUSE_MS_MAX = 250;

interface Clock {
  /** Milliseconds. */
  now(): number;
  after(delayMs: number, action: () => void): void;
}

const REAL_TIME: Clock = {
  now: () => performance.now(),
  after: (delayMs, action) => setTimeout(action, delayMs).unref(),
};

/**
 * Gathers transactions for a vertex, which costs a signature, and a sync at every process. At a low rate none waits. The pause between two
 * batches grows with the rate, so that a busy process spends its time on transactions.
 */
export class Batches<T> {
  readonly #perSecondMax: number;
  readonly #onBatch: (items: readonly T[]) => void;
  readonly #clock: Clock;
  #items: T[] = [];
  #perSecond = 0;
  #addedMs = 0;
  #flushedMs = Number.NEGATIVE_INFINITY;
  /** Between two batches, at the current rate. */
  pauseMs = 0;

  /** @param perSecondMax of batches that are not full */
  constructor(perSecondMax: number, onBatch: (items: readonly T[]) => void, clock = REAL_TIME) {
    this.#clock = clock;
    this.#perSecondMax = perSecondMax;
    this.#onBatch = onBatch;
  }

  add(item: T): void {
    const nowMs = this.#clock.now();
    const before = this.#perSecond * Math.exp((this.#addedMs - nowMs) / RATE_MS);
    this.#perSecond = before + 1000 / RATE_MS;
    this.#addedMs = nowMs;
    const load = before / this.#perSecondMax;
    // Below 1 a pause seldom gathers a second transaction.
    this.pauseMs = Math.min(PAUSE_MS_MAX, (1000 / this.#perSecondMax) * Math.min(SLOWDOWN_MAX, load, load ** 3));
    const leftMs = this.#flushedMs + this.pauseMs - nowMs;
    const items = this.#items;
    if (items.push(item) === TRANSACTIONS_MAX || leftMs <= 0) this.#flush();
    else if (items.length === 1) this.#clock.after(leftMs, () => items === this.#items && this.#flush());
  }

  #flush(): void {
    const items = this.#items;
    this.#items = [];
    this.#flushedMs = this.#clock.now();
    this.#onBatch(items);
  }
}
