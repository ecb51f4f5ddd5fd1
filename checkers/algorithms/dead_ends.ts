/**
 * Remembers the configurations from which a search found no order. The table is exact, without false hits, and its size
 * is bounded.
 */
import { NO_SHORTAGE, type Shortage } from './open_operations.ts';
import { zeroedInt32s } from './zeroed.ts';

const WORDS_MIN = 1 << 8;
/** The hash table has one bucket for this many words of records. */
const WORDS_PER_BUCKET = 8;
/** While the records grow, the old ones and the table take memory, too. */
const BYTES_PER_WORD = 8;

export class DeadEnds {
  /** The number of records that were looked at, as a measure of work. */
  lookups = 0;
  readonly #width: number;
  readonly #wordsMax: number;
  /**
   * The records begin at position 1. Each holds the next record of its bucket, the configuration, the length of the
   * shortage, and the shortage.
   */
  #records: Int32Array = new Int32Array(0);
  #used = 1;
  #buckets: Int32Array = new Int32Array(0);

  constructor(width: number, bytesMax: number) {
    this.#width = width;
    this.#wordsMax = Math.min(2 ** 30, Math.floor(bytesMax / BYTES_PER_WORD));
  }

  /**
   * Returns the shortage that makes the configuration a dead end, given how many open operations are `used`. Returns
   * undefined if it is not a known dead end.
   */
  find(configuration: Int32Array, used: readonly number[]): Shortage | undefined {
    if (this.#used === 1) return undefined;
    const records = this.#records;
    const width = this.#width;
    for (let record = this.#buckets[this.#bucketOf(configuration, 0)]!; record !== 0; record = records[record]!) {
      this.lookups++;
      let word = 0;
      while (word < width && records[record + 1 + word] === configuration[word]) word++;
      if (word < width) continue;
      const from = record + width + 2;
      const to = from + records[from - 1]!;
      let at = from;
      while (at < to && used[records[at]!]! >= records[at + 1]!) at += 2;
      if (at === to) return from === to ? NO_SHORTAGE : this.#shortageAt(from, to);
    }
    return undefined;
  }

  /** Records a dead end. Returns false if the memory is used up. */
  add(configuration: Int32Array, shortage: Shortage): boolean {
    const record = this.#used;
    const end = record + this.#width + 2 + shortage.length;
    if (end > this.#wordsMax) return false;
    if (end > this.#records.length) this.#grow(end);
    const records = this.#records;
    let at = record + 1;
    for (let word = 0; word < this.#width; word++) records[at++] = configuration[word]!;
    records[at++] = shortage.length;
    for (let word = 0; word < shortage.length; word++) records[at++] = shortage[word]!;
    this.#used = end;
    this.#link(record);
    return true;
  }

  #shortageAt(from: number, to: number): Shortage {
    const shortage: number[] = [];
    for (let at = from; at < to; at++) shortage.push(this.#records[at]!);
    return shortage;
  }

  #link(record: number): void {
    const bucket = this.#bucketOf(this.#records, record + 1);
    this.#records[record] = this.#buckets[bucket]!;
    this.#buckets[bucket] = record;
  }

  #grow(wordsMin: number): void {
    const records = zeroedInt32s(Math.min(this.#wordsMax, Math.max(WORDS_MIN, wordsMin * 2)));
    records.set(this.#records);
    this.#records = records;
    this.#buckets = zeroedInt32s(2 ** Math.ceil(Math.log2(1 + records.length / WORDS_PER_BUCKET)));
    for (let record = 1; record < this.#used; record += this.#width + 2 + records[record + this.#width + 1]!)
      this.#link(record);
  }

  #bucketOf(words: Int32Array, from: number): number {
    let mixed = 0;
    for (let index = from; index < from + this.#width; index++) {
      mixed = Math.imul(mixed ^ words[index]!, 0x9e3779b1);
      mixed ^= mixed >>> 15;
    }
    return mixed & (this.#buckets.length - 1);
  }
}
