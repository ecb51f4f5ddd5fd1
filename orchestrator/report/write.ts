/**
 * Writes all reports of a run into its directory, from whatever data exist. So a run that was cut short has reports
 * too.
 */

import path from 'node:path';
import { messageOf } from '../../basics/message_of.ts';
import { mask } from '../../basics/secrets/mask.ts';
import type { PushQueries } from '../inputs/requests/pushed.ts';
import { RUN_FILES, type RunRecord } from '../model/record.ts';
import { readLoadSummary, withUnansweredCrossed } from '../programs/k6/summary.ts';
import { readSampledThresholds } from '../verdict/index.ts';
import { withShortValues } from './checkers.ts';
import { collectCriterionCharts } from './criterion_charts.ts';
import { type DashboardModel, loadDashboards, type PanelModel } from './dashboards.ts';
import { keepEntry } from './history/store.ts';
import { entryOfRun, measureRun } from './history/summarise.ts';
import { type ReportInput, reportWindow } from './input.ts';
import type { QueryWindow } from './interpolate.ts';
import { collectLogs } from './logs/collect.ts';
import { findFailureTimes } from './logs/failure_times.ts';
import { collectOwnMetrics } from './own_metrics.ts';
import {
  byNode,
  collectPanels,
  type DashboardData,
  hasData,
  type PanelData,
  type RangeQueries,
  windowOf,
} from './panels.ts';
import { collectPerformance } from './performance.ts';
import { loadReference, type Reference } from './reference.ts';
import { withRequests } from './requests/collect.ts';
import type { Worst } from './requests/types.ts';
import type { PageInput } from './result/input.ts';
import { resultOfRun } from './result/run.ts';
import { writeMaskedResult } from './result_files.ts';
import { loadRunbooks } from './runbooks.ts';
import type { Lookups } from './team/budget.ts';
import { remarksOf, reviewDashboards } from './team/review.ts';
import { withFigures } from './tiles.ts';
import { readOperationDots } from './timeline/dots.ts';

export interface ReportOptions {
  readonly record: RunRecord;
  readonly runDirectory: string;
  /** A Prometheus that has the run's data. Without it, the report has no charts and says so. */
  readonly prometheus?: RangeQueries;
  /** The same Prometheus. It is asked why a panel of the team is empty. */
  readonly lookups?: Lookups;
  /**
   * The paths of the dashboards' JSON files, in the order of the report. The first row of the first one is shown at the
   * top of the page.
   */
  readonly dashboards: readonly string[];
  /** Where the requests of a plain script are read, and the dashboard that defines their charts. */
  readonly requests?: { readonly api?: PushQueries; readonly dashboard: string };
  /** The job whose metrics are drawn without a dashboard. */
  readonly ownMetricsOf?: string;
  /**
   * The folders with the runbooks, which are named `<Alert>.md`. If several have one for an alert, the last one wins.
   */
  readonly runbooks: readonly string[];
  /** The path of the file with published figures; see `reference.ts`. */
  readonly reference?: string;
  /** The default is 1000. */
  readonly scrapeIntervalMs?: number;
  /** Set for a run in a data directory, whose history then gets its small record. */
  readonly isInHistory?: boolean;
  /** See `ReportInput`. */
  readonly program?: string;
  /** When the signal aborts, a long history is not read to its end. */
  readonly signal?: AbortSignal;
  readonly onProgress?: (what: string) => void;
}

export interface WrittenReports {
  /** This field and the next are absolute paths. */
  readonly html: string;
  readonly markdown: string;
  /** The routes and checks of a plain script that did worst. */
  readonly worst: readonly Worst[];
  readonly clues: RunRecord['clues'];
  readonly dashboards: RunRecord['dashboards'];
  /** A sentence for each thing that could not be included in the reports. */
  readonly problems: readonly string[];
}

async function readDashboards(files: readonly string[], problems: string[]): Promise<DashboardModel[]> {
  const loaded: DashboardModel[] = [];
  for (const file of new Set(files)) {
    try {
      const [dashboard] = (await loadDashboards([file])) as [DashboardModel];
      // The uid is the id of a section, which must not be that of another part of the page.
      const uid = `dashboard-${dashboard.uid}`;
      const isTaken = loaded.some((other) => other.uid === uid);
      loaded.push(dashboard.isTeams ? { ...dashboard, uid: isTaken ? `${uid}-${loaded.length}` : uid } : dashboard);
    } catch (error) {
      problems.push(`The dashboard ${path.basename(file)} could not be read: ${messageOf(error)}`);
    }
  }
  return loaded;
}

/** Removes the charts that an earlier dashboard has too, such as those about k6 and the scrapes. */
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

