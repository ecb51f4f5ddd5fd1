/** The one limit: how long a client's transaction may wait in this process until it is stored, beyond the pause between batches. */
export const WAITING_MS_MAX = 500;
/** A stall or a burst that is over within this time is taken whole. */
const LASTING_MS = 1000;
/** An overload goes on while clients are refused at least so often. */
const GOING_ON_MS = 2000;
/** Then the queue is kept short, at a share of the limit. Now and then it may grow again, in case the process is only slow. */
const SHORT = { share: 0.2, forMs: 10_000 };

/**
 * Tells a lasting overload from a burst. It looks only at waiting within this process, whatever the size of the network: transactions that wait for
 * the votes of others or for a checkpoint keep nobody out.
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

  /** @param waitedMs how long the oldest work has waited */
  isTooLarge(waitedMs: number): boolean {
    const nowMs = this.#now();
    // Nothing is known of a time in which no client came, or in which the process stood still.
    if (waitedMs <= WAITING_MS_MAX || nowMs > this.#lookedMs + GOING_ON_MS) this.#calmMs = nowMs;
    this.#lookedMs = nowMs;
    const isGoingOn = nowMs <= this.#refusedMs + GOING_ON_MS;
    const isOver = waitedMs > WAITING_MS_MAX && (isGoingOn || nowMs >= this.#calmMs + LASTING_MS);
    if (isOver) this.#overMs = nowMs;
    const isShort = isGoingOn && nowMs < this.#overMs + SHORT.forMs;
    const isRefused = isOver || (isShort && waitedMs > SHORT.share * WAITING_MS_MAX);
    if (isRefused) this.#refusedMs = nowMs;
    return isRefused;
  }
}
