import { deferred } from '../../../kit/deferred.ts';
import { Queue } from '../../../kit/queue.ts';
import type { TransactionView, WaitFor } from '../api.ts';
import { inputsOf } from '../core/conflicts.ts';
import type { Resumed } from '../core/consensus.ts';
import type { Id, Spending, TransactionEvent } from '../core/types.ts';
import type { AvalancheMetrics } from '../metrics.ts';
import type { Decisions } from '../storage/decisions.ts';
import type { TransactionTrace } from './tracing.ts';

type Status = TransactionView['status'];

interface Followed {
  readonly id: Id;
  status: Status;
  /** While it is undecided, if it was submitted here. */
  inputs: readonly string[];
  /** `performance.now()` when a client brought it here, or at the start if that was before; null when it came from another process. */
  sinceMs: number | null;
  /** `Date.now()` of each step; 0 before it. */
  submittedAt: number;
  processingAt: number;
  acceptedAt: number;
  confirmedAt: number;
  decidedAt: number;
  vertex: Id | undefined;
  isReversed: boolean;
  trace: TransactionTrace | null;
}

export interface TransactionsOptions {
  readonly metrics: AvalancheMetrics;
  /** Number of transactions to remember that are decided, or came from other processes. */
  readonly rememberedMax: number;
}

/** The state of transactions, for clients. */
export class Transactions {
  readonly #options: TransactionsOptions;
  /** Submitted here and not decided, in their order. */
  readonly #own = new Map<Id, Followed>();
  /** The inputs of these, each with the first that spends it. */
  readonly #spenders = new Map<string, Followed>();
  /** Those among them that are in no stored vertex yet, and wait for no rival: a vertex holds only one of them. */
  readonly #unstored = new Set<Followed>();
  /** All others, and the order in which they became so. */
  readonly #others = new Map<Id, Followed>();
  readonly #order = new Queue<Followed>();
  #undecidedOthers = 0;
  /** Clients that wait for the next change of a transaction. */
  readonly #waiting = new Map<Id, Set<() => void>>();

  constructor(options: TransactionsOptions) {
    this.#options = options;
  }

  /** Submitted here and neither final nor rejected. */
  get unfinal(): number {
    return this.#own.size;
  }

