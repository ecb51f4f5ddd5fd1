import { setTimeout as delay } from 'node:timers/promises';
import type { Logger } from '../../../kit/logger.ts';
import { Ledger, type OnEffect } from '../core/ledger.ts';
import type { Memory } from '../core/memory.ts';
import type { Entry, HashText } from '../core/operation.ts';
import type { Replica } from '../core/replica.ts';
import { OperationStore, StoreRefusedError } from './operation_store.ts';

export interface StoredReplicaOptions {
  readonly directory: string;
  readonly hashText: HashText;
  readonly logger: Logger;
  readonly onEffect: OnEffect;
  /** The disk has failed, and it is unknown what was stored. */
  readonly onFailure: (error: Error) => void;
}

/** When the disk does not take what others have sent, it waits this long for another attempt. */
const AGAIN_MS = 1000;
/** Operations of other nodes are collected for this long before they are written. */
const GATHER_MS = 100;

/** The ledger, and what this node remembers of removals, on a real disk. */
export class StoredReplica {
  readonly #ledger: Ledger;
  readonly #options: StoredReplicaOptions;
  readonly #store: OperationStore;
  /** See `Memory`. */
  completeUntil: number;
  #flushing: Promise<void> | null = null;
  /** The change that was begun last. */
  #last: Promise<void> = Promise.resolve();
  #isClosing = false;

  private constructor(options: StoredReplicaOptions, store: OperationStore, completeUntil: number) {
    this.#options = options;
    this.#store = store;
    this.#ledger = new Ledger(options.onEffect);
    this.completeUntil = completeUntil;
  }

  /** @throws StoreDamagedError */
  static async open(options: StoredReplicaOptions): Promise<StoredReplica> {
    const { store, entries, memory } = await OperationStore.open(options.directory, options.hashText);
    const { prunedUntil, completeUntil } = memory ?? { prunedUntil: 0, completeUntil: Date.now() * 1000 };
    const stored = new StoredReplica(options, store, completeUntil);
    stored.#ledger.prune(prunedUntil, true);
    stored.#ledger.load(entries);
    await stored.saveMemory();
    return stored;
  }

  get replica(): Replica {
    return this.#ledger.replica;
  }

  get memory(): Memory {
    return { prunedUntil: this.replica.prunedUntil, completeUntil: this.completeUntil };
  }

  /** Operations of others that are not on the disk yet. */
  get unsaved(): number {
    return this.#ledger.unsaved;
  }

  /** Resolves when the operations are durable and applied. Rejects with StoreRefusedError when they were not stored; they are not applied then. */
  async commit(entries: readonly Entry[]): Promise<void> {
    try {
      // The operations may depend on removals having been forgotten, so both are stored together.
      await this.#store.write({ add: entries, memory: { prunedUntil: this.replica.prunedUntil } });
    } catch (error) {
      if (!(error instanceof StoreRefusedError)) this.#options.onFailure(error as Error);
      throw error;
    }
    this.#ledger.committed(entries);
    this.#flush();
  }

  /** Operations of others. */
  take(entries: Iterable<Entry>): void {
    this.#ledger.take(entries);
    this.#flush();
  }

  /** Resolves when all that is shown now is durable. Rejects with StoreRefusedError. */
  settled(): Promise<void> {
    return this.#writeNext();
  }

  /** See `Replica.prune`. */
  prune(until: number, isSaid = false): void {
    this.#ledger.prune(until, isSaid);
    this.#flush();
  }

  /** @throws when the disk does not take it */
  saveMemory(): Promise<void> {
    return this.#store.write({ memory: this.memory });
  }

  async close(): Promise<void> {
    this.#isClosing = true;
    await this.#flushing;
    await this.#store.close();
  }

  #flush(): void {
    this.#flushing ??= this.#writeAll().finally(() => {
      this.#flushing = null;
    });
  }

  async #writeAll(): Promise<void> {
    while (!this.#ledger.isSaved) {
      // Their authors have stored them already. So they can wait and share a sync, while clients' writes go first.
      if (!this.#isClosing) await delay(GATHER_MS);
      try {
        await this.#writeNext();
      } catch (error) {
        if (!(error instanceof StoreRefusedError)) {
          this.#options.onFailure(error as Error);
          return;
        }
        this.#options.logger.error(`${error.message}: changes from other nodes are only in memory`);
        if (this.#isClosing) return;
        await delay(AGAIN_MS);
      }
    }
  }

  /** Writes what the disk lacks, after the previous change was stored or given back. */
  #writeNext(): Promise<void> {
    const next = this.#last.then(async () => {
      const change = this.#ledger.nextChange();
      if (change === null) return;
      const { prunedUntil, ...others } = change;
      try {
        await this.#store.write({ ...others, memory: { prunedUntil } });
      } catch (error) {
        if (error instanceof StoreRefusedError) this.#ledger.giveBack(change);
        throw error;
      }
    });
    this.#last = next.catch(() => this.#flush());
    return next;
  }
}
