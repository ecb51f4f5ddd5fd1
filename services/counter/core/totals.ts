import { assert } from '../../../basics/assert.ts';

/** A double is exact below this. */
const WORD = 2 ** 53;

/** An exact count: `high · 2^53 + low`, with `low` below 2^53. */
export interface Count {
  readonly high: number;
  readonly low: number;
}

function countToBigInt({ high, low }: Count): bigint {
  return BigInt(high) * BigInt(WORD) + BigInt(low);
}

/**
 * One growing count for each actor, by the actor's index: a G-Counter (Shapiro et al. 2011, specification 6). Exact up to 2^106: what
 * passes 2^53 is carried into a second word, which is not there before.
 */
export class Totals {
  #low = new Float64Array(4);
  #high: Float64Array | null = null;

  /** How many actors there is room for: every greater index is 0. */
  get length(): number {
    return this.#low.length;
  }

  /** @param by an integer in 0…2^53 − 1 */
  add(actor: number, by: number): void {
    if (actor >= this.#low.length) this.#grow(actor);
    const sum = this.#low[actor]! + by;
    if (sum < WORD) this.#low[actor] = sum;
    else this.#carry(actor, by);
  }

  at(actor: number): Count {
    return { high: this.#high?.[actor] ?? 0, low: this.#low[actor] ?? 0 };
  }

  /** The greater one of both counts stays. @returns whether that was the new one */
  raise(actor: number, { high, low }: Count): boolean {
    if (actor >= this.#low.length) this.#grow(actor);
    const own = this.#high?.[actor] ?? 0;
    if (high < own || (high === own && low <= this.#low[actor]!)) return false;
    this.#low[actor] = low;
    if (high > 0) this.#wide()[actor] = high;
    return true;
  }

  /** The least upper bound of both, which takes the place of this one. */
  merge(other: Totals): void {
    const theirs = other.#low;
    if (theirs.length > this.#low.length) this.#grow(theirs.length - 1);
    if (this.#high !== null || other.#high !== null) {
      for (let actor = 0; actor < theirs.length; actor++) this.raise(actor, other.at(actor));
      return;
    }
    const own = this.#low;
    for (let actor = 0; actor < theirs.length; actor++) {
      const count = theirs[actor]!;
      if (count > own[actor]!) own[actor] = count;
    }
  }

  /** Moves an actor's count to another one, and leaves 0 behind: the sum is as before. */
  fold(from: number, into: number): void {
    const { high, low } = this.at(from);
    if (high === 0 && low === 0) return;
    this.add(into, low);
    if (high > 0) this.#wide()[into]! += high;
    this.#low[from] = 0;
    if (this.#high !== null) this.#high[from] = 0;
  }

  sum(): bigint {
    let low = 0;
    for (const count of this.#low) low += count;
    // Sums of doubles only grow: when the last one is exact, all were.
    if (this.#high === null && low < WORD) return BigInt(low);
    let sum = 0n;
    for (let actor = 0; actor < this.#low.length; actor++) sum += countToBigInt(this.at(actor));
    return sum;
  }

  #carry(actor: number, by: number): void {
    this.#low[actor]! -= WORD - by;
    this.#wide()[actor]! += 1;
  }

  #wide(): Float64Array {
    this.#high ??= new Float64Array(this.#low.length);
    return this.#high;
  }

  #grow(actor: number): void {
    assert(Number.isSafeInteger(actor) && actor >= 0, `actor ${actor}: requires an index`);
    const length = Math.max(actor + 1, this.#low.length * 2);
    const grown = (column: Float64Array) => {
      const larger = new Float64Array(length);
      larger.set(column);
      return larger;
    };
    this.#low = grown(this.#low);
    if (this.#high !== null) this.#high = grown(this.#high);
  }
}

/** A count to which amounts are added one by one. */
export class RunningCount implements Count {
  high: number;
  low: number;

  constructor({ high, low }: Count) {
    this.high = high;
    this.low = low;
  }

  /** @param by an integer in 0…2^53 − 1 */
  add(by: number): void {
    const sum = this.low + by;
    if (sum < WORD) {
      this.low = sum;
      return;
    }
    this.low -= WORD - by;
    this.high += 1;
  }
}
