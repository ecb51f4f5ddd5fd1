import { CORE_LIMITS } from './limits.ts';
import type { Entry } from './operation.ts';
import { type Effect, Replica } from './replica.ts';

/** One transaction: all of it is on the disk, or nothing. */
export interface DiskChange {
  readonly add: readonly Entry[];
  /** Hashes of operations that are no longer needed. */
  readonly remove: readonly string[];
  /** See `Replica.prunedUntil`: what was forgotten, and that it was, belong together. */
  readonly prunedUntil: number;
}

/** Told of every operation that this node did not have. */
export type OnEffect = (entry: Entry, outcome: 'applied' | 'superseded') => void;

/**
 * The replica, and what its disk lacks. What this node's clients ask for is on the disk before it is applied (`committed`). What others have sent is applied
 * at once and stored soon after (`take`): its author has it on disk. Nothing is removed from the disk before what has replaced it is there: both
 * are in one change, and changes are written one after the other.
 */
export class Ledger {
  readonly replica: Replica;
  readonly #onEffect: OnEffect;
  #toAdd = new Map<string, Entry>();
  #toRemove: string[] = [];

  constructor(onEffect: OnEffect, limits = CORE_LIMITS) {
    this.replica = new Replica(limits);
    this.#onEffect = onEffect;
  }

  /** Operations of others that are not on the disk yet. */
  get unsaved(): number {
    return this.#toAdd.size;
  }

  /** Operations that the next change adds or removes. */
  get backlog(): number {
    return this.#toAdd.size + this.#toRemove.length;
  }

  get isSaved(): boolean {
    return this.backlog === 0;
  }

  /** Applies the operations that were on the disk at startup, without reporting them as new. */
  load(entries: Iterable<Entry>): void {
    for (const entry of entries) this.#drop(this.replica.apply(entry).dropped);
  }

  /** Applies operations that have just been written to the disk. */
  committed(entries: Iterable<Entry>): void {
    for (const entry of entries) this.#apply(entry);
  }

  /** Operations of others; those that are known already change nothing. */
  take(entries: Iterable<Entry>): void {
    for (const entry of entries) if (this.#apply(entry).outcome === 'applied') this.#toAdd.set(entry.hash, entry);
  }

  /** See `Replica.prune`. */
  prune(until: number, isSaid = false): void {
    this.#drop(this.replica.prune(until, isSaid));
  }

  /**
   * The next change to write; null when the disk is up to date. Call again only after this change has been written or
   * given back.
   */
  nextChange(): DiskChange | null {
    if (this.isSaved) return null;
    const { prunedUntil } = this.replica;
    const change = { add: [...this.#toAdd.values()], remove: this.#toRemove, prunedUntil };
    [this.#toAdd, this.#toRemove] = [new Map(), []];
    return change;
  }

  /** Takes back a change of which nothing was written. */
  giveBack({ add, remove }: DiskChange): void {
    const gone = new Set(this.#toRemove);
    for (const entry of add) if (!gone.delete(entry.hash)) this.#toAdd.set(entry.hash, entry);
    this.#toRemove = [...remove, ...gone];
  }

  #apply(entry: Entry): Effect {
    const effect = this.replica.apply(entry);
    if (effect.outcome !== 'known') this.#onEffect(entry, effect.outcome);
    this.#drop(effect.dropped);
    return effect;
  }

  #drop(hashes: readonly string[]): void {
    for (const hash of hashes) if (!this.#toAdd.delete(hash)) this.#toRemove.push(hash);
  }
}
