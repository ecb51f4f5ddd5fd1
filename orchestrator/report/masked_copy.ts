/** Writes the reports of a copy of a run whose secrets are masked. */
import type { RunRecord } from '../model/record.ts';
import { openRunSeries, type SeriesAccess } from '../programs/prometheus/stored.ts';
import { type ReportedRun, reportOptions, requestsDashboard } from './run_options.ts';
import { writeReports } from './write.ts';

export interface MaskedCopy {
  readonly record: RunRecord;
  /** The directory of the copy. */
  readonly path: string;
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
  return writeReports({ ...options, prometheus: api, requests, signal }).finally(() => series.stop());
}
