import { assert } from '../../../basics/assert.ts';
import { type Count, Totals } from './totals.ts';

export type Sign = 1 | -1;

/** A join-irreducible state: what one actor has added or subtracted. The join of all parts of a state is that state. */
export interface Part {
  /** The actor's index. */
  readonly actor: number;
  readonly sign: Sign;
  readonly count: Count;
}

/**
 * A PN-Counter (Shapiro et al. 2011, specification 7) over indices of actors. States are joined by the greater count of each actor, so
 * that order, repetition and loss of deltas change nothing once the last one has arrived.
 */
export class PnCounter {
  readonly #added = new Totals();
  readonly #subtracted = new Totals();

  /** @param by an integer in 0…2^53 − 1, here and below */
  increment(actor: number, by: number): void {
    assert(Number.isSafeInteger(by) && by >= 0, `an amount of ${by}: requires an integer in 0…2^53 − 1`);
    this.#added.add(actor, by);
  }

  decrement(actor: number, by: number): void {
    assert(Number.isSafeInteger(by) && by >= 0, `an amount of ${by}: requires an integer in 0…2^53 − 1`);
    this.#subtracted.add(actor, by);
  }

  value(): bigint {
    return this.#added.sum() - this.#subtracted.sum();
  }

  at(actor: number, sign: Sign): Count {
    return this.#totals(sign).at(actor);
  }

  /** Joins one part. @returns false when it was contained already */
  join({ actor, sign, count }: Part): boolean {
    return this.#totals(sign).raise(actor, count);
  }

  merge(other: PnCounter): void {
    this.#added.merge(other.#added);
    this.#subtracted.merge(other.#subtracted);
  }

  /**
   * The parts of this state that another one does not contain: joined to it they make up for the whole difference, and none of them is
   * redundant (Enes et al. 2019, "Efficient Synchronization of State-based CRDTs", Δ). All parts when there is no other.
   */
  partsBeyond(known?: PnCounter): Part[] {
    const parts: Part[] = [];
    for (const sign of [1, -1] as const) {
      const totals = this.#totals(sign);
      for (let actor = 0; actor < totals.length; actor++) {
        const count = totals.at(actor);
        if (isGreater(count, known?.at(actor, sign) ?? NOTHING)) parts.push({ actor, sign, count });
      }
    }
    return parts;
  }

  /** An actor's parts become another one's; the value stays. No state in which the first one still has them may be joined afterwards. */
  fold(from: number, into: number): void {
    this.#added.fold(from, into);
    this.#subtracted.fold(from, into);
  }

  #totals(sign: Sign): Totals {
    return sign === 1 ? this.#added : this.#subtracted;
  }
}

const NOTHING: Count = { high: 0, low: 0 };

function isGreater(one: Count, other: Count): boolean {
  return one.high > other.high || (one.high === other.high && one.low > other.low);
}
