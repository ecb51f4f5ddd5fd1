import type { Id } from '../core/types.ts';
import type { Outbox } from './outbox.ts';
import { Quotas } from './quotas.ts';

interface Requested {
  /** The process whose quota it counts towards. */
  readonly by: number;
  readonly sinceMs: number;
  askedMs: number;
  /** Processes that should have it; the first one was asked last, or is asked next. */
  readonly holders: number[];
}

const AGAIN_MS = 500;
const GIVE_UP_MS = 20_000;
/** In one message. */
const IDS_MAX = 64;
/** Missing at one time, for each process that should have it. */
const REQUESTED_MAX = 5000;

/** Requests missing vertices and reports from other processes, each once. */
export class PeerRequests {
  readonly #outbox: Pick<Outbox, 'post'>;
  readonly #isHere: (id: Id) => boolean;
  readonly #onAbandoned: (id: Id) => void;
  readonly #requested = new Map<Id, Requested>();
  readonly #quotas = new Quotas(REQUESTED_MAX);
  /** Requested at the end of this turn of the event loop, by process. */
  readonly #fresh = new Map<number, Id[]>();

  /**
   * @param isHere whether it has arrived and waits for something else
   * @param onAbandoned called when no process has sent it in time
   */
  constructor(outbox: Pick<Outbox, 'post'>, isHere: (id: Id) => boolean, onAbandoned: (id: Id) => void) {
    this.#outbox = outbox;
    this.#isHere = isHere;
    this.#onAbandoned = onAbandoned;
  }

  isRequested(id: Id): boolean {
    return this.#requested.has(id);
  }

  /** @param process that should have them @returns false when too much is missing already that this process should have */
  request(ids: readonly Id[], process: number): boolean {
    return ids.every((id) => this.#request(id, process));
  }

  found(id: Id): void {
    const requested = this.#requested.get(id);
    if (requested === undefined) return;
    this.#requested.delete(id);
    this.#quotas.remove(requested.by);
  }

  /** Asks the next process for what has not arrived. To be called regularly. */
  retry(): void {
    const nowMs = performance.now();
    const again = new Map<number, Id[]>();
    for (const [id, requested] of this.#requested) {
      if (nowMs - requested.askedMs < AGAIN_MS || this.#isHere(id)) continue;
      if (nowMs - requested.sinceMs > GIVE_UP_MS) {
        this.found(id);
        this.#onAbandoned(id);
        continue;
      }
      requested.askedMs = nowMs;
      const holder = requested.holders.shift()!;
      requested.holders.push(holder);
      const ids = again.get(requested.holders[0]!) ?? [];
      ids.push(id);
      again.set(requested.holders[0]!, ids);
    }
    for (const [process, ids] of again) this.#ask(ids, process);
  }

  #request(id: Id, process: number): boolean {
    const requested = this.#requested.get(id);
    if (requested !== undefined) {
      if (!requested.holders.includes(process)) requested.holders.unshift(process);
      return true;
    }
    if (this.#quotas.isFull(process)) return false;
    const nowMs = performance.now();
    this.#quotas.add(process);
    this.#requested.set(id, { by: process, sinceMs: nowMs, askedMs: nowMs, holders: [process] });
    this.#askSoon(id, process);
    return true;
  }

  /** Together with everything else that is requested in this turn of the event loop. */
  #askSoon(id: Id, process: number): void {
    if (this.#fresh.size === 0)
      setImmediate(() => {
        const fresh = [...this.#fresh];
        this.#fresh.clear();
        for (const [holder, ids] of fresh) this.#ask(ids, holder);
      });
    const ids = this.#fresh.get(process) ?? [];
    ids.push(id);
    this.#fresh.set(process, ids);
  }

  #ask(ids: readonly Id[], process: number): void {
    for (let i = 0; i < ids.length; i += IDS_MAX)
      this.#outbox.post({ type: 'want', ids: ids.slice(i, i + IDS_MAX) }, [process]);
  }
}
