import { setTimeout as delay } from 'node:timers/promises';
import type { Logger } from '../../kit/logger.ts';
import { type DiskChange, Ledger, type OnEffect } from '../core/ledger.ts';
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
/** Operations of other nodes are collected for this long before they get a sync of their own. */
const GATHER_MS = 100;
/** Up to this number of them are written with a client's change, which they delay by less than a sync of their own would. */
const SHARING_MAX = 64;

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
  /** Changes of the ledger that are being written, or wait for their turn. */
  #begun = 0;
  /** When the ledger last handed over what the disk lacks. */
  #handedMs = 0;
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
      const isShared = this.#begun === 0 && this.#ledger.backlog <= SHARING_MAX;
      await (isShared ? this.#writeNext(entries) : this.#write(entries, null));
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
      await this.#gather();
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

  /** Until the ledger has handed nothing over for `GATHER_MS`: no operation waits longer. */
  async #gather(): Promise<void> {
    let sinceMs = performance.now();
    while (!this.#isClosing) {
      await delay(Math.max(1, Math.round(sinceMs + GATHER_MS - performance.now())));
      if (this.#handedMs <= sinceMs) return;
      sinceMs = this.#handedMs;
    }
  }

  /** Writes what the disk lacks, after the previous change was stored or given back. @param own operations of clients, for the same transaction */
  #writeNext(own: readonly Entry[] = []): Promise<void> {
    this.#begun += 1;
    const next = this.#last.then(async () => {
      const change = this.#ledger.nextChange();
      this.#handedMs = performance.now();
      try {
        if (change !== null || own.length > 0) await this.#write(own, change);
      } catch (error) {
        if (change !== null && error instanceof StoreRefusedError) this.#ledger.giveBack(change);
        throw error;
      } finally {
        this.#begun -= 1;
      }
    });
    this.#last = next.catch(() => this.#flush());
    return next;
  }

  #write(own: readonly Entry[], change: DiskChange | null): Promise<void> {
    // The operations may depend on removals having been forgotten, so both are stored together.
    const memory = { prunedUntil: this.replica.prunedUntil };
    return this.#store.write({ add: [...(change?.add ?? []), ...own], remove: change?.remove, memory });
  }
}
