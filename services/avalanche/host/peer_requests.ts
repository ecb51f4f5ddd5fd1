import type { Id } from '../core/types.ts';
import { type Clock, type Environment, PRODUCTION } from './environment.ts';
import type { Outbox } from './outbox.ts';

/** In units of `retryMs`: a process is asked again when it has sent nothing for so long, or only other things. */
const PATIENCE = { silent: 2, answering: 8 };

/** In the same units: no second process is asked for an id while the first keeps answering, but for so long at most. */
const EXCLUSIVE_MAX = 4;
/** In the same units: the pause between two questions to a process for ancestors. */
const ANCESTORS_PAUSE = 4;

/** What is wanted from one process. */
interface Peer {
  /** Waiting for their turn, each with the time at which this process was first asked for it. */
  readonly queued: Map<Id, number | null>;
  /** Asked for and not answered: at most `idsInRequest`. */
  readonly open: Map<Id, { readonly firstMs: number; readonly lastMs: number }>;
  answeredMs: number;
}

/**
 * Requests missing vertices and reports from the processes that should have them. Each process has its own queue, so a
 * silent one delays an id only briefly. It is asked for more only as it answers, so answers do not fill its link.
 */
export class PeerRequests {
  readonly #clock: Clock;
  readonly #limits: Environment['limits'];
  readonly #outbox: Pick<Outbox, 'post'>;
  readonly #isHere: (id: Id) => boolean;
  readonly #onAbandoned: (id: Id, process: number) => void;
  /** The process that was asked longest ago comes first. */
  readonly #peers = new Map<number, Peer>();
  /** By id: the processes that it is wanted from. */
  readonly #holders = new Map<Id, Set<number>>();
  /** Ids that were asked for lately. No second process is asked meanwhile. */
  readonly #recent = new Map<Id, { readonly peer: Peer; readonly askedMs: number }>();
  /** By process: the last question for ancestors. */
  readonly #ancestorQuestions = new Map<number, { readonly askedMs: number; isOpen: boolean }>();
  #isScheduled = false;

  /**
   * @param isHere whether it has arrived and is being checked
   * @param onAbandoned called when a process has not sent it in time
   */
  constructor(
    outbox: Pick<Outbox, 'post'>,
    isHere: (id: Id) => boolean,
    onAbandoned: (id: Id, process: number) => void,
    { clock, limits } = PRODUCTION,
  ) {
    this.#clock = clock;
    this.#limits = limits;
    this.#outbox = outbox;
    this.#isHere = isHere;
    this.#onAbandoned = onAbandoned;
  }

  isRequested(id: Id): boolean {
    return this.#holders.has(id);
  }

  /** Whether nothing is wanted from the process. */
  isIdle(process: number): boolean {
    return !this.#peers.has(process);
  }

  /** Ids beyond `missingIds` are ignored, so the caller must ask again. @param process that should have them */
  request(ids: readonly Id[], process: number): void {
    for (const id of ids) {
      const peer: Peer = this.#peers.get(process) ?? { queued: new Map(), open: new Map(), answeredMs: 0 };
      if (peer.queued.size + peer.open.size >= this.#limits.missingIds) return;
      const holders = this.#holders.get(id) ?? new Set();
      if (holders.has(process)) continue;
      this.#holders.set(id, holders.add(process));
      this.#peers.set(process, peer);
      peer.queued.set(id, null);
      this.#askSoon();
    }
  }

  /** Asks for the ids of a vertex's ancestors, so that they need not be found level by level. */
  requestAncestors(id: Id, process: number): void {
    const nowMs = this.#clock.now();
    const last = this.#ancestorQuestions.get(process);
    if (last !== undefined && nowMs < last.askedMs + ANCESTORS_PAUSE * this.#limits.retryMs) return;
    this.#ancestorQuestions.set(process, { askedMs: nowMs, isOpen: true });
    this.#outbox.post({ type: 'wantAncestors', vertex: id }, [process]);
  }

  /** @returns the ids of an answer that are to be fetched: none if the process was not asked */
  takeAncestors(ids: readonly Id[], process: number): readonly Id[] {
    const question = this.#ancestorQuestions.get(process);
    if (question?.isOpen !== true) return [];
    question.isOpen = false;
    return ids.slice(0, this.#limits.cachedItems);
  }

  found(id: Id): void {
    for (const process of this.#holders.get(id) ?? []) {
      const peer = this.#peers.get(process)!;
      if (peer.open.has(id)) peer.answeredMs = this.#clock.now();
      this.#remove(id, process);
      this.#askSoon();
    }
  }

  /** Asks again for what has not arrived. To be called regularly. */
  retry(): void {
    const nowMs = this.#clock.now();
    const { retryMs } = this.#limits;
    for (const [id, { peer, askedMs }] of this.#recent) {
      const endMs = Math.min(Math.max(askedMs, peer.answeredMs) + retryMs, askedMs + EXCLUSIVE_MAX * retryMs);
      if (nowMs >= endMs && !this.#isHere(id)) this.#recent.delete(id);
    }
    for (const [process, peer] of this.#peers) this.#expire(process, peer, nowMs);
    this.#askAll();
  }

  #expire(process: number, { open, queued, answeredMs }: Peer, nowMs: number): void {
    const { retryMs, giveUpMs } = this.#limits;
    for (const [id, { firstMs, lastMs }] of open) {
      const isSilent = nowMs >= Math.max(lastMs, answeredMs) + PATIENCE.silent * retryMs;
      const isOverdue = isSilent || nowMs >= lastMs + PATIENCE.answering * retryMs;
      if (!isOverdue || this.#isHere(id)) continue;
      open.delete(id);
      queued.set(id, firstMs);
      if (nowMs < firstMs + giveUpMs) continue;
      this.#remove(id, process);
      this.#onAbandoned(id, process);
    }
  }

  #remove(id: Id, process: number): void {
    const { queued, open } = this.#peers.get(process)!;
    queued.delete(id);
    open.delete(id);
    if (queued.size + open.size === 0) this.#peers.delete(process);
    const holders = this.#holders.get(id)!;
    holders.delete(process);
    if (holders.size > 0) return;
    this.#holders.delete(id);
    this.#recent.delete(id);
  }

  /** Together with everything else that is requested in this turn of the event loop. */
  #askSoon(): void {
    if (this.#isScheduled) return;
    this.#isScheduled = true;
    this.#clock.soon(() => {
      this.#isScheduled = false;
      this.#askAll();
    });
  }

  #askAll(): void {
    for (const [process, peer] of [...this.#peers]) {
      const ids = this.#takeNext(peer);
      if (ids.length === 0) continue;
      this.#peers.delete(process);
      this.#peers.set(process, peer);
      this.#outbox.post({ type: 'want', ids }, [process]);
    }
  }

  #takeNext(peer: Peer): Id[] {
    const { queued, open } = peer;
    // A process pauses after each answer, so few large requests are faster than many small ones.
    if (2 * open.size > this.#limits.idsInRequest) return [];
    const nowMs = this.#clock.now();
    const ids: Id[] = [];
    for (const [id, firstMs] of queued) {
      if (open.size >= this.#limits.idsInRequest) break;
      if (this.#recent.has(id)) continue;
      queued.delete(id);
      open.set(id, { firstMs: firstMs ?? nowMs, lastMs: nowMs });
      this.#recent.set(id, { peer, askedMs: nowMs });
      ids.push(id);
    }
    return ids;
  }
}
