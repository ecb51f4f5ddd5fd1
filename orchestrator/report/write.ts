/** Writes all reports of a run into its directory, from whatever is there: a run that was cut short has reports too. */

import path from 'node:path';
import { messageOf } from '../../basics/message_of.ts';
import { replaceFile } from '../files/replace_file.ts';
import { RUN_FILES, type RunRecord } from '../model/record.ts';
import { withoutSecrets } from '../model/secret.ts';
import { readLoadSummary } from '../verdict/k6_output.ts';
import { collectFailedAttempts } from './attempts.ts';
import { withShortValues } from './checkers.ts';
import type { Comparison } from './comparison.ts';
import { collectCriterionCharts } from './criterion_charts.ts';
import { type DashboardModel, loadDashboards, type PanelModel } from './dashboards.ts';
import { renderHtml } from './html.ts';
import { type ReportInput, shownWindowOf } from './input.ts';
import type { QueryWindow } from './interpolate.ts';
import { renderJunit } from './junit.ts';
import { renderMarkdown } from './markdown.ts';
import { readNodeLogs } from './node_logs.ts';
import { readOperationDots } from './operation_dots.ts';
import { collectOwnMetrics } from './own_metrics.ts';
import { loadAssets } from './page/assets.ts';
import { renderComparison } from './page/comparison.ts';
import type { PageInput } from './page/input.ts';
import { withFigures } from './page/tiles.ts';
import { collectPanels, type Panels, type RangeQueries, windowOf } from './panels.ts';
import { collectPerformance } from './performance.ts';
import { loadReference, type Reference } from './reference.ts';
import { loadRunbooks } from './runbooks.ts';

export interface ReportOptions {
  readonly record: RunRecord;
  readonly runDirectory: string;
  /** A Prometheus that has the run's data; left out, the report has no charts and says so. */
  readonly prometheus?: RangeQueries;
  /** Paths of the dashboards' JSON files, in the order of the report; the first row of the first one is the page's top. */
  readonly dashboards: readonly string[];
  /** The job whose metrics are drawn without a dashboard. */
  readonly ownMetricsOf?: string;
  /** Folders with the runbooks, `<Alert>.md` each; of two for one alert the last one counts. */
  readonly runbooks: readonly string[];
  /** The path of the file with published figures; see `reference.ts`. */
  readonly reference?: string;
  /** Milliseconds; 1 s unless given. */
  readonly scrapeIntervalMs?: number;
  /** See `ReportInput`. */
  readonly program?: string;
  /** Once it aborts, a long history is not read to its end. */
  readonly signal?: AbortSignal;
}

export interface WrittenReports {
  /** Absolute paths. */
  readonly html: string;
  readonly markdown: string;
  readonly junit: string;
  /** A sentence for each thing that could not be included in the reports. */
  readonly problems: readonly string[];
}

async function dashboardsOf(files: readonly string[], problems: string[]): Promise<DashboardModel[]> {
  const loaded = await Promise.all(
    files.map(async (file) => {
      try {
        return await loadDashboards([file]);
      } catch (error) {
        problems.push(`The dashboard ${file} could not be read: ${messageOf(error)}`);
        return [];
      }
    }),
  );
  return withoutRepeats(loaded.flat());
}

/** Dashboards repeat some charts about k6 and the scrapes, which one page needs once. */
function withoutRepeats(dashboards: readonly DashboardModel[]): DashboardModel[] {
  const seen = new Set<string>();
  const isNew = ({ kind, title, targets }: PanelModel) => {
    const key = JSON.stringify([title, targets]);
    return kind === 'stat' || (!seen.has(key) && seen.add(key));
  };
  return dashboards.map((each) => ({
    ...each,
    rows: each.rows.map((row) => ({ ...row, panels: row.panels.filter(isNew) })),
  }));
}

