/**
 * Limits how often connections are opened. Opening one costs a driver as much as hundreds of calls, so during an outage the bridge
 * might do nothing else.
 */
import { setTimeout as delay } from 'node:timers/promises';

/** After an attempt, the next one waits for this multiple of the time that the event loop worked during it. */
const WORK_FACTOR = { opened: 2, failed: 4 };
const FAILED_MS_MIN = 100;
const PAUSE_MS_MAX = 500;
const BUDGET_MS_MAX = 3000;
const COST_DECAY = 0.75;

export interface PacingClock {
  now(): number;
  /** Returns the milliseconds for which the event loop has worked so far. */
  workMs(): number;
  wait(ms: number): Promise<unknown>;
}

const systemClock: PacingClock = {
  now: () => performance.now(),
  workMs: () => performance.eventLoopUtilization().active,
  wait: delay,
};

/** Runs `open` for one caller at a time, with pauses. In the pause after a failure, callers get that failure at once. */
export function paced<T>(open: () => Promise<T>, clock = systemClock): () => Promise<T> {
  let queue: Promise<unknown> = Promise.resolve();
  let notBefore = 0;
  let failure: { readonly error: unknown } | undefined;
  const attempt = async () => {
    const pauseMs = notBefore - clock.now();
    if (pauseMs > 0 && failure !== undefined) throw failure.error;
    if (pauseMs > 0) await clock.wait(pauseMs);
    const begunAt = clock.now();
    const workBefore = clock.workMs();
    const pauseBy = (factor: number) => Math.min(factor * (clock.workMs() - workBefore), PAUSE_MS_MAX);
    try {
      const opened = await open();
      failure = undefined;
      notBefore = begunAt + pauseBy(WORK_FACTOR.opened);
      return opened;
    } catch (error) {
      failure = { error };
      notBefore = begunAt + Math.max(pauseBy(WORK_FACTOR.failed), FAILED_MS_MIN);
      throw error;
    }
  };
  return () => {
    const result = queue.then(attempt);
    queue = result.catch(() => undefined);
    return result;
  };
}

/**
 * Limits the time that the bridge spends opening connections that the load could do without, to half of its time for all nodes
 * together. Node accepts one client in each turn of its event loop. If every turn opened a connection, clients would time out
 * before they are accepted, and then connect again.
 */
export class OpeningBudget {
  readonly #clock: Pick<PacingClock, 'now' | 'workMs'>;
  #notBefore = 0;
  #costMs = 0;

  constructor(clock: Pick<PacingClock, 'now' | 'workMs'> = systemClock) {
    this.#clock = clock;
  }

  /** How long a further connection has to wait. */
  get waitMs(): number {
    return Math.max(0, this.#notBefore - this.#clock.now());
  }

  /** What a connection has cost of late, in the time of the event loop. A driver's cheap ones lower it only slowly. */
  get costMs(): number {
    return this.#costMs;
  }

  /** Runs `open`, and counts the work of the process meanwhile. A failure is not counted: it may have hung for seconds. */
  async spend<T>(open: () => Promise<T>): Promise<T> {
    // The expected cost is set aside at once, or the pools of all nodes would find the budget free together.
    this.#notBefore = Math.max(this.#notBefore, this.#clock.now() + 2 * this.#costMs);
    const workBefore = this.#clock.workMs();
    const opened = await open();
    const pauseMs = Math.min(this.#clock.workMs() - workBefore, BUDGET_MS_MAX);
    this.#costMs = Math.max(pauseMs, COST_DECAY * this.#costMs);
    this.#notBefore = Math.max(this.#notBefore, this.#clock.now() + pauseMs);
    return opened;
  }
}
