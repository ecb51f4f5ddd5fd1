/**
 * Random choices that leave nothing out for long. Each question has a deck of cards, which is dealt to its end before it
 * is filled again. With dice, a search of twenty trials would often miss a whole kind of fault.
 */
import type { Prng } from '../../../kit/prng.ts';

/** A value, and how many cards show it. */
export type Cards<T> = readonly (readonly [value: T, count: number])[];

export class Decks {
  readonly #random: Prng;
  /** By question and value: the cards dealt since the deck was filled. */
  readonly #dealt = new Map<string, Map<string, number>>();

  constructor(random: Prng) {
    this.#random = random;
  }

  /**
   * The first card of each value comes before the third of any, and values with many cards tend to come early.
   * @param cards may differ between calls; at least one has a count above 0
   */
  deal<T>(question: string, cards: Cards<T>): T {
    const dealt = this.#dealt.get(question) ?? new Map<string, number>();
    this.#dealt.set(question, dealt);
    const keyOf = (value: T) => JSON.stringify([value]);
    const timesOf = (value: T) => dealt.get(keyOf(value)) ?? 0;
    if (cards.every(([value, count]) => timesOf(value) >= count))
      for (const [value] of cards) dealt.delete(keyOf(value));
    const left = cards.filter(([value, count]) => timesOf(value) < count);
    const hasNew = left.some(([value]) => timesOf(value) === 0);
    const open = left.filter(([value]) => !hasNew || timesOf(value) < 2);
    const value = roll(
      this.#random,
      open.map(([each, count]) => [each, count - timesOf(each)]),
    );
    dealt.set(keyOf(value), timesOf(value) + 1);
    return value;
  }
}

/** One of the values, each as likely as its count says, whatever was chosen before. */
export function roll<T>(random: Prng, cards: Cards<T>): T {
  return random.pick(cards.flatMap(([value, count]) => Array.from({ length: count }, () => value)));
}

/** One card for each value. */
export function evenly<T>(values: readonly T[]): Cards<T> {
  return values.map((value) => [value, 1]);
}
