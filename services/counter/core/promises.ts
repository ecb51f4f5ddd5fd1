import { idOfKey, type KeyWords } from './key_table.ts';
import type { JournalPlace } from './messages.ts';
import type { Operation } from './operation.ts';

/** Sums of the operations that a node has acknowledged and that are not in the stream yet. Reads include them. */
export class Promises {
  /** In the order of the journal. */
  readonly #open = new Set<Operation>();
  readonly #sums = new Map<string, { operations: number; amount: bigint }>();
  readonly #byKey = new Map<string, Operation>();

  /** Records that an operation will count. If two operations have the same key, only the first counts. */
  make(operation: Operation): void {
    const { name, amount, key } = operation;
    if (key !== undefined) {
      const id = idOfKey(key);
      if (this.#byKey.has(id)) return;
      this.#byKey.set(id, operation);
    }
    this.#open.add(operation);
    const sum = this.#sums.get(name) ?? { operations: 0, amount: 0n };
    this.#sums.set(name, { operations: sum.operations + 1, amount: sum.amount + BigInt(amount) });
  }

  /** It is counted, or never will be. */
  end(operation: Operation): void {
    if (!this.#open.delete(operation)) return;
    const { name, amount, key } = operation;
    if (key !== undefined) this.#byKey.delete(idOfKey(key));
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

  /** Operations with these keys are counted, here or at another node. */
  endKeys(keyed: readonly Pick<Operation, 'key'>[]): void {
    if (this.#byKey.size === 0) return;
    for (const { key } of keyed) {
      const operation = this.#byKey.get(idOfKey(key!));
      if (operation !== undefined) this.end(operation);
    }
  }

  /** Those whose keys were seen before will not count. */
  endKnown(isKnown: (key: KeyWords) => boolean): void {
    for (const operation of this.#byKey.values()) if (isKnown(operation.key!)) this.end(operation);
  }

  /** Undefined when there is none for that counter. */
  of(name: string): bigint | undefined {
    return this.#sums.get(name)?.amount;
  }
}
