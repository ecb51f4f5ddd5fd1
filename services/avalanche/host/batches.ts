import { TRANSACTIONS_MAX } from '../core/types.ts';

/** The rate is an average over about this time. */
const RATE_MS = 1000;
/** Under the highest load, batches come this many times less often than `perSecondMax`, unless they are full. */
const SLOWDOWN_MAX = 6;

/**
 * Gathers transactions for a vertex, which costs a signature, and a sync at every process. At a low rate none waits. The pause between two
 * batches grows with the rate, so that a busy process spends its time on transactions.
 */
export class Batches<T> {
  readonly #perSecondMax: number;
  readonly #onBatch: (items: readonly T[]) => void;
  #items: T[] = [];
  #perSecond = 0;
  #addedMs = 0;
  #flushedMs = Number.NEGATIVE_INFINITY;
  #timer: NodeJS.Timeout | undefined;

  /** @param perSecondMax of batches that are not full */
  constructor(perSecondMax: number, onBatch: (items: readonly T[]) => void) {
    this.#perSecondMax = perSecondMax;
    this.#onBatch = onBatch;
  }

  add(item: T): void {
    const nowMs = performance.now();
    this.#perSecond = this.#perSecond * Math.exp((this.#addedMs - nowMs) / RATE_MS) + 1000 / RATE_MS;
    this.#addedMs = nowMs;
    const pauseMs = (1000 / this.#perSecondMax) * Math.min(SLOWDOWN_MAX, this.#perSecond / this.#perSecondMax);
    const leftMs = this.#flushedMs + pauseMs - nowMs;
    if (this.#items.push(item) === TRANSACTIONS_MAX || leftMs <= 0) this.#flush();
    else this.#timer ??= setTimeout(() => this.#flush(), leftMs).unref();
  }

  #flush(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#flushedMs = performance.now();
    this.#onBatch(this.#items.splice(0));
  }
}
