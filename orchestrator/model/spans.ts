/** Set operations on time ranges. A set is a sorted list of disjoint spans [from, to). */

import { firstWhere } from '../../basics/first_where.ts';
import type { Span } from './verdict.ts';

export function lengthOf(span: Span): number {
  return Math.max(0, span.to - span.from);
}

/** Sorts the spans, merges those that overlap or touch, and drops empty ones. */
export function union(spans: readonly Span[]): Span[] {
  const merged: { from: number; to: number }[] = [];
  for (const { from, to } of [...spans].filter((span) => span.to > span.from).sort((a, b) => a.from - b.from)) {
    const last = merged.at(-1);
    if (last !== undefined && from <= last.to) last.to = Math.max(last.to, to);
    else merged.push({ from, to });
  }
  return merged;
}

export function intersect(left: readonly Span[], right: readonly Span[]): Span[] {
  const others = union(right);
  const overlaps = new Overlaps(others);
  return union(left).flatMap(({ from, to }) =>
    overlaps
      .indicesIn({ from, to })
      .map((place) => ({ from: Math.max(from, others[place]!.from), to: Math.min(to, others[place]!.to) })),
  );
}

export function subtract(whole: readonly Span[], holes: readonly Span[]): Span[] {
  const ordered = union(holes);
  const between = [...ordered, null].map((hole, place) => ({
    from: ordered[place - 1]?.to ?? Number.NEGATIVE_INFINITY,
    to: hole?.from ?? Number.POSITIVE_INFINITY,
  }));
  return intersect(whole, between);
}

export function longest(spans: readonly Span[]): Span {
  return spans.reduce((best, span) => (lengthOf(span) > lengthOf(best) ? span : best), { from: 0, to: 0 });
}

/** The spans in which samples are at most one step apart. Each sample covers the step after it. */
export function spansOfSamples(times: readonly number[], stepMs: number): Span[] {
  return union(times.map((time) => ({ from: time, to: time + stepMs })));
}

/** Finds the spans that overlap another one without looking at all of them. A soak has thousands of faults and firings. */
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

/** Returns the sum of the lengths. Time in which spans overlap counts for each of them. */
export function totalMs(spans: readonly Span[]): number {
  return spans.reduce((sum, span) => sum + lengthOf(span), 0);
}