async function panelsOf(options: ReportOptions, problems: string[]): Promise<Panels | null> {
  if (options.prometheus === undefined) return null;
  const { from, to } = shownWindowOf(options.record);
  const window = windowOf(from, to, options.scrapeIntervalMs);
  const panels = await collectPanels(await dashboardsOf(options.dashboards, problems), options.prometheus, window);
  const own = options.ownMetricsOf && (await ownMetrics(options, window, options.ownMetricsOf, problems));
  const all = panels.dashboards.flatMap((dashboard) => dashboard.rows.flatMap((row) => row.panels));
  for (const panel of all)
    problems.push(...panel.errors.map((error) => `The panel "${panel.title}" has a query that failed: ${error}`));
  // The system's own metrics follow the overview, in the place of a system's dashboard.
  return own ? { ...panels, dashboards: panels.dashboards.toSpliced(1, 0, own) } : panels;
}

async function ownMetrics({ prometheus, record }: ReportOptions, window: QueryWindow, job: string, problems: string[]) {
  try {
    return await collectOwnMetrics(prometheus!, window, job, record.jobs);
  } catch (error) {
    problems.push(`The metrics of ${job} could not be drawn: ${messageOf(error)}`);
    return null;
  }
}

async function referenceOf(file: string | undefined, problems: string[]): Promise<Reference | null> {
  try {
    return await loadReference(file);
  } catch (error) {
    problems.push(`The reference ${file} could not be read: ${messageOf(error)}`);
    return null;
  }
}

/** Only those of the criteria are shown. */
async function runbooksOf({ runbooks: folders, record }: ReportOptions): Promise<Map<string, string>> {
  const alerts = new Set(record.verdict?.criteria.map(({ alert }) => alert));
  const found = await Promise.all(folders.map((folder) => loadRunbooks(folder, record, alerts)));
  return new Map(found.flatMap((runbooks) => [...runbooks]));
}

/** Collects the input of a report. Never rejects: whatever cannot be read is left out, and named in `problems`. */
export async function collectInput(options: ReportOptions, problems: string[] = []): Promise<ReportInput> {
  const { record, runDirectory, program } = options;
  const { figures, performance, attempts } = await collectPerformance(
    record,
    runDirectory,
    options.prometheus,
    options.signal,
  );
  const panels = withFigures(await panelsOf(options, problems), figures, record);
  const checkers = record.checkers && { checkers: withShortValues(record.checkers, record.id) };
  return {
    record: { ...record, ...checkers },
    program,
    panels,
    logs: await readNodeLogs(record, runDirectory),
    // If Prometheus has ended by now, the panels already report the error.
    attempts:
      panels === null || attempts.length > 0
        ? attempts
        : await collectFailedAttempts(options.prometheus!, panels.window).catch(() => []),
    figures,
    performance,
    load: await readLoadSummary(runDirectory).catch(() => null),
    reference: await referenceOf(options.reference, problems),
    runbooks: await runbooksOf(options),
  };
}

async function pageInputOf(input: ReportInput, options: ReportOptions, problems: string[]): Promise<PageInput> {
  const { record } = input;
  const { runDirectory, prometheus, signal } = options;
  const operations = await readOperationDots(runDirectory, shownWindowOf(record), signal).catch((error: unknown) => {
    problems.push(`The operations could not be drawn: ${messageOf(error)}`);
    return undefined;
  });
  const criterionCharts = prometheus && (await collectCriterionCharts(prometheus, record, runDirectory));
  return { ...input, operations, criterionCharts };
}

/** Rejects only when the run directory cannot be written. */
export async function writeReports(options: ReportOptions): Promise<WrittenReports> {
  const { record, runDirectory } = options;
  const problems: string[] = [];
  const input = await collectInput(options, problems);
  const files = {
    html: path.join(runDirectory, RUN_FILES.reportHtml),
    markdown: path.join(runDirectory, RUN_FILES.reportMarkdown),
    junit: path.join(runDirectory, RUN_FILES.junit),
  };
  replaceFile(files.junit, withoutSecrets(renderJunit(record)));
  replaceFile(files.markdown, withoutSecrets(renderMarkdown(input)));
  const page = renderHtml(await pageInputOf(input, options, problems), await loadAssets());
  replaceFile(files.html, withoutSecrets(page));
  return { ...files, problems };
}

/** A page with two runs side by side, in the directory of the first one. @returns its absolute path */
export async function writeComparison(comparison: Comparison, runDirectory: string): Promise<string> {
  const file = path.join(runDirectory, `against-${path.basename(comparison.b.record.id)}.html`);
  replaceFile(file, renderComparison(comparison, await loadAssets()));
  return file;
}
