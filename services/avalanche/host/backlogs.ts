import { SHORT_WAITING_MS_MAX, WAITING_MS_MAX } from './crowd.ts';
import { ofAThird } from './third.ts';

/** How often `tell` is to be called. */
export const TELL_MS = 25;
/** A backlog that a process reported expires after this time, because the process may be gone. */
const HEARD_MS_MAX = 1000;

export interface BacklogsParts {
  /** The stake of each process. */
  readonly stakes: readonly number[];
  readonly post: (ms: number, to: number) => void;
  /** See `Transport.delays`. */
  readonly delays?: () => (readonly [process: number, ms: number])[];
  readonly now?: () => number;
}

interface Heard {
  readonly ms: number;
  readonly atMs: number;
}

interface Arrival {
  readonly sinceMs: number;
}

/**
 * Tells issuers how long their vertices wait here, and hears the same from others. Every process works on every transaction, and on those of others
 * first. Without this, one that is a little faster would go on taking clients while its vertices pile up at the rest.
 */
export class Backlogs {
  readonly #parts: BacklogsParts;
  readonly #now: () => number;
  /** By sender: vertices that are not durable yet, oldest first. */
  readonly #underWay = new Map<number, Set<Arrival>>();
  /** Processes that were not read from for a while since the last `tell`. */
  readonly #held = new Set<number>();
  /** Those that were last told of a backlog. */
  readonly #told = new Set<number>();
  readonly #heard = new Map<number, Heard>();
  /** At the last two calls of `tell`. */
  #linksMs: readonly [number, number] = [0, 0];
  #overloadedMs = Number.NEGATIVE_INFINITY;

  constructor(parts: BacklogsParts) {
    this.#parts = parts;
    this.#now = parts.now ?? (() => performance.now());
  }

  /** How long frames to a third of the stake wait for their connections. What is seen only once was a stall of this process. */
  get linksMs(): number {
    return Math.min(...this.#linksMs);
  }

  /** How long the vertices of this process wait at others, or on the way to them. */
  get elsewhereMs(): number {
    if (this.#heard.size === 0) return this.linksMs;
    const nowMs = this.#now();
    for (const [process, { atMs }] of this.#heard) if (nowMs > atMs + HEARD_MS_MAX) this.#heard.delete(process);
    const backlogs = Array.from(this.#heard, ([process, { ms }]) => [process, ms] as const);
    return Math.max(this.linksMs, ofAThird(backlogs, this.#parts.stakes));
  }

  /** Times the work on a vertex that a process has sent. */
  async during(process: number, work: Promise<void>): Promise<void> {
    const arrivals = this.#underWay.get(process) ?? new Set();
    const arrival = { sinceMs: this.#now() };
    this.#underWay.set(process, arrivals.add(arrival));
    try {
      await work;
    } finally {
      if (arrivals.delete(arrival) && arrivals.size === 0) this.#underWay.delete(process);
    }
  }

  /** A process has sent more than is worked on at once. */
  hold(process: number): void {
    this.#held.add(process);
  }

  /** This process refuses clients, because its own work waits too long. */
  overloaded(): void {
    this.#overloadedMs = this.#now();
  }

  tell(): void {
    this.#linksMs = [this.#linksMs[1], ofAThird(this.#parts.delays?.() ?? [], this.#parts.stakes)];
    const nowMs = this.#now();
    for (const process of new Set([...this.#underWay.keys(), ...this.#told])) {
      const [oldest] = this.#underWay.get(process) ?? [];
      const ms = oldest === undefined ? 0 : Math.ceil(nowMs - oldest.sinceMs);
      // More waits behind those vertices, in the socket or among the clients, and has waited longer.
      const isBeyondLimit = this.#held.has(process) || nowMs < this.#overloadedMs + WAITING_MS_MAX;
      if (ms > SHORT_WAITING_MS_MAX) {
        this.#told.add(process);
        this.#parts.post(isBeyondLimit ? ms + WAITING_MS_MAX : ms, process);
      } else if (this.#told.delete(process)) this.#parts.post(0, process);
    }
    this.#held.clear();
  }

  heard(process: number, ms: number): void {
    if (ms === 0) this.#heard.delete(process);
    else this.#heard.set(process, { ms, atMs: this.#now() });
  }
}
