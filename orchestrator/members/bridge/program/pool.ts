/**
 * A pool of connections to one node. Each carries one call at a time, so a blocked call holds up no other. A connection whose call
 * hangs is closed. One whose call was rejected is kept for a while, since the node may only have refused that call.
 */
import type { Connection } from '../../../../api/system.ts';
import { fairTimer } from './fair_timer.ts';
import { reasonOf } from './mistakes.ts';
import type { Session } from './session.ts';

/**
 * A call may keep its connection for at least this long, even if its caller has given up, as the last retry before a deadline soon
 * does.
 */
const HOLD_MS_MIN = 2000;
/** After this many rejections in a row the connection itself may be broken, as by an aborted transaction. */
const REJECTIONS_MAX = 3;
/**
 * The time between two replacements of such connections, as a multiple of what one costs: a node that rejects every call, as a
 * follower does with writes, must not cause a storm of new ones.
 */
const REPLACE_EVERY = { costs: 40, msMin: 500, msMax: 10_000 };
/** The same for connections that have lost a socket. Those are likely to be the cause of their rejections. */
const RENEW_EVERY = { costs: 4, msMin: 500, msMax: 2000 };
/** A call waits for a busy connection as long as a new one would cost, and at most this long, before one is opened. */
const PATIENCE_MS_MAX = 500;
/** After the node has refused a connection, no further one is opened for this long. */
const REFUSED_MS = 250;

/** `unsent`: the driver never got the call. Otherwise its outcome is unknown. */
export type Outcome = 'unsent' | 'rejected' | 'late';

type Ending = 'ok' | 'rejected' | 'late';

export class CallError extends Error {
  readonly outcome: Outcome;

  constructor(outcome: Outcome, message: string, cause?: unknown) {
    super(message, { cause });
    this.outcome = outcome;
  }
}

export interface PoolOptions {
  readonly open: () => Promise<Session>;
  /** The maximum number of connections. */
  readonly size: number;
  /** Whether a call that has waited half its time is refused. */
  readonly refusesStale?: boolean;
  /**
   * While `waitMs` is positive, a pool that has a connection opens no further one, and does not replace one because of rejected
   * calls.
   */
  readonly budget?: { readonly waitMs: number; readonly costMs?: number };
  /** Returns for how long the bridge has stood still so far. That time is not held against a connection. */
  readonly stalledMs?: () => number;
  /** Called when a call succeeds while others wait because no further connection can be had. */
  readonly onCrowded?: () => void;
}

interface Waiter {
  /** The time at which half of the call's time is over. */
  readonly staleAt: number;
  start(session: Session): void;
  refuse(error: unknown): void;
}

export class Pool {
  readonly #options: PoolOptions;
  readonly #idle: Session[] = [];
  /** The waiting calls, in the order of their arrival. */
  readonly #waiting = new Set<Waiter>();
  #busy = 0;
  /**
   * The connections that were closed on a hanging call since the last success. They count towards the size, because the node may
   * still hold them, as PostgreSQL does while a commit waits. One connection may always be open, to see when that is over.
   */
  #abandoned = 0;
  readonly #rejections = new WeakMap<Session, number>();
  #isOpening = false;
  #isWaitingToOpen = false;
  #replacedAt = Number.NEGATIVE_INFINITY;
  #refusedUntil = 0;

  constructor(options: PoolOptions) {
    this.#options = options;
  }

  /** Opens connections until there are so many, or the node refuses one. */
  async prepare(count: number): Promise<void> {
    const missing = Math.min(count, this.#options.size) - this.#idle.length - this.#busy;
    for (let left = missing; left > 0 && !this.#isOpening && performance.now() >= this.#refusedUntil; left--)
      await this.#open();
  }

  /**
   * Runs `work` on a connection that nothing else uses.
   * @param timeoutMs includes the wait for a connection
   * @throws CallError
   */
  call<T>(name: string, timeoutMs: number, work: (connection: Connection) => T | PromiseLike<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      const timer = setTimeout(() => {
        const isUnsent = this.#waiting.delete(waiter);
        if (isUnsent) reject(new CallError('unsent', `no connection within ${timeoutMs / 1000} s`));
        else reject(new CallError('late', `\`${name}\` has not finished after ${timeoutMs / 1000} s`));
      }, timeoutMs);
      const fail = (outcome: Outcome, what: string, cause: unknown) => {
        clearTimeout(timer);
        reject(new CallError(outcome, `${what}: ${reasonOf(cause)}`, cause));
      };
      const waiter: Waiter = {
        staleAt: performance.now() + timeoutMs / 2,
        start: async (session) => {
          const release = this.#hold(session, Math.max(timeoutMs, HOLD_MS_MIN));
          try {
            resolve(await work(session.connection));
            clearTimeout(timer);
            release('ok');
          } catch (error) {
            fail('rejected', `\`${name}\` failed`, error);
            release('rejected');
          }
        },
        refuse: (error) => {
          this.#waiting.delete(waiter);
          fail('unsent', 'no connection', error);
        },
      };
      this.#waiting.add(waiter);
      this.#serve();
    });
  }

