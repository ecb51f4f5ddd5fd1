/** A row of the timeline. Times are epoch milliseconds. */
import type { Span } from '../../model/verdict.ts';

export interface Bar extends Span {
  /** Its classes in the style sheet. */
  readonly kind: string;
  readonly text: string;
  /** For a bar that has no room for `text`. */
  readonly shortText?: string | undefined;
}

export interface Lane {
  readonly name: string;
  readonly bars: readonly Bar[];
}
