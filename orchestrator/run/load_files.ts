/** What the k6 processes of a load leave in the run directory. Paths are relative to it. */
import { join } from 'node:path';
import { type LoadRecord, RUN_FILES } from '../model/record.ts';
import type { LoadPlan } from '../model/scenario.ts';
import { segmentsOf } from '../scenario/load_plan.ts';

/** Of one k6 process: a long load is a chain of them. */
export function historyFile(segment: number): string {
  return join(RUN_FILES.history, `${segment}.ndjson`);
}

export function loadFiles(segment: number): Pick<LoadRecord, 'summaryPath' | 'earlierSummaryPaths' | 'logPath'> {
  const logPath = join(RUN_FILES.logs, segment === 0 ? 'k6.log' : `k6-${segment}.log`);
  const earlierSummaryPaths = Array.from({ length: segment }, (_, earlier) => summaryPath(earlier));
  return { summaryPath: summaryPath(segment), ...(segment === 0 ? {} : { earlierSummaryPaths }), logPath };
}

function summaryPath(segment: number): string {
  return segment === 0 ? RUN_FILES.k6Summary : `k6-summary-${segment}.json`;
}

/** What all segments of the load have left for the checkers. */
export function segmentFiles(load: LoadPlan): { readonly historyFiles: string[]; readonly summaryFiles: string[] } {
  const segments = Array.from({ length: segmentsOf(load) }, (_, segment) => segment);
  return {
    historyFiles: load.history ? segments.map(historyFile) : [],
    summaryFiles: segments.map(summaryPath),
  };
}
