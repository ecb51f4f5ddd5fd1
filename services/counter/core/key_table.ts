import { assert } from '../../../basics/assert.ts';
import { HashSum } from '../../../basics/hash.ts';

/** Four 32-bit words: 96 bits of the hash of an idempotency key, and 32 of what was asked for with it. */
export type KeyWords = readonly [number, number, number, number];

/** Whether a key was used before, and if so, with which request. */
export type KeyUse = 'unknown' | 'same' | 'other';

const WORDS = 4;
const EMPTY = -1;

/**
 * The idempotency keys of the last operations, the oldest of which make room for new ones. Part of the replicated state: every replica has
 * the same keys at the same place of the stream.
 */
export class KeyTable {
  readonly #capacity: number;
  #words = new Uint32Array(64 * WORDS);
  /** Rows by hash, linear probing, at most half full. */
  #rows = new Int32Array(128).fill(EMPTY);
  /** Row of the oldest key. */
  #first = 0;
  #size = 0;
  readonly #hash = new HashSum();

  /** @param capacity a power of two of at least 64 */
  constructor(capacity: number) {
    assert(
      capacity >= 64 && Number.isInteger(Math.log2(capacity)),
      `capacity ${capacity}: requires a power of two ≥ 64`,
    );
    this.#capacity = capacity;
  }

  get size(): number {
    return this.#size;
  }

  /** A hash of all keys in the table, independent of their order. */
  get hash(): string {
    return this.#hash.toString();
  }

  /** Looks up a key. `other` means that the key is known, but only with different requests. */
  look(key: KeyWords): KeyUse {
    const mask = this.#rows.length - 1;
    let use: KeyUse = 'unknown';
    for (let slot = key[0] & mask; this.#rows[slot] !== EMPTY; slot = (slot + 1) & mask) {
      const found = this.#compare(this.#rows[slot]!, key);
      if (found === 'same') return found;
      if (found === 'other') use = found;
    }
    return use;
  }

  /** The table must not have the key with this request. It may have it with others. */
  add(key: KeyWords): void {
    if (this.#size === this.#capacity) this.#removeOldest();
    else if ((this.#size + 1) * WORDS > this.#words.length) this.#grow();
    const row = (this.#first + this.#size) % (this.#words.length / WORDS);
    this.#words.set(key, row * WORDS);
    this.#rows[this.#slotOf(key)] = row;
    this.#size += 1;
    this.#hash.add({ hi: key[0], lo: key[1] });
  }

  /** The oldest first. */
  *keys(): Iterable<KeyWords> {
    for (let place = 0; place < this.#size; place++)
      yield this.#keyAt((this.#first + place) % (this.#words.length / WORDS));
  }

  #keyAt(row: number): KeyWords {
    const [a, b, c, d] = this.#words.subarray(row * WORDS, (row + 1) * WORDS);
    return [a!, b!, c!, d!];
  }

  /** The slot that holds the key with its request, or the empty slot where it would go. */
  #slotOf(key: KeyWords): number {
    const mask = this.#rows.length - 1;
    let slot = key[0] & mask;
    for (; ; slot = (slot + 1) & mask) {
      const row = this.#rows[slot]!;
      if (row === EMPTY || this.#compare(row, key) === 'same') return slot;
    }
  }

  #compare(row: number, key: KeyWords): KeyUse {
    const words = this.#words;
    const at = row * WORDS;
    if (words[at] !== key[0] || words[at + 1] !== key[1] || words[at + 2] !== key[2]) return 'unknown';
    return words[at + 3] === key[3] ? 'same' : 'other';
  }

  #removeOldest(): void {
    const key = this.#keyAt(this.#first);
    this.#vacate(this.#slotOf(key));
    this.#hash.remove({ hi: key[0], lo: key[1] });
    this.#first = (this.#first + 1) % this.#capacity;
    this.#size -= 1;
  }

  /** Moves what stands behind the slot forward, so that no search ends too early (Knuth, volume 3, algorithm 6.4R). */
  #vacate(hole: number): void {
    const mask = this.#rows.length - 1;
    let empty = hole;
    for (let slot = (hole + 1) & mask; this.#rows[slot] !== EMPTY; slot = (slot + 1) & mask) {
      const wanted = this.#words[this.#rows[slot]! * WORDS]! & mask;
      if (((slot - wanted) & mask) < ((slot - empty) & mask)) continue;
      this.#rows[empty] = this.#rows[slot]!;
      empty = slot;
    }
    this.#rows[empty] = EMPTY;
  }

  /** Only before the first key has made room, when the oldest one is in row 0. */
  #grow(): void {
    const words = new Uint32Array(this.#words.length * 2);
    words.set(this.#words);
    this.#words = words;
    this.#rows = new Int32Array((words.length / WORDS) * 2).fill(EMPTY);
    for (let row = 0; row < this.#size; row++) this.#rows[this.#slotOf(this.#keyAt(row))] = row;
  }
}

/** Formats a key as 32 hexadecimal digits. */
export function idOfKey(key: KeyWords): string {
  return key.map((word) => word.toString(16).padStart(8, '0')).join('');
}
