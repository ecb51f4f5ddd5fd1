/** What k6 left in a run directory: the summaries and logs of all its processes. */
import { createReadStream } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { RUN_FILES } from '../model/record.ts';
import { type LoadSummary, mergeLoadSummaries, parseLoadSummary } from '../programs/k6/summary.ts';
import { type CrossedThreshold, crossedThresholds } from './thresholds.ts';

export interface LoadSeen {
  readonly summary: LoadSummary;
  /** Of each process. */
  readonly crossed: readonly CrossedThreshold[];
  /** Iterations that the script ended with an exception, and the first of these. */
  readonly thrown: number;
  readonly exception?: string;
  /** Requests that k6 gave up because they were redirected too often. It counts each step of them as a success. */
  readonly redirectLoops: number;
}

/** Null where k6 left no summary. */
export async function readLoadSeen(runDirectory: string): Promise<LoadSeen | null> {
  const files = await filesOf(runDirectory, /^k6-summary(-\d+)?\.json$/);
  const texts = await Promise.all(files.map((file) => readFile(file, 'utf8')));
  const summary = mergeLoadSummaries(texts.flatMap((text) => parseLoadSummary(text) ?? []));
  if (summary === null) return null;
  const logged = await readLogs(await filesOf(join(runDirectory, RUN_FILES.logs), /^k6(-\d+)?\.log$/));
  return { summary, crossed: texts.flatMap(crossedThresholds), ...logged };
}

/** A figure of the summary; 0 where k6 has no such metric. */
export function totalOf({ metrics }: LoadSummary, metric: string, field = 'count'): number {
  return metrics.find(({ name }) => name === metric)?.values[field] ?? 0;
}

/** Whether the script counts its operations with Gameday's k6 library. */
export function usesLibrary({ metrics }: LoadSummary): boolean {
  return metrics.some(({ name }) => name === 'operations_succeeded');
}

/** Of a script that uses the library. A simulated load has one operation for each iteration, and counts only those. */
export function operationsOf(summary: LoadSummary): { readonly all: number; readonly failed: number } {
  const all = totalOf(summary, 'operations') || totalOf(summary, 'iterations');
  return { all, failed: Math.max(0, all - totalOf(summary, 'operations_succeeded')) };
}

/** Absolute; none where there is no such folder. */
async function filesOf(folder: string, pattern: RegExp): Promise<string[]> {
  const names = await readdir(folder).catch(() => []);
  return names
    .filter((name) => pattern.test(name))
    .sort()
    .map((name) => join(folder, name));
}

/** k6 writes an exception with the lines of its stack, which begin with a tab and "at". One of `handleSummary` is of no iteration. */
async function readLogs(logFiles: readonly string[]): Promise<Omit<LoadSeen, 'summary' | 'crossed'>> {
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
      // It runs last, and once.
      if (line.startsWith('\tat handleSummary')) {
        thrown -= 1;
        break;
      }
      before = line;
    }
  }
  return { thrown, exception, redirectLoops };
}
