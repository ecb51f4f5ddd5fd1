/** Set operations on time ranges. A set is a sorted list of disjoint spans [from, to). */

import { Overlaps } from './span_overlaps.ts';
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