async function queryPanels(
  options: ReportOptions,
  problems: string[],
): Promise<Pick<ReportInput, 'panels' | 'review'>> {
  if (options.prometheus === undefined) return { panels: null };
  const { from, to } = reportWindow(options.record);
  const window = windowOf(from, to, options.scrapeIntervalMs);
  const { record, prometheus: api, lookups, signal } = options;
  const unread: string[] = [];
  const models = await readDashboards(options.dashboards, unread);
  const generated = withoutRepeats(models.filter(({ isTeams }) => !isTeams));
  const ofTeam = models.filter(({ isTeams }) => isTeams);
  const panels = await collectPanels(generated, byNode(api, record.nodes), window);
  const { drawn, review } = await reviewDashboards(ofTeam, { record, api, lookups, window, signal });
  problems.push(...unread, ...review.problems);
  for (const panel of panelsOf(panels.dashboards))
    problems.push(...panel.errors.map((error) => `The panel "${panel.title}" has a query that failed: ${error}`));
  const hasTeam = ofTeam.length + unread.length > 0;
  // Dashboards that show nothing do not replace the system's own metrics.
  const job = options.ownMetricsOf ?? (hasTeam && !panelsOf(drawn).some(hasData) ? record.system : undefined);
  const own = job && (await ownMetrics(options, window, job, problems));
  // The system's dashboards follow the overview.
  const dashboards = panels.dashboards.toSpliced(1, 0, ...drawn, ...(own ? [own] : []));
  return {
    panels: { ...panels, dashboards, unsupported: models.flatMap(({ unsupported }) => unsupported) },
    review: hasTeam ? { ...review, problems: [...unread, ...review.problems] } : undefined,
  };
}

function panelsOf(dashboards: readonly DashboardData[]): PanelData[] {
  return dashboards.flatMap(({ rows }) => rows.flatMap(({ panels }) => panels));
}

async function ownMetrics({ prometheus, record }: ReportOptions, window: QueryWindow, job: string, problems: string[]) {
  try {
    return await collectOwnMetrics(byNode(prometheus!, record.nodes), window, job, record.jobs);
  } catch (error) {
    problems.push(`The metrics of ${job} could not be drawn: ${messageOf(error)}`);
    return null;
  }
}

async function readReference(file: string | undefined, problems: string[]): Promise<Reference | null> {
  try {
    return await loadReference(file);
  } catch (error) {
    problems.push(`The reference ${file} could not be read: ${messageOf(error)}`);
    return null;
  }
}

/** Reads the runbooks of the alerts that have a criterion. */
async function readRunbooks({ runbooks: folders, record }: ReportOptions): Promise<Map<string, string>> {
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
    options.requests?.api,
  );
  const { panels, review } = await queryPanels(options, problems);
  const checkers = record.checkers && { checkers: withShortValues(record.checkers, record.id) };
  const input = {
    record: { ...record, ...checkers },
    program,
    panels: withFigures(panels, figures, record),
    review,
    attempts,
    figures,
    performance,
    load: await readLoadSummary(runDirectory).then(
      (summary) => summary && withUnansweredCrossed(summary, record.unanswered),
      () => null,
    ),
    reference: await readReference(options.reference, problems),
    runbooks: await readRunbooks(options),
    sampled: readSampledThresholds(runDirectory),
  };
  return withRequests(input, options, problems);
}

/** Adds what only the page draws, and the clues. All of it is masked. */
async function withPageInput(input: ReportInput, options: ReportOptions, problems: string[]): Promise<PageInput> {
  const { record } = input;
  const { runDirectory, prometheus, signal, onProgress } = options;
  const times = findFailureTimes(record, input.requests?.badTimes);
  const logs = await collectLogs(record, runDirectory, times, signal);
  const operations = await readOperationDots(record, runDirectory, times, signal).catch((error: unknown) => {
    problems.push(`The operations could not be drawn: ${messageOf(error)}`);
    return undefined;
  });
  const criterionCharts = prometheus && (await collectCriterionCharts(prometheus, record, runDirectory, onProgress));
  // Logs and operations were masked before they were compressed.
  return { ...mask({ ...input, record: { ...record, clues: logs.clues }, criterionCharts }), logs, operations };
}

/** Writes the result in every format. It rejects only when the run directory cannot be written. */
export async function writeReports(options: ReportOptions): Promise<WrittenReports> {
  const problems: string[] = [];
  const input = await withPageInput(await collectInput(options, problems), options, problems);
  const { record, review, requests } = input;
  const html = await writeMaskedResult(options.runDirectory, resultOfRun(input));
  if (options.isInHistory) {
    const measured = await measureRun(options);
    keepEntry(options.runDirectory, () => entryOfRun(input, measured));
  }
  const markdown = path.join(options.runDirectory, RUN_FILES.reportMarkdown);
  return {
    html,
    markdown,
    clues: record.clues,
    dashboards: review && remarksOf(review),
    worst: requests?.worst ?? [],
    problems,
  };
}
