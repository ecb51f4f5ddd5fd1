/** Writes the reports of a stored run or of its masked copy, its small record, or its comparison with another run. */

import { basename, dirname } from 'node:path';
import { mask } from '../../basics/secrets/mask.ts';
import { replaceFile } from '../files/replace_file.ts';
import type { RunRecord } from '../model/record.ts';
import { present, type ResultDocument } from '../print/document.ts';
import { loadAssets } from '../print/page/frame.ts';
import { printPage } from '../print/page/page.ts';
import { openRunSeries, type SeriesAccess } from '../programs/prometheus/stored.ts';
import type { ComparedRun, Comparison } from './comparison.ts';
import { comparisonResult } from './comparison_result.ts';
import { entryFileOf, readEntry, withKnownMembers } from './history/store.ts';
import { entryOfRun, measureRun } from './history/summarise.ts';
import { hrefOfRun } from './overview.ts';
import { resultOfRun } from './result/run.ts';
import { readResult } from './result_files.ts';
import { type ReportedRun, reportOptions, requestsDashboard } from './run_options.ts';
import { collectInput, type ReportOptions, type WrittenReports, writeReports } from './write.ts';

type StoredRun = ReportedRun & SeriesAccess & { readonly onProgress: (what: string) => void };

export interface MaskedCopy {
  readonly record: RunRecord;
  /** The directory of the copy. */
  readonly path: string;
}

/** Writes the reports, and returns what they add to the record. They have no charts if the stored series cannot be opened or the signal aborts. */
export async function reportRun(run: StoredRun): Promise<Pick<WrittenReports, 'clues' | 'dashboards'>> {
  run.onProgress('writing the report');
  const { clues, dashboards } = await withSeries(run, (options) =>
    writeReports({ ...options, isInHistory: isInHistory(run), onProgress: run.onProgress }),
  );
  return { clues, dashboards };
}

/** Returns the result that the reports of a run have printed, or else makes one without its series. */
export async function writtenResult(run: ReportedRun): Promise<ResultDocument> {
  return readResult(run.directory.path) ?? unwrittenResult(run);
}

/** Makes the result of a run without its series, and writes nothing. */
export async function unwrittenResult(run: ReportedRun): Promise<ResultDocument> {
  // After an interruption, do not make the user wait for a long history to be read.
  const signal = run.record.interrupted && run.record.verdict === undefined ? AbortSignal.abort() : undefined;
  return resultOfRun(mask(await collectInput({ ...reportOptions(run), signal })));
}

/** Neither a download nor the trial of a search is. */
function isInHistory({ directory }: ReportedRun): boolean {
  return !directory.isOutside && basename(dirname(directory.path)) === 'runs';
}

async function summarise(options: ReportOptions): Promise<ComparedRun> {
  const input = mask(await collectInput(options));
  return {
    input,
    entry: { ...mask(entryOfRun(input, await measureRun(options))), id: basename(options.runDirectory) },
  };
}

/** Makes the small record of a run without its series, and writes nothing. */
export function summariseStoredRun(
  run: ReportedRun & { readonly signal?: AbortSignal | undefined },
): Promise<ComparedRun> {
  return summarise({ ...reportOptions(run), signal: run.signal });
}

/** If the series cannot be opened, the members are those that the history has. */
export async function summariseWithSeries(run: ReportedRun & SeriesAccess): Promise<ComparedRun> {
  const { input, entry } = await withSeries(run, summarise);
  run.signal.throwIfAborted();
  return {
    input,
    entry: isInHistory(run) ? withKnownMembers(entry, readEntry(entryFileOf(run.directory.path))) : entry,
  };
}

/**
 * Writes the page of a comparison, and returns its result.
 * @param folders those of the two runs; a pruned run has none
 */
export async function writeComparison(page: string, comparison: Comparison, folders: readonly (string | undefined)[]) {
  const beside = present(folders).filter((folder) => dirname(folder) === dirname(dirname(page)));
  const reports = new Map(beside.map((folder) => [basename(folder), hrefOfRun(basename(folder))]));
  const result = mask(comparisonResult(comparison, reports));
  replaceFile(page, printPage(result, await loadAssets()));
  return result;
}

async function withSeries<T>(
  run: ReportedRun & SeriesAccess,
  work: (options: ReportOptions) => Promise<T>,
): Promise<T> {
  const options = { ...reportOptions(run), signal: run.signal };
  try {
    const series = await openRunSeries(run);
    const requests = { api: series.api, dashboard: requestsDashboard(run.root) };
    return await work({ ...options, prometheus: series.api, lookups: series.api, requests }).finally(() =>
      series.stop(),
    );
  } catch {
    // The series are missing or damaged, Prometheus is unavailable, or time ran out. A report without charts is still
    // useful.
    return work(options);
  }
}

/** Prometheus' database cannot be masked, so the copy has none. The charts come from the original's, with masked labels. */
export async function reportMaskedCopy(original: ReportedRun & SeriesAccess, { record, path }: MaskedCopy) {
  const { root, signal } = original;
  // Dashboards and runbooks are then read from the copy, as for a download.
  const options = reportOptions({ root, record, directory: { path, isOutside: true } });
  const series = await openRunSeries(original).catch(() => void signal.throwIfAborted());
  if (series === undefined) return writeReports({ ...options, signal });
  const { api } = series;
  const requests = { api, dashboard: requestsDashboard(root) };
  return writeReports({ ...options, prometheus: api, lookups: api, requests, signal }).finally(() => series.stop());
}
