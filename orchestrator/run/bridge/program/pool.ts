/**
 * A pool of connections to one node. Each carries one call at a time, so a blocked call holds up no other. A connection whose call
 * hangs is closed. One whose call was rejected is kept for a while, since the node may only have refused that call.
 */
import type { Connection } from '../../../../api/system.ts';
import { reasonOf } from './mistakes.ts';
import type { Session } from './session.ts';

/**
 * A call may keep its connection for at least this long, even if its caller has given up, as the last retry before a deadline soon
 * does.
 */
const HOLD_MS_MIN = 2000;
/** After this many rejections in a row the connection itself may be broken, as by an aborted transaction. */
const REJECTIONS_MAX = 3;
/** At most one such connection is replaced in this time: a node that rejects every call must not cause a storm of new ones. */
const REPLACE_EVERY_MS = 500;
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
  readonly budget?: { readonly waitMs: number };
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
  #budgetTimer: NodeJS.Timeout | undefined;
  #replaceAt = 0;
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
      clearTimeout(timer);
      if (isHeld) this.#release(session, ending);
      isHeld = false;
    };
    const timer = setTimeout(release, limitMs, 'late');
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
    const rejections = (this.#rejections.get(session) ?? 0) + 1;
    this.#rejections.set(session, rejections);
    if (rejections < REJECTIONS_MAX || performance.now() < this.#replaceAt || this.#options.budget?.waitMs) return true;
    this.#replaceAt = performance.now() + REPLACE_EVERY_MS;
    return false;
  }

  /** Gives idle connections to waiting calls, and opens one more if calls remain. */
  #serve(): void {
    while (this.#waiting.size > 0 && this.#idle.length > 0) {
      const [waiter] = this.#waiting;
      if (this.#options.refusesStale && isStale(waiter!)) {
        waiter!.refuse(new Error("none was free in half of the call's time"));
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
    const waitMs = this.#busy === 0 ? 0 : (this.#options.budget?.waitMs ?? 0);
    if (waitMs === 0) return void this.#open();
    this.#budgetTimer ??= setTimeout(() => {
      this.#budgetTimer = undefined;
      this.#serve();
    }, waitMs);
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