  /** Age of the oldest of these, in seconds. */
  get unfinalAge(): number {
    return waitedMs(this.#own.values()) / 1000;
  }

  /** All for which a client would be told `processing` or `accepted`. */
  get undecided(): number {
    return this.#own.size + this.#undecidedOthers;
  }

  /** Submitted here, and in no stored vertex yet. */
  get unstored(): number {
    return this.#unstored.size;
  }

  /** How long the oldest has waited that is not stored yet, in milliseconds. */
  get unstoredMs(): number {
    return waitedMs(this.#unstored);
  }

  get remembered(): number {
    return this.#own.size + this.#others.size;
  }

  /** Restores the transactions from before the last start. @param newestFirst the decisions in the archive */
  async restore(newestFirst: AsyncIterable<Decisions>, undecided: readonly Resumed[]): Promise<void> {
    const restored: Followed[] = [];
    for await (const { atMs, final, rejected } of newestFirst) {
      const add = (status: Status) => (id: Id) => restored.push({ ...unknown(id), status, decidedAt: atMs });
      final.forEach(add('final'));
      rejected.forEach(add('rejected'));
      if (restored.length >= this.#options.rememberedMax) break;
    }
    for (const followed of restored.reverse()) if (this.#find(followed.id) === undefined) this.#keep(followed);
    for (const { transaction, vertex, isOwn } of undecided) {
      if (isOwn && this.#find(transaction) === undefined)
        this.#own.set(transaction, { ...unknown(transaction), sinceMs: performance.now() });
      this.happened({ type: 'processing', transaction, vertex });
    }
  }

  /** @param sinceMs `performance.now()` when its client came */
  submitted(transaction: Spending, sinceMs: number, trace: TransactionTrace | null): void {
    const inputs = inputsOf(transaction);
    const followed = { ...unknown(transaction.id), inputs, trace, sinceMs, submittedAt: Date.now() };
    this.#own.set(transaction.id, followed);
    if (!inputs.some((input) => this.#spenders.has(input))) this.#unstored.add(followed);
    for (const input of inputs) if (!this.#spenders.has(input)) this.#spenders.set(input, followed);
  }

  view(id: Id): TransactionView | null {
    const found = this.#find(id);
    return found === undefined ? null : viewOf(found);
  }

  /** Resolves when the transaction has got this far or is rejected, and when the client has given up. */
  async wait(id: Id, until: WaitFor, givenUp: Promise<void>): Promise<TransactionView | null> {
    const followed = this.#find(id);
    if (followed === undefined) return null;
    const isOver = () =>
      followed.decidedAt > 0 || (until === 'confirmed' ? followed.confirmedAt > 0 : followed.status === until);
    if (isOver()) return viewOf(followed);
    const waiting = this.#waiting.get(id) ?? new Set();
    const { promise, resolve } = deferred<void>();
    const look = () => isOver() && resolve();
    void givenUp.then(resolve);
    this.#waiting.set(id, waiting.add(look));
    await promise;
    if (waiting.delete(look) && waiting.size === 0) this.#waiting.delete(id);
    return viewOf(followed);
  }

  happened(event: TransactionEvent): void {
    const id = event.transaction;
    const followed = this.#find(id) ?? this.#keep(unknown(id));
    if (followed.decidedAt > 0) return;
    if (event.type !== 'confirmed') followed.trace?.happened(event.type);
    this.#unstored.delete(followed);
    if (event.type === 'processing') {
      followed.vertex ??= event.vertex;
      followed.processingAt ||= Date.now();
    } else if (event.type === 'final' || event.type === 'rejected') this.#decided(followed, event);
    else if (event.type === 'accepted' && followed.acceptedAt === 0) {
      followed.status = 'accepted';
      followed.acceptedAt = Date.now();
      this.#count(followed, 'accepted');
    } else if (event.type === 'confirmed' && followed.confirmedAt === 0) {
      followed.confirmedAt = Date.now();
      this.#time(followed, 'confirmation');
    }
    for (const look of this.#waiting.get(id) ?? []) look();
  }

  #decided(followed: Followed, event: TransactionEvent & { type: 'final' | 'rejected' }): void {
    followed.status = event.type;
    followed.decidedAt = Date.now();
    followed.isReversed = event.type === 'rejected' && (event.wasAccepted || followed.acceptedAt > 0);
    this.#count(followed, event.type);
    if (followed.isReversed) this.#options.metrics.transactions.inc({ outcome: 'reversed' });
    if (followed.isReversed && followed.confirmedAt > 0) this.#options.metrics.confirmedReversed.inc();
    for (const input of followed.inputs) if (this.#spenders.get(input) === followed) this.#spenders.delete(input);
    followed.inputs = [];
    if (this.#own.delete(followed.id)) this.#keep(followed);
    else this.#undecidedOthers -= 1;
  }

  #find(id: Id): Followed | undefined {
    return this.#own.get(id) ?? this.#others.get(id);
  }

  /** Only what was submitted here since the last start counts. */
  #count(followed: Followed, outcome: Exclude<Status, 'processing'>): void {
    if (followed.submittedAt === 0) return;
    this.#options.metrics.transactions.inc({ outcome });
    if (outcome === 'accepted') this.#time(followed, 'acceptance');
    if (outcome !== 'final') return;
    this.#time(followed, 'finality');
    // Otherwise the slowest would be missing: those that never had enough votes.
    if (followed.acceptedAt === 0) this.#time(followed, 'acceptance');
    if (followed.confirmedAt === 0) this.#time(followed, 'confirmation');
  }

  #time({ sinceMs, submittedAt, trace }: Followed, histogram: 'acceptance' | 'confirmation' | 'finality'): void {
    if (submittedAt === 0) return;
    const value = (performance.now() - sinceMs!) / 1000;
    this.#options.metrics[histogram].observe({ value, ...(trace === null ? {} : { exemplarLabels: trace.exemplar }) });
  }

  #keep(followed: Followed): Followed {
    this.#others.set(followed.id, followed);
    this.#order.push(followed);
    if (followed.decidedAt === 0) this.#undecidedOthers += 1;
    if (this.#others.size <= this.#options.rememberedMax) return followed;
    const oldest = this.#order.shift()!;
    this.#others.delete(oldest.id);
    if (oldest.decidedAt === 0) this.#undecidedOthers -= 1;
    return followed;
  }
}

function waitedMs(oldestFirst: Iterable<Followed>): number {
  for (const { sinceMs } of oldestFirst) return performance.now() - sinceMs!;
  return 0;
}

function viewOf(followed: Followed): TransactionView {
  const { id, status, vertex, isReversed } = followed;
  const text = (atMs: number) => (atMs === 0 ? undefined : new Date(atMs).toISOString());
  return {
    id,
    status,
    reversed: isReversed || undefined,
    submittedAt: text(followed.submittedAt),
    processingAt: text(followed.processingAt),
    acceptedAt: text(followed.acceptedAt),
    confirmedAt: text(followed.confirmedAt),
    decidedAt: text(followed.decidedAt),
    vertex,
  };
}

function unknown(id: Id): Followed {
  return {
    id,
    status: 'processing',
    inputs: [],
    sinceMs: null,
    submittedAt: 0,
    processingAt: 0,
    acceptedAt: 0,
    confirmedAt: 0,
    decidedAt: 0,
    vertex: undefined,
    isReversed: false,
    trace: null,
  };
}
