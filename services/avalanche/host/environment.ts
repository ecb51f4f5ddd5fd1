import { LIMITS } from '../core/limits.ts';
import type { Limits } from '../core/types.ts';
import { HOST_LIMITS, type HostLimits } from './limits.ts';

export interface Clock {
  /** Milliseconds. They never step back. */
  now(): number;
  /** Calls the action at the end of this turn of the event loop. */
  soon(action: () => void): void;
  after(delayMs: number, action: () => void): void;
  /** @returns a function that ends the calls */
  every(intervalMs: number, action: () => void): () => void;
}

/** The time and the limits with which all parts of a host run. The simulator has its own. */
export interface Environment {
  readonly clock: Clock;
  readonly limits: HostLimits & Limits;
}

export const PRODUCTION: Environment = {
  limits: { ...LIMITS, ...HOST_LIMITS },
  clock: {
    now: () => performance.now(),
    soon: (action) => setImmediate(action),
    after: (delayMs, action) => setTimeout(action, delayMs).unref(),
    every(intervalMs, action) {
      const timer = setInterval(action, intervalMs);
      return () => clearInterval(timer);
    },
  },
};
