import { idOfKey, type KeyUse, type KeyWords } from './key_table.ts';
import type { JournalPlace } from './messages.ts';
import type { Operation } from './operation.ts';

/** Sums of the operations that a node has acknowledged and that are not in the stream yet. Reads include them. */
export class Promises {
  /** In the order of the journal. */
  readonly #open = new Set<Operation>();
  readonly #sums = new Map<string, { operations: number; amount: bigint }>();
  readonly #byKey = new Map<string, Operation>();
  /** How many different requests have each key. */
  readonly #uses = new Map<string, number>();

  /** Records that an operation will count. If two operations have the same key and request, only the first counts. */
  make(operation: Operation): void {
    const { name, amount, key } = operation;
    if (key !== undefined) {
      const id = idOfKey(key);
      if (this.#byKey.has(id)) return;
      this.#byKey.set(id, operation);
      this.#countUses(key, 1);
    }
    this.#open.add(operation);
    const sum = this.#sums.get(name) ?? { operations: 0, amount: 0n };
    this.#sums.set(name, { operations: sum.operations + 1, amount: sum.amount + BigInt(amount) });
  }

  /** It is counted, or never will be. */
  end(operation: Operation): void {
    if (!this.#open.delete(operation)) return;
    const { name, amount, key } = operation;
    if (key !== undefined) {
      this.#byKey.delete(idOfKey(key));
      this.#countUses(key, -1);
    }
    const { operations, amount: before } = this.#sums.get(name)!;
    if (operations === 1) this.#sums.delete(name);
    else this.#sums.set(name, { operations: operations - 1, amount: before - BigInt(amount) });
  }

  /** They are counted in their order: it looks no further than the first that is not. */
  endCounted(isCounted: (place: JournalPlace) => boolean): void {
    for (const operation of this.#open) {
      if (!isCounted(operation.journal!)) return;
      this.end(operation);
    }
  }

  /** Ends those with these keys that are counted, here or at another node. A node that refused one has not counted it. */
  endKeys(keyed: readonly Pick<Operation, 'key'>[], isKnown: (key: KeyWords) => boolean): void {
    if (this.#byKey.size === 0) return;
    for (const { key } of keyed) {
      const operation = this.#byKey.get(idOfKey(key!));
      if (operation !== undefined && isKnown(key!)) this.end(operation);
    }
  }

  /** Those that were counted under their keys will not count again. */
  endKnown(isKnown: (key: KeyWords) => boolean): void {
    for (const operation of this.#byKey.values()) if (isKnown(operation.key!)) this.end(operation);
  }

  /** Undefined when there is none for that counter. */
  of(name: string): bigint | undefined {
    return this.#sums.get(name)?.amount;
  }

  look(key: KeyWords): KeyUse {
    if (this.#uses.size === 0 || !this.#uses.has(withoutRequest(key))) return 'unknown';
    return this.#byKey.has(idOfKey(key)) ? 'same' : 'other';
  }

  #countUses(key: KeyWords, change: number): void {
    const id = withoutRequest(key);
    const uses = (this.#uses.get(id) ?? 0) + change;
    if (uses === 0) this.#uses.delete(id);
    else this.#uses.set(id, uses);
  }
}

function withoutRequest(key: KeyWords): string {
  return key.slice(0, 3).join();
}
