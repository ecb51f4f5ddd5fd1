/** Finds many values in one pass over a text. A load test may have the passwords of thousands of users. */
import type { FoundSecret } from './secret_patterns.ts';

/** A value is looked up by this many characters at its start. A shorter one is not found. */
export const PREFIX_LENGTH = 4;
const BITS_PER_CHARACTER = 4;
const BUCKETS = 2 ** (PREFIX_LENGTH * BITS_PER_CHARACTER);

/** What the search has to know of a value. The key is the value itself, or a digest of it. */
export type SearchEntry = readonly [bucket: number, length: number, key: string, name: string];

export class ValueSearch {
  readonly #keyOf: (value: string) => string;
  readonly #names = new Map<string, string>();
  /** The lengths of the values in each bucket. */
  readonly #lengths = new Map<number, Set<number>>();
  /** The keys of `#lengths`, in a form that is quicker to ask. */
  readonly #isUsed = new Uint8Array(BUCKETS);

  constructor(keyOf = (value: string) => value) {
    this.#keyOf = keyOf;
  }

  entryOf(value: string, name: string): SearchEntry {
    let bucket = 0;
    for (let at = 0; at < PREFIX_LENGTH; at++) bucket = nextBucket(bucket, value.charCodeAt(at));
    return [bucket, value.length, this.#keyOf(value), name];
  }

  add([bucket, length, key, name]: SearchEntry): void {
    this.#lengths.set(bucket, (this.#lengths.get(bucket) ?? new Set<number>()).add(length));
    this.#isUsed[bucket] = 1;
    this.#names.set(key, name);
  }

  /** Returns all matches from left to right. They may overlap. */
  find(text: string): FoundSecret[] {
    if (this.#names.size === 0) return [];
    const found = [];
    const isUsed = this.#isUsed;
    let bucket = 0;
    for (let last = 0; last < text.length; last++) {
      bucket = nextBucket(bucket, text.charCodeAt(last));
      const at = last + 1 - PREFIX_LENGTH;
      if (isUsed[bucket] === 0 || at < 0) continue;
      for (const length of this.#lengths.get(bucket)!) {
        if (at + length > text.length) continue;
        const value = text.slice(at, at + length);
        const name = this.#names.get(this.#keyOf(value));
        if (name !== undefined) found.push({ name, value, at });
      }
    }
    return found;
  }
}

/** Earlier characters are shifted out, so the bucket is that of the last few. Stored runs depend on this function. */
function nextBucket(bucket: number, character: number): number {
  return ((bucket << BITS_PER_CHARACTER) ^ character) & (BUCKETS - 1);
}
