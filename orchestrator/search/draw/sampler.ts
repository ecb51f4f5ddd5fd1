/**
 * Weighted sampling without replacement. Each choice has a pool of values, which is drawn empty before it is filled
 * again. With independent draws, a search of twenty trials would often miss a whole kind of fault.
 */
import type { Prng } from '../../../basics/prng.ts';

/** Each value with its weight: the number of times that it is in the pool. */
export type Weights<T> = readonly (readonly [value: T, weight: number])[];

export class Sampler {
  readonly #random: Prng;
  /** For each choice, how often each value was drawn since the pool was filled. */
  readonly #drawn = new Map<string, Map<string, number>>();

  constructor(random: Prng) {
    this.#random = random;
  }

  /**
   * Draws a value. Heavy values come early, so that even a short search tries what matters most.
   * @param choice the name of the pool
   * @param weights may differ between calls; at least one weight is above 0
   * @param aheadMax how often a value may be drawn while another has not been drawn at all
   */
  draw<T>(choice: string, weights: Weights<T>, aheadMax = Number.POSITIVE_INFINITY): T {
    const drawn = this.#drawn.get(choice) ?? new Map<string, number>();
    this.#drawn.set(choice, drawn);
    const toKey = (value: T) => JSON.stringify([value]);
    const timesDrawn = (value: T) => drawn.get(toKey(value)) ?? 0;
    if (weights.every(([value, weight]) => timesDrawn(value) >= weight))
      for (const [value] of weights) drawn.delete(toKey(value));
    const left = weights.filter(([value, weight]) => timesDrawn(value) < weight);
    const hasNew = left.some(([value]) => timesDrawn(value) === 0);
    const allowed = left.filter(([value]) => !hasNew || timesDrawn(value) < aheadMax);
    const value = pickWeighted(
      this.#random,
      allowed.map(([each, weight]) => [each, (weight - timesDrawn(each)) ** 2]),
    );
    drawn.set(toKey(value), timesDrawn(value) + 1);
    return value;
  }
}

/** Picks a value with a probability in proportion to its weight. */
function pickWeighted<T>(random: Prng, weights: Weights<T>): T {
  return random.pick(weights.flatMap(([value, weight]) => Array.from({ length: weight }, () => value)));
}

/** Gives each value the weight 1. */
export function evenly<T>(values: readonly T[]): Weights<T> {
  return values.map((value) => [value, 1]);
}

/** The weights of a choice that is true once in so many draws. */
export function oneIn(draws: number): Weights<boolean> {
  return [
    [true, 1],
    [false, draws - 1],
  ];
}
