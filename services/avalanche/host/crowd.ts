/** The one limit: how long a client's transaction may wait in this process until it is stored, beyond the pause between batches. */
export const WAITING_MS_MAX = 500;
/** A stall or a burst that is over within this time is taken whole. */
const LASTING_MS = 1000;
/** For so long after it has refused, a process refuses again as soon as the limit is passed. */
const WARY_MS = 2000;

/**
 * Tells a lasting overload from a burst. It looks only at waiting within this process, whatever the size of the network: transactions that wait for
 * the votes of others or for a checkpoint keep nobody out.
 */
export class Crowd {
  readonly #now: () => number;
  /** When it was last looked at and within the limit; and when it was last looked at. */
  #calmMs = Number.NEGATIVE_INFINITY;
  #lookedMs = Number.NEGATIVE_INFINITY;
  #refusedMs = Number.NEGATIVE_INFINITY;

  constructor(now = () => performance.now()) {
    this.#now = now;
  }

  /** @param waitedMs how long the oldest work has waited */
  isTooLarge(waitedMs: number): boolean {
    const nowMs = this.#now();
    // Nothing is known of a time in which no client came, or in which the process stood still.
    if (waitedMs <= WAITING_MS_MAX || nowMs > this.#lookedMs + WARY_MS) this.#calmMs = nowMs;
    this.#lookedMs = nowMs;
    if (waitedMs <= WAITING_MS_MAX) return false;
    if (nowMs < this.#calmMs + LASTING_MS && nowMs > this.#refusedMs + WARY_MS) return false;
    this.#refusedMs = nowMs;
    return true;
  }
}
