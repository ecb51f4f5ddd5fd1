/** What `gameday watch` shows of a cluster. A manifest's `watch` supplies it. */

export interface WatchText {
  readonly text: string;
  /** Shown as green, yellow or red. */
  readonly severity?: 'good' | 'warning' | 'bad';
}

export interface WatchRow extends WatchText {
  /** A short word before the text, such as `latency`. */
  readonly label?: string;
}

export interface WatchColumn {
  readonly head: string;
  /** `left` when absent. */
  readonly align?: 'left' | 'right';
  /** A terminal of fewer than 100 columns leaves the column out. */
  readonly isOptional?: boolean;
}

/** The result of one poll. */
export interface WatchView {
  /** Groups of rows above the table. The most important come first, since a small terminal cuts off the end. */
  readonly sections: readonly (readonly WatchRow[])[];
  readonly columns: readonly WatchColumn[];
  /** A row for each node, with a cell for each column. */
  readonly nodes: readonly (readonly WatchText[])[];
  /** The changes since the previous poll. The screen keeps them, and shows their age. */
  readonly events?: readonly WatchText[];
  /** The view as one line, for output to a file or a pipe. */
  readonly line: string;
}

/** Polls the nodes once. */
export type WatchPoll = () => Promise<WatchView>;
