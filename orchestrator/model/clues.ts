/** Clues: the log lines that are new around a failure. */
import type { EpochMs } from './verdict.ts';

export interface Clue {
  /** When the line arrived. */
  readonly at: EpochMs;
  /** Who logged it, such as `node 0` or `driver`. */
  readonly source: string;
  /** Set if a member of the system logged it, and not a client. Absent in older records. */
  readonly isOfMember?: true;
  /** The log, relative to the run directory. */
  readonly file: string;
  /** The number of the line in that file, from 1. */
  readonly line: number;
  readonly text: string;
  /** The number of lines with the same pattern in all logs, this one included. */
  readonly count: number;
  /** When the last of them arrived; absent if there is only one, and in older records. */
  readonly until?: EpochMs;
  /** The number of logs in which the pattern is new; absent if it is one. */
  readonly logs?: number;
}
