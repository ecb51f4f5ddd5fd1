/** A long load is a chain of k6 processes. Paths are relative to the run directory. */
import { type LoadRecord, RUN_FILES } from './record.ts';

/** One k6 process. */
export interface Segment {
  /** The index of the segment, from 0. */
  readonly number: number;
  readonly apiPort: number;
  readonly durationMs: number;
  /** The planned operations of this process and all earlier ones. */
  readonly planned: number;
}

export function historyFile(segment: number): string {
  return `${RUN_FILES.history}/${segment}.ndjson`;
}

export function loadFiles(segment: number): Pick<LoadRecord, 'summaryPath' | 'earlierSummaryPaths' | 'logPath'> {
  const earlier = Array.from({ length: segment }, (_, before) => summaryPath(before));
  return {
    summaryPath: summaryPath(segment),
    earlierSummaryPaths: segment === 0 ? undefined : earlier,
    logPath: `${RUN_FILES.logs}/${segment === 0 ? 'k6.log' : `k6-${segment}.log`}`,
  };
}

function summaryPath(segment: number): string {
  return segment === 0 ? RUN_FILES.k6Summary : `k6-summary-${segment}.json`;
}

/** The history and summary files of all segments, for the checkers. */
export function segmentFiles(
  load: LoadRecord,
  hasHistory: boolean,
): { historyFiles: string[]; summaryFiles: string[] } {
  const summaryFiles = [...(load.earlierSummaryPaths ?? []), load.summaryPath];
  return { historyFiles: hasHistory ? summaryFiles.map((_, segment) => historyFile(segment)) : [], summaryFiles };
}