  /** Counts the connection as busy until the returned function is called, or gives it up after `limitMs`. */
  #hold(session: Session, limitMs: number): (ending: Ending) => void {
    let isHeld = true;
    const release = (ending: Ending) => {
      cancel();
      if (isHeld) this.#release(session, ending);
      isHeld = false;
    };
    const cancel = this.#after(limitMs, () => release('late'));
    this.#busy += 1;
    return release;
  }

  #release(session: Session, ending: Ending): void {
    const isFull = this.#busy >= this.#options.size || this.#isRefusing();
    const [first] = this.#waiting;
    if (ending === 'ok' && first !== undefined && (isFull || isStale(first))) this.#options.onCrowded?.();
    this.#busy -= 1;
    if (ending === 'late') this.#abandoned += 1;
    if (ending === 'ok') {
      this.#abandoned = 0;
      this.#rejections.delete(session);
      this.#idle.push(session);
    } else if (ending === 'rejected' && this.#outlivesRejection(session)) {
      // The connection goes to the back of the queue.
      this.#idle.unshift(session);
    } else {
      session.close();
    }
    this.#serve();
  }

  #outlivesRejection(session: Session): boolean {
    if (!session.isSeenOpen()) return false;
    // It may still reach the other nodes, and a new one may be impossible while one is down. So it stays until there is one.
    if (session.isDamaged()) {
      if (!this.#isOpening && this.#mayReplace(RENEW_EVERY)) void this.#renew();
      return true;
    }
    const rejections = (this.#rejections.get(session) ?? 0) + 1;
    this.#rejections.set(session, rejections);
    return rejections < REJECTIONS_MAX || !this.#mayReplace(REPLACE_EVERY);
  }

  /** Whether a replacement is due. If so, it counts as made. */
  #mayReplace({ costs, msMin, msMax }: typeof REPLACE_EVERY): boolean {
    const { waitMs = 0, costMs = 0 } = this.#options.budget ?? {};
    const everyMs = Math.min(Math.max(costs * costMs, msMin), msMax);
    if (waitMs > 0 || performance.now() < this.#replacedAt + everyMs) return false;
    this.#replacedAt = performance.now();
    return true;
  }

  /** Opens a connection in the place of all idle ones that are damaged. */
  async #renew(): Promise<void> {
    this.#isOpening = true;
    const session = await this.#options.open().catch(() => undefined);
    this.#isOpening = false;
    if (session !== undefined) {
      for (const old of this.#idle.splice(0)) {
        if (old.isDamaged()) old.close();
        else this.#idle.push(old);
      }
      // One that is in use is left to its next rejection, so the pool may be full.
      if (this.#idle.length + this.#busy < this.#options.size) this.#idle.push(session);
      else session.close();
    }
    this.#serve();
  }

  /** Gives idle connections to waiting calls, and opens one more if calls remain. */
  #serve(hasWaited = false): void {
    while (this.#waiting.size > 0 && this.#idle.length > 0) {
      const [waiter] = this.#waiting;
      if (this.#options.refusesStale && isStale(waiter!)) {
        waiter!.refuse(new Error("none became free within half of the call's timeout"));
        continue;
      }
      const session = this.#idle.pop()!;
      if (!session.isAlive()) {
        session.close();
        continue;
      }
      this.#waiting.delete(waiter!);
      waiter!.start(session);
    }
    const hasRoom = this.#busy < Math.max(1, this.#options.size - this.#abandoned);
    const mayOpen = !this.#isOpening && !this.#isRefusing() && hasRoom;
    if (!mayOpen || this.#waiting.size === 0) return;
    const { waitMs = 0, costMs = 0 } = this.#options.budget ?? {};
    // The calls that a stall has held up arrive together. A connection for each of them would cause the next stall.
    const patienceMs = hasWaited ? 0 : Math.min(Math.floor(costMs), PATIENCE_MS_MAX);
    const laterMs = this.#busy === 0 ? 0 : Math.max(waitMs, patienceMs);
    if (laterMs === 0) return void this.#open();
    if (this.#isWaitingToOpen) return;
    this.#isWaitingToOpen = true;
    this.#after(laterMs, () => {
      this.#isWaitingToOpen = false;
      this.#serve(true);
    });
  }

  #after(ms: number, work: () => void): () => void {
    return fairTimer(ms, this.#options.stalledMs ?? (() => 0), work);
  }

  /** Whether the node serves the open connections but takes no more, as at its own limit. */
  #isRefusing(): boolean {
    return this.#busy > 0 && performance.now() < this.#refusedUntil;
  }

  async #open(): Promise<void> {
    this.#isOpening = true;
    try {
      this.#idle.push(await this.#options.open());
    } catch (error) {
      this.#refusedUntil = performance.now() + REFUSED_MS;
      if (this.#busy === 0) for (const waiter of this.#waiting) waiter.refuse(error);
    }
    this.#isOpening = false;
    this.#serve();
  }
}

/** Whether a call has waited half its time. If it were sent now, a timeout would be the pool's fault but look like the node's. */
function isStale({ staleAt }: Waiter): boolean {
  return staleAt < performance.now();
}
