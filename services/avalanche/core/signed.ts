import { fail } from '../../../basics/assert.ts';
import { signersOf } from './statements.ts';
import type { Ballot, NodeIndex, Report } from './types.ts';

const NONE = -1;

/**
 * The ballots or reports that each node has signed, as chains of entries. Nodes that always signed together share one
 * chain, so a joint statement is examined once.
 */
export class Signed<Item extends Ballot | Report> {
  readonly #stakes: readonly number[];
  /** By signer: its last entry. */
  readonly #last: Int32Array;
  /** By entry: its item, and the entry before it. */
  readonly #items: Item[] = [];
  readonly #before: number[] = [];

  constructor(stakes: readonly number[]) {
    this.#stakes = stakes;
    this.#last = new Int32Array(stakes.length).fill(NONE);
  }

  /** Total stake of the nodes that have signed anything. */
  stake = 0;

  has(signer: NodeIndex): boolean {
    return this.#last[signer] !== NONE;
  }

  /**
   * @param counts decides whether the item counts for a signer that has signed others earlier; its first always does
   * @returns the stake of the signers for which it counts
   */
  add(item: Item, counts: (earlier: readonly Item[], signer: NodeIndex) => boolean): number {
    let earlier: number | null = null;
    let later = NONE;
    let stake = 0;
    for (const signer of signersOf(item)) {
      const last = this.#last[signer] ?? fail(`${signer} is not a validator`);
      if (last !== earlier)
        later = last === NONE || counts(this.#itemsUpTo(last), signer) ? this.#append(item, last) : NONE;
      earlier = last;
      if (later === NONE) continue;
      this.#last[signer] = later;
      stake += this.#stakes[signer]!;
      if (last === NONE) this.stake += this.#stakes[signer]!;
    }
    return stake;
  }

  #append(item: Item, before: number): number {
    this.#before.push(before);
    return this.#items.push(item) - 1;
  }

  /** In the order in which they came. */
  #itemsUpTo(entry: number): Item[] {
    const before = this.#before[entry]!;
    const item = this.#items[entry]!;
    return before === NONE ? [item] : [...this.#itemsUpTo(before), item];
  }
}
