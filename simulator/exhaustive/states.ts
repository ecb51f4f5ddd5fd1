/**
 * Copies and compares states, which are graphs of objects, arrays, maps and sets. A frozen object and a function are
 * taken to be constant: copies share them. Private fields must have been opened, see `worker.ts`.
 */

type Fields = Record<string, unknown>;

function isConstant(value: object): boolean {
  return Object.isFrozen(value);
}

export function copyState<State extends object>(state: State): State {
  return copy(state, new Map()) as State;
}

function copy(value: unknown, copies: Map<object, object>): unknown {
  if (typeof value !== 'object' || value === null) return value;
  const known = copies.get(value);
  if (known !== undefined) return known;
  if (isConstant(value)) return value;
  if (Array.isArray(value)) {
    const array = new Array<unknown>(value.length);
    copies.set(value, array);
    for (let i = 0; i < value.length; i++) array[i] = copy(value[i], copies);
    return array;
  }
  if (value instanceof Map) {
    const map = new Map<unknown, unknown>();
    copies.set(value, map);
    for (const [key, each] of value) map.set(copy(key, copies), copy(each, copies));
    return map;
  }
  if (value instanceof Set) {
    const set = new Set<unknown>();
    copies.set(value, set);
    for (const each of value) set.add(copy(each, copies));
    return set;
  }
  if (ArrayBuffer.isView(value)) return (value as Int32Array).slice();
  // A weak map cannot be read, so it can only be a cache.
  if (value instanceof WeakMap) return new WeakMap();
  const object = Object.create(Object.getPrototypeOf(value)) as Fields;
  copies.set(value, object);
  for (const name in value) object[name] = copy((value as Fields)[name], copies);
  return object;
}

/** What follows in the stream of numbers that a fingerprint is made of. */
const TAG = { atom: 1, seen: 2, array: 3, map: 4, set: 5, integer: 6, end: 7 } as const;

/** Gives equal states the same number of 53 bits. Among ten million states, two share one by chance once in 200 searches. */
export class Fingerprints {
  readonly #ignored: ReadonlySet<string>;
  /** A number for each text, constant and other value without parts. */
  readonly #atoms = new Map<unknown, number>();
  /** The objects of the current state, in the order in which they were met. */
  #seen = new Map<object, number>();
  #high = 0;
  #low = 0;

  /** @param ignored names of fields that do not count */
  constructor(ignored: readonly string[]) {
    this.#ignored = new Set(ignored.map((name) => name.replace('#', '$')));
  }

  of(state: object): number {
    this.#seen = new Map();
    this.#high = 0x9e3779b9;
    this.#low = 0x7f4a7c15;
    this.#walk(state);
    this.#add(TAG.end, 0);
    return (this.#high >>> 11) * 2 ** 32 + (this.#low >>> 0);
  }

  #walk(value: unknown): void {
    // Each core makes its own closures, over things that are constant.
    if (typeof value === 'function') return;
    if (typeof value === 'number' && value === (value & 0xffffff)) {
      this.#add(TAG.integer, value);
      return;
    }
    if (typeof value !== 'object' || value === null || isConstant(value)) {
      this.#add(TAG.atom, this.#atomOf(value));
      return;
    }
    const place = this.#seen.get(value);
    if (place !== undefined) {
      this.#add(TAG.seen, place);
      return;
    }
    this.#seen.set(value, this.#seen.size);
    if (Array.isArray(value) || ArrayBuffer.isView(value)) {
      const array = value as readonly unknown[];
      this.#add(TAG.array, array.length);
      for (const each of array) this.#walk(each);
    } else if (value instanceof Map) {
      this.#add(TAG.map, value.size);
      for (const [key, each] of value) {
        this.#walk(key);
        this.#walk(each);
      }
    } else if (value instanceof Set) {
      this.#add(TAG.set, value.size);
      for (const each of value) this.#walk(each);
    } else this.#walkFields(value as Fields);
  }

  #walkFields(object: Fields): void {
    // The place of an object and its values say what it is, so the names of its fields do not count.
    for (const name in object) if (!this.#ignored.has(name)) this.#walk(object[name]);
    this.#add(TAG.end, 0);
  }

  #atomOf(value: unknown): number {
    let atom = this.#atoms.get(value);
    if (atom === undefined) {
      atom = this.#atoms.size;
      this.#atoms.set(value, atom);
    }
    return atom;
  }

  /** Two lanes of multiplication and shifts, with the constants of MurmurHash3's finalizer. */
  #add(tag: number, number: number): void {
    const word = (number << 3) | tag;
    const low = Math.imul(this.#low ^ word, 0x85ebca6b);
    const high = Math.imul(this.#high + word, 0xc2b2ae35);
    this.#low = (low ^ (low >>> 13)) + this.#high;
    this.#high = high ^ (high >>> 16);
  }
}
