import type { Id } from '../core/types.ts';
import { type Clock, type Environment, PRODUCTION } from './environment.ts';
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

/** Requests missing vertices and reports from other processes, each once. */
export class PeerRequests {
  readonly #clock: Clock;
  readonly #limits: Environment['limits'];
  readonly #outbox: Pick<Outbox, 'post'>;
  readonly #isHere: (id: Id) => boolean;
  readonly #onAbandoned: (id: Id) => void;
  readonly #requested = new Map<Id, Requested>();
  readonly #quotas: Quotas;
  /** Requested at the end of this turn of the event loop, by process. */
  readonly #fresh = new Map<number, Id[]>();

  /**
   * @param isHere whether it has arrived and waits for something else
   * @param onAbandoned called when no process has sent it in time
   */
  constructor(
    outbox: Pick<Outbox, 'post'>,
    isHere: (id: Id) => boolean,
    onAbandoned: (id: Id) => void,
    { clock, limits } = PRODUCTION,
  ) {
    this.#clock = clock;
    this.#limits = limits;
    this.#quotas = new Quotas(limits.missingIds);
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
    const nowMs = this.#clock.now();
    const again = new Map<number, Id[]>();
    for (const [id, requested] of this.#requested) {
      if (nowMs - requested.askedMs < this.#limits.retryMs || this.#isHere(id)) continue;
      if (nowMs - requested.sinceMs > this.#limits.giveUpMs) {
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
    const nowMs = this.#clock.now();
    this.#quotas.add(process);
    this.#requested.set(id, { by: process, sinceMs: nowMs, askedMs: nowMs, holders: [process] });
    this.#askSoon(id, process);
    return true;
  }

  /** Together with everything else that is requested in this turn of the event loop. */
  #askSoon(id: Id, process: number): void {
    if (this.#fresh.size === 0)
      this.#clock.soon(() => {
        const fresh = [...this.#fresh];
        this.#fresh.clear();
        for (const [holder, ids] of fresh) this.#ask(ids, holder);
      });
    const ids = this.#fresh.get(process) ?? [];
    ids.push(id);
    this.#fresh.set(process, ids);
  }

  #ask(ids: readonly Id[], process: number): void {
    for (let i = 0; i < ids.length; i += this.#limits.idsInRequest)
      this.#outbox.post({ type: 'want', ids: ids.slice(i, i + this.#limits.idsInRequest) }, [process]);
  }
}
