/** Finds many values in one pass over a text. A load test may have the passwords of thousands of users. */

/** A value is looked up by this many characters at its start. A shorter one is not found. */
const PREFIX_LENGTH = 4;
const BITS_PER_CHARACTER = 5;
const HASHES = 2 ** (PREFIX_LENGTH * BITS_PER_CHARACTER);

export class ValueSearch {
  readonly #values = new Set<string>();
  /** The lengths of the values, the longest first, by the hash of their prefix. */
  readonly #lengths = new Map<number, number[]>();
  /** The keys of `#lengths`, in a form that is quicker to ask. */
  readonly #isPrefix = new Uint8Array(HASHES);

  add(value: string): void {
    if (value.length < PREFIX_LENGTH) return;
    let hash = 0;
    for (let at = 0; at < PREFIX_LENGTH; at++) hash = nextHash(hash, value.charCodeAt(at));
    const lengths = [...new Set(this.#lengths.get(hash)).add(value.length)].sort((a, b) => b - a);
    this.#lengths.set(hash, lengths);
    this.#isPrefix[hash] = 1;
    this.#values.add(value);
  }

  /** Returns all matches from left to right, the longest first. They may overlap. */
  find(text: string): { readonly value: string; readonly at: number }[] {
    const found = [];
    let hash = 0;
    for (let last = 0; last < text.length; last++) {
      hash = nextHash(hash, text.charCodeAt(last));
      const at = last + 1 - PREFIX_LENGTH;
      if (this.#isPrefix[hash] === 0 || at < 0) continue;
      for (const length of this.#lengths.get(hash)!) {
        const value = text.slice(at, at + length);
        if (value.length === length && this.#values.has(value)) found.push({ value, at });
      }
    }
    return found;
  }
}

/** Earlier characters are shifted out, so the hash is that of the last few. */
function nextHash(hash: number, character: number): number {
  return ((hash << BITS_PER_CHARACTER) ^ character) & (HASHES - 1);
}
