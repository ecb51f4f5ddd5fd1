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
  /** How far a process has come that was started ahead of its turn. Absent once it makes load. */
  readonly waiting?: 'starting' | 'in setup' | 'ready' | undefined;
  /** When its load began. */
  readonly beganAt?: number;
}

/** The name of a segment's process in the registry, and of its log. */
export function k6Name(segment: number): string {
  return segment === 0 ? 'k6' : `k6-${segment}`;
}

export function historyFile(segment: number): string {
  return `${RUN_FILES.history}/${segment}.ndjson`;
}

export function loadFiles(segment: number): Pick<LoadRecord, 'summaryPath' | 'earlierSummaryPaths' | 'logPath'> {
  const earlier = Array.from({ length: segment }, (_, before) => summaryPath(before));
  return {
    summaryPath: summaryPath(segment),
    earlierSummaryPaths: segment === 0 ? undefined : earlier,
    logPath: `${RUN_FILES.logs}/${k6Name(segment)}.log`,
  };
}

function summaryPath(segment: number): string {
  return segment === 0 ? RUN_FILES.k6Summary : `k6-summary-${segment}.json`;
}

/** The files of a short load before the real one. */
export interface StepFiles {
  readonly history: string;
  readonly summary: string;
}

/** The step before a load with `of_peak_max`. Its history sorts before that of the first segment. */
export const CAPACITY_FILES: StepFiles = {
  history: `${RUN_FILES.history}/0-capacity.ndjson`,
  summary: `${RUN_FILES.load}/capacity-summary.json`,
};

/** The history and summary files of all segments, for the checkers. */
export function segmentFiles(
  load: LoadRecord,
  hasHistory: boolean,
): { historyFiles: string[]; summaryFiles: string[] } {
  const summaryFiles = [...(load.earlierSummaryPaths ?? []), load.summaryPath];
  return { historyFiles: hasHistory ? summaryFiles.map((_, segment) => historyFile(segment)) : [], summaryFiles };
}
