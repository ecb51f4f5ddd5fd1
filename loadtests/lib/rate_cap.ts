/**
 * Holds one client of a closed loop to its share of a rate. All clients begin at the same moments, so they contend as
 * much as without a cap. Time that a client has lost is not made up for. Pure: the clock is given.
 */

export interface RateCapOptions {
  readonly clients: number;
  /** Of all clients together. */
  readonly ratePerSecond: number;
  readonly durationSeconds: number;
  /** Seconds since any fixed moment. */
  readonly now: () => number;
  readonly sleep: (seconds: number) => void;
}

/** k6 ends the load a moment after the time that it states, and would start a client again and again until then. */
const END_SECONDS = 0.1;

export class RateCap {
  readonly #options: RateCapOptions;
  /** The number of the first period in which this client may begin an operation. */
  #period = 0;

  constructor(options: RateCapOptions) {
    this.#options = options;
  }

  /**
   * Returns true when the next operation may begin, or false when the load is over before that.
   * @param start when the load began, on the clock of `now`
   */
  wait(start: number): boolean {
    const { clients, ratePerSecond, durationSeconds, now, sleep } = this.#options;
    const periodSeconds = clients / ratePerSecond;
    const elapsed = now() - start;
    const period = Math.max(this.#period, Math.floor(elapsed / periodSeconds));
    const due = period * periodSeconds;
    this.#period = period + 1;
    if (due >= durationSeconds) sleep(Math.max(0, durationSeconds - elapsed) + END_SECONDS);
    else if (due > elapsed) sleep(due - elapsed);
    return due < durationSeconds;
  }
}
