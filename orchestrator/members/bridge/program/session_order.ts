/**
 * Says which connection carried a transaction, and as which. The clients of the load share connections, so this is the
 * order that the isolation levels with sessions are about.
 */
import { randomInt } from 'node:crypto';

/** The answer to a transaction has this header: `[session,turn]`. */
export const SESSION_HEADER = 'gameday-session';

/** The numbers are random, since a run that is resumed has another bridge and the same history. */
const SESSIONS_MAX = 2 ** 47;

export class SessionOrder {
  readonly #latest = new WeakMap<object, readonly [session: number, turn: number]>();

  /** Counts a transaction that has just been answered on a connection. */
  next(connection: object): readonly [session: number, turn: number] {
    const [session, turns] = this.#latest.get(connection) ?? [randomInt(SESSIONS_MAX), 0];
    this.#latest.set(connection, [session, turns + 1]);
    return [session, turns + 1];
  }
}
