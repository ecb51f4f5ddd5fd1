import { inputsOf } from '../inputs.ts';
import type { Id, Spending } from '../types.ts';

/** Which transactions hold their inputs between two checkpoints. An input that is taken is never freed. */
export class InputLocks {
  readonly #taken: Set<string>;
  readonly #holders: Set<Id>;

  /**
   * @param locked the transactions that were locked before
   * @param contested those that the last checkpoint left contested: no further transaction gets their inputs
   */
  constructor(locked: readonly Spending[], contested: readonly Spending[]) {
    this.#holders = new Set(locked.map(({ id }) => id));
    const spenders = new Map<string, Id>();
    for (const transaction of locked)
      for (const input of inputsOf(transaction)) {
        const earlier = spenders.get(input) ?? transaction.id;
        spenders.set(input, transaction.id);
        if (earlier === transaction.id) continue;
        // In an archive of format 1, the nodes of a process may have reported rivals. Then neither gets a vote.
        this.#holders.delete(earlier);
        this.#holders.delete(transaction.id);
      }
    this.#taken = new Set([...spenders.keys(), ...contested.flatMap(inputsOf)]);
  }

  holds(transaction: Id): boolean {
    return this.#holders.has(transaction);
  }

  /** Gives a transaction its inputs if all are free. @returns whether it holds them now */
  take(transaction: Spending): boolean {
    if (this.holds(transaction.id)) return true;
    const inputs = inputsOf(transaction);
    if (inputs.some((input) => this.#taken.has(input))) return false;
    for (const input of inputs) this.#taken.add(input);
    this.#holders.add(transaction.id);
    return true;
  }
}
