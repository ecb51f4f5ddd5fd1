/**
 * The steps of a history's transactions, as columns of numbers. A list is read again and again as it grows, so lists
 * are nodes of a prefix tree: a read takes 9 bytes however long its list is, and equal lists have equal numbers.
 */
import type { Step } from '../types/findings.ts';
import { NONE, type ValueNumbers } from './value_numbers.ts';

/** The number of the empty list, under every key. */
const EMPTY_LIST = 0;

export interface Steps {
  /** The steps of row `r` are `offsets[r] … offsets[r + 1] - 1`. */
  readonly offsets: Int32Array;
  /** By step: 1 for a read, 0 for an append. */
  readonly isRead: Uint8Array;
  /** By step: the number of the key. */
  readonly keys: Int32Array;
  /** By step: the number of the appended value, or of the list that was read; {@link NONE} for a read without an answer. */
  readonly items: Int32Array;
  /** By list: the list without its last value, which has a smaller number; that value; and the length. */
  readonly listParents: Int32Array;
  readonly listValues: Int32Array;
  readonly listLengths: Int32Array;
}

interface NamedSteps {
  readonly steps: Steps;
  readonly keyNames: readonly string[];
  readonly valueNames: readonly string[];
}

/** Converts the steps of a row back. */
export function stepsAt({ steps, keyNames, valueNames }: NamedSteps, row: number): Step[] {
  const found: Step[] = [];
  for (let step = steps.offsets[row]!; step < steps.offsets[row + 1]!; step++) {
    const key = keyNames[steps.keys[step]!]!;
    const item = steps.items[step]!;
    if (steps.isRead[step] === 0) found.push(['append', key, valueNames[item]!]);
    else found.push(['read', key, item === NONE ? null : valuesOf(steps, item).map((value) => valueNames[value]!)]);
  }
  return found;
}

/** Returns the numbers of a list's values, from the first to the last. */
export function valuesOf({ listParents, listValues }: Steps, list: number): number[] {
  const values: number[] = [];
  for (let at = list; at !== EMPTY_LIST; at = listParents[at]!) values.push(listValues[at]!);
  return values.reverse();
}

/** Takes the steps of one row after the other. */
export class StepsBuilder {
  readonly #keyNumber: (key: string) => number;
  readonly #valueNumbers: ValueNumbers;
  readonly #offsets = new Column(0);
  readonly #isRead = new Column();
  readonly #keys = new Column();
  readonly #items = new Column();
  readonly #listParents = new Column(NONE);
  readonly #listValues = new Column(NONE);
  readonly #listLengths = new Column(0);
  /** By value: the first list that ended with it. In a correct history there is no other. */
  readonly #firstLists = new Column();
  /** The other lists, by parent and value. */
  readonly #otherLists = new Map<string, number>();
  /** By key: a list that was read, as the numbers of its prefixes. The next read most likely begins with it. */
  readonly #paths: number[][] = [];

  constructor(keyNumber: (key: string) => number, valueNumbers: ValueNumbers) {
    this.#keyNumber = keyNumber;
    this.#valueNumbers = valueNumbers;
  }

  /** @param steps undefined for a row that is no transaction */
  add(steps: readonly Step[] | undefined): void {
    if (steps !== undefined) for (const step of steps) this.#addStep(step);
    this.#offsets.push(this.#keys.length);
  }

  finish(): Steps {
    return {
      offsets: this.#offsets.copy(),
      isRead: new Uint8Array(this.#isRead.copy()),
      keys: this.#keys.copy(),
      items: this.#items.copy(),
      listParents: this.#listParents.copy(),
      listValues: this.#listValues.copy(),
      listLengths: this.#listLengths.copy(),
    };
  }

  #addStep([kind, name, item]: Step): void {
    const key = this.#keyNumber(String(name));
    this.#keys.push(key);
    this.#isRead.push(kind === 'read' ? 1 : 0);
    if (kind === 'append') this.#items.push(this.#valueNumbers.numberOf(key, String(item)));
    else this.#items.push(item === null ? NONE : this.#listOf(key, item));
  }

  #listOf(key: number, texts: readonly string[]): number {
    const { names } = this.#valueNumbers;
    while (this.#paths.length <= key) this.#paths.push([]);
    const path = this.#paths[key]!;
    let list = EMPTY_LIST;
    for (let index = 0; index < texts.length; index++) {
      const text = String(texts[index]);
      if (index === path.length || names[this.#listValues.at(path[index]!)] !== text) {
        if (index < path.length) path.length = index;
        path.push(this.#extended(list, this.#valueNumbers.numberOf(key, text)));
      }
      list = path[index]!;
    }
    return list;
  }

  /** Returns the number of the list that is `parent` followed by `value`. */
  #extended(parent: number, value: number): number {
    while (this.#firstLists.length <= value) this.#firstLists.push(NONE);
    if (this.#firstLists.at(value) === NONE) this.#firstLists.set(value, this.#newList(parent, value));
    const first = this.#firstLists.at(value);
    if (this.#listParents.at(first) === parent) return first;
    const name = `${parent} ${value}`;
    if (!this.#otherLists.has(name)) this.#otherLists.set(name, this.#newList(parent, value));
    return this.#otherLists.get(name)!;
  }

  #newList(parent: number, value: number): number {
    this.#listParents.push(parent);
    this.#listValues.push(value);
    this.#listLengths.push(this.#listLengths.at(parent) + 1);
    return this.#listParents.length - 1;
  }
}

/** A growing array of integers. */
class Column {
  length = 0;
  #numbers = new Int32Array(16);

  constructor(...first: number[]) {
    for (const number of first) this.push(number);
  }

  at(index: number): number {
    return this.#numbers[index]!;
  }

  set(index: number, number: number): void {
    this.#numbers[index] = number;
  }

  push(number: number): void {
    if (this.length === this.#numbers.length) {
      const larger = new Int32Array(this.length * 2);
      larger.set(this.#numbers);
      this.#numbers = larger;
    }
    this.#numbers[this.length++] = number;
  }

  copy(): Int32Array {
    return this.#numbers.slice(0, this.length);
  }
}
