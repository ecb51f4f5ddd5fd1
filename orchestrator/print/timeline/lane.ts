/** The timeline of a run, as the page draws it. */
import type { TimelineData } from './data.ts';
import type { TimeRange } from './scale.ts';

/** Its times are epoch milliseconds. */
export interface Bar extends TimeRange {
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

export interface Timeline {
  readonly events: readonly Lane[];
  readonly members: readonly Lane[];
  /** The members for which the first screen has no room. */
  readonly folded?: { readonly title: string; readonly lanes: readonly Lane[] } | undefined;
  /** The kinds of dots with their counts; absent if no operations are drawn. */
  readonly dots?: readonly { readonly kind: string; readonly text: string }[] | undefined;
  /** Says from when the times count. */
  readonly since: string;
  readonly notes: readonly string[];
  readonly data: TimelineData;
  /** The compressed rows, by the id of their pack. */
  readonly packs: Readonly<Record<'logs' | 'operations', readonly (string | null)[]>>;
}
