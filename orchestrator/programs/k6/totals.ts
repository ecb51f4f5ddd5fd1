/** Reads the summaries that the k6 processes of a run have left, and the totals in them. */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { type LoadSummary, mergeLoadSummaries, parseLoadSummary } from './summary.ts';

/** Reads and merges the summaries of all k6 processes. Returns null if k6 left none. */
export async function readLoadSummary(runDirectory: string): Promise<LoadSummary | null> {
  return mergeSummaryTexts(await readSummaryTexts(runDirectory));
}

export async function readSummaryTexts(runDirectory: string): Promise<string[]> {
  const files = await matchingFiles(runDirectory, /^k6-summary(-\d+)?\.json$/);
  return Promise.all(files.map((file) => readFile(file, 'utf8')));
}

export function mergeSummaryTexts(texts: readonly string[]): LoadSummary | null {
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

/** Returns the absolute paths of the matching files; empty if the folder does not exist. */
export async function matchingFiles(folder: string, pattern: RegExp): Promise<string[]> {
  const names = await readdir(folder).catch(() => []);
  return names
    .filter((name) => pattern.test(name))
    .sort()
    .map((name) => join(folder, name));
}
