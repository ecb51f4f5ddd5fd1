/**
 * Random choices that leave nothing out for long. Each question has a deck of cards, which is dealt to its end before it
 * is filled again. With dice, a search of twenty trials would often miss a whole kind of fault.
 */
import type { Prng } from '../../basics/prng.ts';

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
   * Values with many cards come early, so that even a short search tries what matters most.
   * @param cards may differ between calls; at least one has a count above 0
   * @param lead the most cards of one value that are dealt before every value has had its turn
   */
  deal<T>(question: string, cards: Cards<T>, lead = Number.POSITIVE_INFINITY): T {
    const dealt = this.#dealt.get(question) ?? new Map<string, number>();
    this.#dealt.set(question, dealt);
    const keyOf = (value: T) => JSON.stringify([value]);
    const timesOf = (value: T) => dealt.get(keyOf(value)) ?? 0;
    if (cards.every(([value, count]) => timesOf(value) >= count))
      for (const [value] of cards) dealt.delete(keyOf(value));
    const left = cards.filter(([value, count]) => timesOf(value) < count);
    const hasNew = left.some(([value]) => timesOf(value) === 0);
    const open = left.filter(([value]) => !hasNew || timesOf(value) < lead);
    const value = roll(
      this.#random,
      open.map(([each, count]) => [each, (count - timesOf(each)) ** 2]),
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
