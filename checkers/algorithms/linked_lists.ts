import { zeroedInt32s } from './zeroed.ts';

/** Lists of the numbers below `count`, each in at most one list. Removals are undone in reverse order: Knuth's dancing links. */
export class LinkedLists {
  readonly #count: number;
  /** The links of each number come first, and then those of each list's head. */
  readonly #next: Int32Array;
  readonly #previous: Int32Array;

  constructor(count: number, lists: number) {
    this.#count = count;
    this.#next = zeroedInt32s(count + lists);
    this.#previous = zeroedInt32s(count + lists);
    for (let head = count; head < count + lists; head++) {
      this.#next[head] = head;
      this.#previous[head] = head;
    }
  }

  /** Returns the list's first number, or `count` or more if it is empty. */
  first(list: number): number {
    return this.#next[this.#count + list]!;
  }

  /** Returns the next number, also after one that was just removed, or `count` or more at the end. */
  after(number: number): number {
    return this.#next[number]!;
  }

  append(list: number, number: number): void {
    this.#next[number] = this.#count + list;
    this.#previous[number] = this.#previous[this.#count + list]!;
    this.restore(number);
  }

  remove(number: number): void {
    this.#next[this.#previous[number]!] = this.#next[number]!;
    this.#previous[this.#next[number]!] = this.#previous[number]!;
  }

  restore(number: number): void {
    this.#next[this.#previous[number]!] = number;
    this.#previous[this.#next[number]!] = number;
  }
}
