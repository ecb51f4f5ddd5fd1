/** Condenses the times of all that a checker found, of which its result describes only the first few. */

import type { Occurrences } from '../types/findings.ts';
import type { History } from './history.ts';
import { isNode } from './nodes.ts';

const MOMENTS_MAX = 100;

/** An operation that proves a finding. */
export interface Occurrence {
  readonly start: number;
  readonly end: number | null;
  readonly node: number;
}

/** Condenses the times of rows, each of which proves one finding. */
export function occurrencesAt({ starts, ends, nodes }: History, rows: readonly number[]): Occurrences | undefined {
  return occurrencesOf(rows.map((row) => ({ start: starts[row]!, end: ends[row]!, node: nodes[row]! })));
}

/**
 * Groups the operations into moments, or returns undefined if there are none. It splits at the longest pauses, so that
 * a burst stays one moment.
 */
export function occurrencesOf(operations: readonly Occurrence[]): Occurrences | undefined {
  if (operations.length === 0) return undefined;
  const starts = Float64Array.from(operations, ({ start }) => start).sort();
  const pauses = starts.subarray(1).map((start, index) => start - starts[index]!);
  const longestKept = pauses.toSorted().at(-MOMENTS_MAX) ?? 0;
  const moments = [{ from: starts[0]!, to: starts[0]!, count: 1 }];
  for (const [index, pause] of pauses.entries()) {
    const start = starts[index + 1]!;
    if (pause > longestKept) moments.push({ from: start, to: start, count: 0 });
    const moment = moments.at(-1)!;
    moment.to = start;
    moment.count += 1;
  }
  // An operation without an answer has no end.
  const lastEnd = operations.reduce((last, { start, end }) => Math.max(last, Number.isFinite(end) ? end! : start), 0);
  return {
    from: starts[0]!,
    to: Math.max(lastEnd, starts[0]! + 1),
    nodes: [...new Set(operations.map(({ node }) => node))].filter(isNode).sort((a, b) => a - b),
    moments,
  };
}
