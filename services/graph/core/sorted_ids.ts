import { CORE_LIMITS } from './limits.ts';

/** Texts in their order, in buckets of bounded size: an insertion moves a few hundred, however many there are. */
export class SortedIds {
  /** None is empty. */
  readonly #buckets: string[][] = [];
  readonly #bucketMax: number;
  size = 0;

  constructor({ bucketIds } = CORE_LIMITS) {
    this.#bucketMax = bucketIds;
  }

  /** An id that is there already is left alone. */
  add(id: string): void {
    const bucket = this.#buckets[Math.min(this.#bucketOf(id), this.#buckets.length - 1)];
    if (bucket === undefined) {
      this.#buckets.push([id]);
      this.size += 1;
      return;
    }
    const place = placeOf(bucket, id);
    if (bucket[place] === id) return;
    bucket.splice(place, 0, id);
    this.size += 1;
    if (bucket.length > this.#bucketMax) {
      const half = bucket.splice(bucket.length >> 1);
      this.#buckets.splice(this.#buckets.indexOf(bucket) + 1, 0, half);
    }
  }

  delete(id: string): void {
    const at = this.#bucketOf(id);
    const bucket = this.#buckets[at];
    if (bucket === undefined) return;
    const place = placeOf(bucket, id);
    if (bucket[place] !== id) return;
    bucket.splice(place, 1);
    this.size -= 1;
    if (bucket.length === 0) this.#buckets.splice(at, 1);
  }

  /** Those that come after this one; all when it is absent. */
  *after(id?: string): Generator<string> {
    let at = id === undefined ? 0 : this.#bucketOf(id);
    let place = 0;
    if (id !== undefined && at < this.#buckets.length) {
      place = placeOf(this.#buckets[at]!, id);
      if (this.#buckets[at]![place] === id) place += 1;
    }
    for (; at < this.#buckets.length; at += 1, place = 0) {
      const bucket = this.#buckets[at]!;
      for (; place < bucket.length; place += 1) yield bucket[place]!;
    }
  }

  /** The first bucket whose last id is not before this one. */
  #bucketOf(id: string): number {
    let low = 0;
    let high = this.#buckets.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.#buckets[middle]!.at(-1)! < id) low = middle + 1;
      else high = middle;
    }
    return low;
  }
}

/** The index of `id` in a sorted bucket, or the index at which it would be inserted. */
function placeOf(bucket: readonly string[], id: string): number {
  let low = 0;
  let high = bucket.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (bucket[middle]! < id) low = middle + 1;
    else high = middle;
  }
  return low;
}
