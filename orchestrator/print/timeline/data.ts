/** The data that the timeline passes to its script. Times are milliseconds since the start of the load. */

/** Rows that are stored compressed in an element of their own, and unpacked when they are looked at. */
export interface Pack {
  /** Its element is `#logs-<id>` or `#operations-<id>`. There is none if the page had no room for it. */
  readonly id: number;
  readonly from: number;
  readonly to: number;
  readonly count: number;
}

export type LogRow = readonly [at: number, line: number, pattern: number, text: string];

export interface LogFile {
  readonly name: string;
  /** Relative to the run directory. */
  readonly file: string;
  /** In the order of the file. */
  readonly packs: readonly Pack[];
  readonly newPatterns: readonly number[];
  /** Why it was not read to its end. */
  readonly problem?: string | undefined;
}

/** Something that Gameday did or saw, to be shown between the lines of the logs. */
export interface RunMoment {
  readonly at: number;
  readonly text: string;
}

export interface LogData {
  readonly sources: readonly LogFile[];
  /** The lines of the shutdown, and all others without a time, have the time of this moment. */
  readonly end: RunMoment;
}

/** In the order in which they are drawn. `wrong`: a checker has found something wrong with it. */
export const DOT_KINDS = ['ok', 'unknown', 'failed', 'wrong'] as const;
export type DotKind = (typeof DOT_KINDS)[number];

/** An operation. Its latency is null if it has no end. */
export type Dot = readonly [start: number, ms: number | null, kind: DotKind, text: string];

export interface OperationData {
  /** The dots that are drawn at first. */
  readonly overview: readonly Dot[];
  /** All dots, if the overview is thinned. */
  readonly packs: readonly Pack[];
}

/** Shorter latencies share the lowest row. */
export const LATENCY_MS_MIN = 0.1;

export interface TimelineData {
  /** The start of the load, in epoch milliseconds. */
  readonly origin: number;
  readonly from: number;
  readonly to: number;
  readonly faults: readonly { readonly from: number; readonly to: number }[];
  readonly moments: readonly RunMoment[];
  readonly logs?: LogData | undefined;
  readonly operations?: OperationData | undefined;
}
