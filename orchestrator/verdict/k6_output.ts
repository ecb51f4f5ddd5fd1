/** Reads the summaries and logs of all k6 processes of a run. */
import { createReadStream } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { RUN_FILES } from '../model/record.ts';
import { type LoadSummary, mergeLoadSummaries, parseLoadSummary } from '../programs/k6/summary.ts';
import { type CrossedThreshold, crossedThresholds } from './thresholds.ts';

export interface K6Output {
  readonly summary: LoadSummary;
  /** The crossed thresholds of all k6 processes. */
  readonly crossed: readonly CrossedThreshold[];
  /** The number of iterations that ended with an exception. `exception` is the first message. */
  readonly thrown: number;
  readonly exception?: string;
  /** The number of requests that k6 gave up after too many redirects. It counts each redirect as a success. */
  readonly redirectLoops: number;
}

/** Reads and merges k6's output; null if k6 left no summary. */
export async function readK6Output(runDirectory: string): Promise<K6Output | null> {
  const texts = await summaryTexts(runDirectory);
  const summary = merged(texts);
  if (summary === null) return null;
  const logged = await readLogs(await matchingFiles(join(runDirectory, RUN_FILES.logs), /^k6(-\d+)?\.log$/));
  return { summary, crossed: texts.flatMap(crossedThresholds), ...logged };
}

/** Reads and merges the summaries of all k6 processes. Returns null if k6 left none. */
export async function readLoadSummary(runDirectory: string): Promise<LoadSummary | null> {
  return merged(await summaryTexts(runDirectory));
}

async function summaryTexts(runDirectory: string): Promise<string[]> {
  const files = await matchingFiles(runDirectory, /^k6-summary(-\d+)?\.json$/);
  return Promise.all(files.map((file) => readFile(file, 'utf8')));
}

function merged(texts: readonly string[]): LoadSummary | null {
  return mergeLoadSummaries(texts.flatMap((text) => parseLoadSummary(text) ?? []));
}

/** Returns one value of the summary, or 0 if k6 has no such metric. */
export function totalOf({ metrics }: LoadSummary, metric: string, field = 'count'): number {
  return metrics.find(({ name }) => name === metric)?.values[field] ?? 0;
}

/** Whether the script counts its operations with Gameday's k6 library. */
export function usesLibrary({ metrics }: LoadSummary): boolean {
  return metrics.some(({ name }) => name === 'operations_succeeded');
}

/**
 * The operation counts of a script that uses the library. A simulated load counts only iterations, each of which is one
 * operation.
 */
export function operationsOf(summary: LoadSummary): { readonly all: number; readonly failed: number } {
  const all = totalOf(summary, 'operations') || totalOf(summary, 'iterations');
  return { all, failed: Math.max(0, all - totalOf(summary, 'operations_succeeded')) };
}

/** The absolute paths of the matching files; empty if the folder does not exist. */
async function matchingFiles(folder: string, pattern: RegExp): Promise<string[]> {
  const names = await readdir(folder).catch(() => []);
  return names
    .filter((name) => pattern.test(name))
    .sort()
    .map((name) => join(folder, name));
}

/**
 * Counts exceptions and redirect loops. k6 logs an exception with its stack, whose lines begin with a tab and "at". An
 * exception in `handleSummary` belongs to no iteration.
 */
async function readLogs(logFiles: readonly string[]): Promise<Omit<K6Output, 'summary' | 'crossed'>> {
  let redirectLoops = 0;
  let thrown = 0;
  let exception: string | undefined;
  for (const file of logFiles) {
    let before = '';
    for await (const line of createInterface({ input: createReadStream(file), crlfDelay: Number.POSITIVE_INFINITY })) {
      if (line.startsWith('\tat ') && !before.startsWith('\tat ')) {
        thrown += 1;
        exception ??= before.trim();
      }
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
