/**
 * Holds one client of a closed loop to its share of a rate, and lets it rest in the idle times. Clients begin at the same
 * moments, so they contend as much as without a cap. Time that a client has lost is not made up for. Pure: the clock is given.
 */
import { afterIdle, type IdleTimes } from './idle.ts';
import type { Later, Steps } from './steps.ts';

export interface RateCapOptions {
  readonly clients: number;
  /** Tells the clients apart, from 0. */
  readonly place?: number;
  /** Of all clients together; 0 for no limit. */
  readonly ratePerSecond: number;
  readonly idle?: IdleTimes | undefined;
  readonly durationSeconds: number;
  /** Seconds since any fixed moment. */
  readonly now: () => number;
  readonly sleep: (seconds: number) => Later<void>;
}

/** k6 ends the load a moment after the time that it states, and would start a client again and again until then. */
const END_SECONDS = 0.1;
/** If each client waits longer than this for its turn, they begin in several waves. A slow load then has no long gaps. */
const WAVE_SECONDS_MAX = 1;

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
  *untilDue(start: number): Steps<boolean> {
    const { ratePerSecond, idle, durationSeconds, now, sleep } = this.#options;
    const elapsed = now() - start;
    const due = ratePerSecond === 0 ? afterIdle(idle, elapsed) : this.#takeTurn(elapsed);
    if (due >= durationSeconds) yield sleep(Math.max(0, durationSeconds - elapsed) + END_SECONDS);
    else if (due > elapsed) yield sleep(due - elapsed);
    return due < durationSeconds;
  }

  /** Returns the start of the client's next turn, which may have begun already. A turn in an idle time is left out. */
  #takeTurn(elapsed: number): number {
    const { clients, place = 0, ratePerSecond, idle } = this.#options;
    const periodSeconds = clients / ratePerSecond;
    const waves = Math.min(clients, Math.ceil(periodSeconds / WAVE_SECONDS_MAX));
    const offset = ((place % waves) / waves) * periodSeconds;
    for (let period = Math.max(this.#period, Math.floor((elapsed - offset) / periodSeconds)); ; period += 1) {
      const due = offset + period * periodSeconds;
      const begins = Math.max(due, elapsed);
      this.#period = period + 1;
      if (afterIdle(idle, begins) === begins) return due;
    }
  }
}
