import { signersOf } from './statements.ts';
import type { Ballot, NodeIndex, Report } from './types.ts';

const NONE: readonly never[] = [];

/**
 * The ballots or reports that each node has signed. Nodes that always signed together share one list, so a joint
 * statement is examined once.
 */
export class Signed<Item extends Ballot | Report> {
  readonly #stakes: readonly number[];
  readonly #lists: (readonly Item[])[];

  constructor(stakes: readonly number[]) {
    this.#stakes = stakes;
    this.#lists = new Array(stakes.length).fill(NONE);
  }

  /** Total stake of the nodes that have signed anything. */
  stake = 0;

  has(signer: NodeIndex): boolean {
    return this.#lists[signer] !== NONE;
  }

  /**
   * @param counts decides whether the item counts for a signer, given the items that the signer signed earlier
   * @returns the stake of the signers for which it counts
   */
  add(item: Item, counts: (earlier: readonly Item[], signer: NodeIndex) => boolean): number {
    let earlier: readonly Item[] | null = null;
    let later: readonly Item[] | null = null;
    let stake = 0;
    for (const signer of signersOf(item)) {
      const list = this.#lists[signer]!;
      if (list !== earlier) later = counts(list, signer) ? [...list, item] : null;
      earlier = list;
      if (later === null) continue;
      this.#lists[signer] = later;
      stake += this.#stakes[signer]!;
      if (list === NONE) this.stake += this.#stakes[signer]!;
    }
    return stake;
  }
}
