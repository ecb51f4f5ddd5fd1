/** The one limit: how long a client's transaction may wait until it is stored, here or at a third of the stake, beyond the pause between batches. */
export const WAITING_MS_MAX = 500;
/** A stall or a burst is taken whole if it is over within this time, and no more than so many transactions wait. */
const BURST = { ms: 1000, transactions: 150 };
/** An overload goes on while clients are refused at least so often. */
const GOING_ON_MS = 2000;
/** Then the queue is kept short. */
export const SHORT_WAITING_MS_MAX = WAITING_MS_MAX / 5;
/** After this time it may grow again, in case the process is only slow. */
const SHORT_FOR_MS = 10_000;

/**
 * Tells a lasting overload from a burst. It looks only at waiting for work, whatever the size of the network: transactions that wait for
 * distant or silent voters, or for a checkpoint, keep nobody out.
 */
export class Crowd {
  readonly #now: () => number;
  /** When it was last looked at and within the limit; and when it was last looked at. */
  #calmMs = Number.NEGATIVE_INFINITY;
  #lookedMs = Number.NEGATIVE_INFINITY;
  /** When it last refused because of the limit itself; and when it last refused. */
  #overMs = Number.NEGATIVE_INFINITY;
  #refusedMs = Number.NEGATIVE_INFINITY;

  constructor(now = () => performance.now()) {
    this.#now = now;
  }

  /** A client was refused because of a queue that `isTooLarge` does not see. What follows is no burst. */
  overloaded(): void {
    this.#overMs = this.#now();
    this.#refusedMs = this.#overMs;
  }

  /** @param waitedMs how long the oldest work has waited @param waiting transactions of this process's clients that are not stored yet */
  isTooLarge(waitedMs: number, waiting = 0): boolean {
    const nowMs = this.#now();
    // Nothing is known of a time in which no client came, or in which the process stood still.
    if (waitedMs <= WAITING_MS_MAX || nowMs > this.#lookedMs + GOING_ON_MS) this.#calmMs = nowMs;
    this.#lookedMs = nowMs;
    const isGoingOn = nowMs <= this.#refusedMs + GOING_ON_MS;
    const isBurst = !isGoingOn && nowMs < this.#calmMs + BURST.ms && waiting <= BURST.transactions;
    const isOver = waitedMs > WAITING_MS_MAX && !isBurst;
    if (isOver) this.#overMs = nowMs;
    const isShort = isGoingOn && nowMs < this.#overMs + SHORT_FOR_MS;
    const isRefused = isOver || (isShort && waitedMs > SHORT_WAITING_MS_MAX);
    if (isRefused) this.#refusedMs = nowMs;
    return isRefused;
  }
}
