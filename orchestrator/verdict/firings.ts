/** Cuts the firings of a rule to the times that a criterion applies to. Pure. */

import { Overlaps } from '../model/spans.ts';
import type { Interval, Span } from '../model/verdict.ts';
import type { Firing } from './firing_text.ts';

export class Firings {
  readonly #intervals: readonly Interval[];
  readonly #overlaps: Overlaps;
  readonly #stepMs: number;

  /** @param stepMs the time between two evaluations */
  constructor(intervals: readonly Interval[], stepMs: number) {
    this.#intervals = intervals;
    this.#overlaps = new Overlaps(intervals);
    this.#stepMs = stepMs;
  }

  /**
   * Returns the firings with an evaluation inside the pieces, cut to those evaluations, in the order of the intervals.
   */
  in(pieces: readonly Span[]): Firing[] {
    const step = this.#stepMs;
    return pieces
      .flatMap((piece) => this.#overlaps.indicesIn(piece).map((place) => ({ piece, place })))
      .sort((one, other) => one.place - other.place)
      .flatMap(({ piece, place }) => {
        const interval = this.#intervals[place]!;
        const from = interval.from + Math.max(0, Math.ceil((piece.from - interval.from) / step)) * step;
        const to = Math.min(interval.to, piece.to);
        return from < to ? [{ ...interval, from, to, since: interval.from }] : [];
      });
  }
}
