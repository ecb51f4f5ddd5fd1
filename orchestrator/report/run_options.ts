/** Chooses the dashboards, runbooks and settings for the pages of a run: the live page and the reports. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isDownloaded, ownFilesOf, type RunLocation } from '../inputs/system_files.ts';
import type { RunRecord } from '../model/record.ts';
import { RUNBOOKS } from '../model/runbook_text.ts';
import type { ReportOptions } from './write.ts';

export interface ReportedRun {
  /** The root of Gameday's own files. */
  readonly root: string;
  readonly record: RunRecord;
  readonly directory: RunLocation;
  /** The name by which the user calls Gameday: `gameday`, or `npx gameday`. */
  readonly program?: string | undefined;
}

/** Returns the files and settings from which a run's pages are made. */
export function reportOptions({ directory, root, program, record }: ReportedRun): ReportOptions {
  const own = ownFilesOf(root, record, directory);
  return {
    // A runbook embeds the pages of the home to which it links.
    record: isDownloaded(record, directory) ? { ...record, home: undefined } : record,
    program,
    runDirectory: directory.path,
    dashboards: dashboards(root, record, own.dashboards),
    requests: { dashboard: requestsDashboard(root) },
    // Without a dashboard of the system, the report draws a panel for each metric.
    ownMetricsOf: record.observed === undefined && own.dashboards.length > 0 ? undefined : record.system,
    // The system's runbooks take precedence over the shared ones.
    runbooks: [...new Set([join(root, RUNBOOKS), own.runbooks])],
    reference: own.reference,
    scrapeIntervalMs: record.observed?.intervalMs ?? record.scrapeIntervalMs ?? 1000,
  };
}

/** The dashboard about the requests of a plain script. */
export function requestsDashboard(root: string): string {
  return join(root, 'grafana/dashboards/requests.json');
}

/** The shortest load that gets the soak dashboard without the objective `time_to_limit`. */
const SOAK_MS_MIN = 30 * 60_000;

/** The report's dashboards in order: overview, the system's own, soak, faults. */
function dashboards(root: string, { observed, scenario }: RunRecord, own: readonly string[]): string[] {
  const shared = (name: string) => join(root, 'grafana/dashboards', `${name}.json`);
  // For an existing system, only the series that rules read were copied. Most panels would be empty or show a false 0.
  if (observed !== undefined) return [];
  const isSoak = scenario.load.durationMs >= SOAK_MS_MIN || scenario.objectives.time_to_limit !== undefined;
  const soak = isSoak ? [shared('soak')] : [];
  const faults = scenario.faults.length > 0 ? [shared('faults')] : [];
  return [shared('overview'), ...own, ...soak, ...faults].filter((file) => existsSync(file));
}
