import { assert } from '../../../basics/assert.ts';
import type { Prng } from '../../../basics/prng.ts';

/** Units of stake that a sampler can tell apart. */
const STAKE_MAX = 2 ** 24;

/** Draws units of stake without replacement, so splitting stake among many names does not increase the chance to be drawn. */
export class StakeSampler {
  /** The owner of each unit, in any order. */
  readonly #units: Uint32Array;

  /** @param stakes of each validator, integers ≥ 0 with a sum in 1…2^24 */
  constructor(stakes: readonly number[]) {
    const total = stakes.reduce((sum, stake) => sum + stake, 0);
    assert(total >= 1 && total <= STAKE_MAX, `total stake = ${total}: requires 1…${STAKE_MAX}`);
    this.#units = new Uint32Array(total);
    let at = 0;
    for (const [owner, stake] of stakes.entries()) {
      this.#units.fill(owner, at, at + stake);
      at += stake;
    }
  }

  /** All units. */
  get total(): number {
    return this.#units.length;
  }

  /**
   * @param count at most `total`
   * @returns the owner of each unit drawn, one entry a unit; valid until the next draw
   */
  draw(count: number, random: Prng): Uint32Array {
    const units = this.#units;
    const { length } = units;
    // The beginning of a shuffle (Fisher and Yates): whatever order it starts from, all samples are equally likely.
    for (let i = 0; i < count; i++) {
      const j = random.integer(i, length);
      const drawn = units[j]!;
      units[j] = units[i]!;
      units[i] = drawn;
    }
    return units.subarray(0, count);
  }
}
