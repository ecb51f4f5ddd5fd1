/** The load script's own counts, from k6's summaries. They show whether the history is complete. */
import { readFileSync } from 'node:fs';
import type { History } from '../../checkers/index.ts';

const COUNTERS = ['iterations_begun', 'iterations_ended', 'operations_succeeded', 'history_lines'] as const;
type Counts = Readonly<Record<(typeof COUNTERS)[number], number>>;

type SummaryMetrics = Readonly<Record<string, { readonly count?: number } | undefined>>;

function readSummary(file: string): SummaryMetrics {
  return (JSON.parse(readFileSync(file, 'utf8')) as { readonly metrics: SummaryMetrics }).metrics;
}

/** Whether every operation failed. False also if the load script does not count its operations. */
export function hasNothingSucceeded(summaryFiles: readonly string[]): boolean {
  const counts = summaryFiles.map((file) => readSummary(file).operations_succeeded?.count);
  return counts.length > 0 && counts.every((count) => count === 0);
}

/** Returns the sums over all summaries, or the problem if the script lacks a counter. A k6 that was stopped may have counted nothing yet. */
export function readCounts(summaryFiles: readonly string[], isClosed = false): Counts | { readonly problem: string } {
  const summaries = summaryFiles.map(readSummary);
  const missing = COUNTERS.find((name) => summaries.some((metrics) => metrics[name]?.count === undefined));
  if (missing !== undefined && !isClosed)
    return {
      problem: `the load script does not count ${missing}: it has to use the functions of Gameday's k6 library`,
    };
  const sum = (name: string) => summaries.reduce((total, metrics) => total + (metrics[name]?.count ?? 0), 0);
  return Object.fromEntries(COUNTERS.map((name) => [name, sum(name)])) as Counts;
}

/** Says what the history lacks; null if it is complete. Missing operations could explain or hide any violation. */
export function whyIncomplete({ length, clockSteps, files }: History, counts: Counts, isClosed = false): string | null {
  const cutOff = counts.iterations_begun - counts.iterations_ended;
  if (cutOff > 0 && !isClosed) return `${cutOff} iterations of the load were cut off, so the history is not complete`;
  const lines = files + length + clockSteps.length;
  if (isClosed ? lines < counts.history_lines : lines !== counts.history_lines)
    return `the history has ${lines} lines, but the load wrote ${counts.history_lines}: was the disk full?`;
  if (length === 0) return 'the load recorded no operations';
  if (length < counts.operations_succeeded)
    return `${counts.operations_succeeded} operations succeeded, but the history has only ${length}: the load script does not record all of them`;
  return null;
}
