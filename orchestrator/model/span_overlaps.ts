/** Finds the spans that overlap another one without looking at all of them. A soak has thousands of faults and firings. */
import type { Span } from './verdict.ts';

export class Overlaps {
  readonly #spans: readonly Span[];
  /** The indices of the spans, ordered by their start. */
  readonly #byStart: readonly number[];
  /** For each entry of `#byStart`, the latest end of it and of all before it. */
  readonly #ends: number[] = [];

  constructor(spans: readonly Span[]) {
    this.#spans = spans;
    this.#byStart = [...spans.keys()].sort((a, b) => spans[a]!.from - spans[b]!.from);
    for (const place of this.#byStart)
      this.#ends.push(Math.max(this.#ends.at(-1) ?? Number.NEGATIVE_INFINITY, spans[place]!.to));
  }

  /** Returns the indices of the spans that begin before `to` and end after `from`, in ascending order. */
  indicesIn({ from, to }: Span): number[] {
    const found: number[] = [];
    for (let next = firstWhere(this.#ends, (end) => end > from); next < this.#byStart.length; next++) {
      const place = this.#byStart[next]!;
      const span = this.#spans[place]!;
      if (span.from >= to) break;
      if (span.to > from) found.push(place);
    }
    return found.sort((a, b) => a - b);
  }
}

/**
 * Returns the index of the first item that passes the test, or the length if none does. It is a binary search, so all
 * later items must pass too.
 */
export function firstWhere<Item>(items: readonly Item[], test: (item: Item) => boolean): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (test(items[middle]!)) high = middle;
    else low = middle + 1;
  }
  return low;
}
