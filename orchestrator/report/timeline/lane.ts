/** A row of the timeline. Times are epoch milliseconds. */
import type { Span } from '../../model/index.ts';

export interface Bar extends Span {
  /** Its classes in the style sheet. */
  readonly kind: string;
  readonly text: string;
}

export interface Lane {
  readonly name: string;
  readonly bars: readonly Bar[];
}
