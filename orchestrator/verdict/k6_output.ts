/** Reads the summaries and logs of all k6 processes of a run. */

import { createReadStream } from 'node:fs';
import { basename, join } from 'node:path';
import { createInterface } from 'node:readline';
import { parseJson, textOrEmpty } from '../../basics/or_undefined.ts';
import { mask } from '../../basics/secrets/mask.ts';
import { readLogMarks } from '../files/log_marks.ts';
import { readLogLines } from '../inputs/logs/lines.ts';
import type { SampledThreshold } from '../model/k6_thresholds.ts';
import { RUN_FILES } from '../model/record.ts';
import {
  type LoadSummary,
  matchingFiles,
  mergeSummaryTexts,
  readSummaryTexts,
  totalOf,
} from '../programs/k6/summary.ts';
import { type CrossedThreshold, crossedThresholds } from './thresholds.ts';

const LOG = /^k6(-\d+)?\.log$/;
const MARKED = /^test marked as failed(: )?/;
const REJECTED = 'Uncaught (in promise) ';
/** `loadtests/iterations.ts` counts it. Gameday's own scripts and the runs of older releases lack it. */
const COMPLETED = 'gameday_iterations_completed';

export interface K6Output {
  readonly summary: LoadSummary;
  /** The crossed thresholds of all k6 processes. */
  readonly crossed: readonly CrossedThreshold[];
  /** The number of iterations that ended before the script was through. `exception` is k6's first message. */
  readonly thrown: number;
  readonly exception?: string;
  /** The number of requests that k6 gave up after too many redirects. It counts each redirect as a success. */
  readonly redirectLoops: number;
  /** The thresholds of a run with `judge: recovery`, which k6 does not judge. Absent in the runs of older releases. */
  readonly sampled?: readonly SampledThreshold[];
  /** With `sampled`: the calls of `exec.test.fail()`. The exit code of a k6 that was asked to stop does not show them. */
  readonly marks?: readonly { readonly at: number; readonly text: string }[];
}

/** Reads and merges k6's output; null if k6 left no summary. */
export async function readK6Output(runDirectory: string): Promise<K6Output | null> {
  const texts = await readSummaryTexts(runDirectory);
  const summary = mergeSummaryTexts(texts);
  if (summary === null) return null;
  const logged = await readLogs(await matchingFiles(join(runDirectory, RUN_FILES.logs), LOG));
  // An exception in a callback, such as that of a timer, comes after the function has returned. Only the log has it.
  const thrown = Math.max(incomplete(summary), logged.thrown);
  return {
    summary,
    crossed: texts.flatMap(crossedThresholds),
    ...logged,
    thrown,
    ...(await readOwnChecks(runDirectory)),
  };
}

/** An iteration that k6 interrupts is in neither count. */
function incomplete(summary: LoadSummary): number {
  const isCounted = summary.metrics.some(({ name }) => name === COMPLETED);
  return isCounted ? totalOf(summary, 'iterations') - totalOf(summary, COMPLETED) : 0;
}

async function readOwnChecks(runDirectory: string): Promise<Pick<K6Output, 'sampled' | 'marks'>> {
  const sampled = readSampledThresholds(runDirectory);
  if (sampled === undefined) return {};
  const directory = join(runDirectory, RUN_FILES.logs);
  const marks = [];
  for (const file of await matchingFiles(directory, LOG))
    for await (const lines of readLogLines(file, readLogMarks(directory).get(basename(file)) ?? []))
      for (const { at, text } of lines) if (MARKED.test(text)) marks.push({ at, text: text.replace(MARKED, '') });
  return { sampled, marks };
}

/**
 * Counts exceptions and redirect loops. k6 logs an exception with its stack, whose lines begin with a tab and "at". A
 * rejected promise may have none. An exception in `handleSummary` belongs to no iteration.
 */
async function readLogs(logFiles: readonly string[]): Promise<Omit<K6Output, 'summary' | 'crossed'>> {
  let redirectLoops = 0;
  let thrown = 0;
  let exception: string | undefined;
  for (const file of logFiles) {
    let before = '';
    let isRejection = false;
    for await (const line of createInterface({ input: createReadStream(file), crlfDelay: Number.POSITIVE_INFINITY })) {
      const isStack = line.startsWith('\tat ') && !before.startsWith('\tat ');
      if (line.startsWith(REJECTED) || (isStack && !isRejection)) {
        thrown += 1;
        exception ??= mask((isStack ? before : line.slice(REJECTED.length)).trim(), 'message');
      }
      isRejection = line.startsWith(REJECTED) || (isRejection && !isStack);
      if (/^Stopped after \d+ redirects/.test(line)) redirectLoops += 1;
      // `handleSummary` runs once, at the end.
      if (line.startsWith('\tat handleSummary')) {
        thrown -= 1;
        break;
      }
      before = line;
    }
  }
  return { thrown, exception, redirectLoops };
}

/** Returns the script's thresholds of a run with `judge: recovery`; undefined for any other run. */
export function readSampledThresholds(runDirectory: string): SampledThreshold[] | undefined {
  const sampled = parseJson<SampledThreshold[]>(textOrEmpty(join(runDirectory, RUN_FILES.thresholds)));
  return Array.isArray(sampled) ? sampled : undefined;
}
