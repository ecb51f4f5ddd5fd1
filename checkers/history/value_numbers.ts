/** Stands for a key, a value or a list that is missing. */
export const NONE = -1;

/** A key with more values gets a map. Most keys have one or two, and a map for each would take most of a history's memory. */
const LISTED_MAX = 8;
const END = -1;

/** Numbers the pairs of key and value, from 0. */
export class ValueNumbers {
  /** The value of each number. */
  readonly names: string[] = [];
  /** By number: the number before it with the same key. */
  readonly #previous: number[] = [];
  /** By key: its latest number, or all its numbers. */
  readonly #ofKey: (number | Map<string, number>)[] = [];

  /** Returns a new number that belongs to no key. */
  add(value: string): number {
    this.#previous.push(END);
    return this.names.push(value) - 1;
  }

  numberOf(key: number, value: string): number {
    const known = this.#ofKey[key] ?? END;
    if (typeof known !== 'number') return known.get(value) ?? known.set(value, this.add(value)).get(value)!;
    let count = 0;
    for (let at = known; at !== END; at = this.#previous[at]!, count++) if (this.names[at] === value) return at;
    const number = this.add(value);
    this.#previous[number] = known;
    this.#ofKey[key] = count < LISTED_MAX ? number : this.#mapFrom(number);
    return number;
  }

  #mapFrom(latest: number): Map<string, number> {
    const numbers = new Map<string, number>();
    for (let at = latest; at !== END; at = this.#previous[at]!) numbers.set(this.names[at]!, at);
    return numbers;
  }
}
