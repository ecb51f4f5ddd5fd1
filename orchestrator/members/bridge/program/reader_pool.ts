/**
 * The connections on which one node's reader reads. A node that is cut off may take no new session and still answer on
 * an old one. So they are opened ahead, and none is closed before its replacement is open. That is safe only for reads:
 * a driver that sends one again changes nothing.
 */
import type { Connection } from '../../../../api/system.ts';
import { reasonOf } from './mistakes.ts';
import { CallError } from './pool.ts';
import type { Session } from './session.ts';

/** With two, a read that hangs leaves one for the next. */
const CONNECTIONS = 2;
/** After this many rejections in a row the connection itself may be broken, as by an aborted transaction. */
const REJECTIONS_MAX = 3;
/** A new connection is tried at most this often. */
const OPEN_EVERY_MS = 1000;

interface Held {
  readonly session: Session;
  /** `hanging`: its call has outlasted its time, and may still end. */
  state: 'idle' | 'busy' | 'hanging';
  rejections: number;
}

export class ReaderPool {
  readonly #open: () => Promise<Session>;
  /** The connection that was used last comes last, so that they take turns and a node drops none as idle. */
  readonly #held: Held[] = [];
  readonly #waiting = new Set<(held: Held) => void>();
  #opening: Promise<void> | undefined;
  #openAt = 0;
  /** Why the last attempt to open a connection failed. */
  #failure: unknown;

  constructor(open: () => Promise<Session>) {
    this.#open = open;
  }

  /** Opens the connections that are missing, as far as the node takes them. */
  async prepare(): Promise<void> {
    for (let missing = CONNECTIONS - this.#held.length; missing > 0; missing--) {
      await this.#openOne();
      if (this.#failure !== undefined) return;
    }
  }

  /**
   * Runs `work` on a connection that nothing else uses.
   * @param timeoutMs includes the wait for a connection
   * @throws CallError
   */
  call<T>(name: string, timeoutMs: number, work: (connection: Connection) => T | PromiseLike<T>): Promise<T> {
    return new Promise((resolve, reject) => {
      let used: Held | undefined;
      const timer = setTimeout(() => {
        this.#waiting.delete(start);
        if (used === undefined) return reject(this.#unsent());
        used.state = 'hanging';
        reject(new CallError('late', `\`${name}\` has not finished after ${timeoutMs / 1000} s`));
      }, timeoutMs);
      const start = async (held: Held) => {
        used = held;
        try {
          resolve(await work(held.session.connection));
          held.rejections = 0;
        } catch (error) {
          held.rejections += 1;
          reject(new CallError('rejected', `\`${name}\` failed: ${reasonOf(error)}`, error));
        }
        clearTimeout(timer);
        held.state = 'idle';
        this.#serve();
      };
      this.#waiting.add(start);
      this.#serve();
      const needsOne = this.#held.length < CONNECTIONS || this.#held.some(isSuspect);
      if (needsOne && performance.now() >= this.#openAt) void this.#openOne();
    });
  }

  #unsent(): CallError {
    if (this.#held.length > 0) return new CallError('unsent', 'no connection: all are blocked by earlier reads');
    const why = this.#failure === undefined ? 'none is open yet' : reasonOf(this.#failure);
    return new CallError('unsent', `no connection: ${why}`, this.#failure);
  }

  #serve(): void {
    for (const start of this.#waiting) {
      const idle = this.#held.filter(({ state }) => state === 'idle');
      const held = idle.find((each) => !isSuspect(each)) ?? idle[0];
      if (held === undefined) return;
      this.#held.push(...this.#held.splice(this.#held.indexOf(held), 1));
      this.#waiting.delete(start);
      held.state = 'busy';
      start(held);
    }
  }

  #openOne(): Promise<void> {
    this.#opening ??= this.#open()
      .then(
        (session) => this.#add(session),
        (error: unknown) => {
          this.#failure = error;
        },
      )
      .finally(() => {
        this.#opening = undefined;
        this.#openAt = performance.now() + OPEN_EVERY_MS;
      });
    return this.#opening;
  }

  #add(session: Session): void {
    this.#failure = undefined;
    this.#held.unshift({ session, state: 'idle', rejections: 0 });
    if (this.#held.length > CONNECTIONS) {
      const old = this.#held.findIndex((held) => held.state !== 'busy' && isSuspect(held));
      // If the old ones have recovered meanwhile, the new one is not needed.
      this.#held.splice(Math.max(0, old), 1)[0]!.session.close();
    }
    this.#serve();
  }
}

/** A connection with a closed socket may still work: the driver may have several, or share them with other connections. */
function isSuspect({ session, state, rejections }: Held): boolean {
  return state === 'hanging' || rejections >= (session.isDamaged() ? 1 : REJECTIONS_MAX) || !session.isAlive();
}
