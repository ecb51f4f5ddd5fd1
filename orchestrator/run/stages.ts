/** The last two stages of a run, on what is in its directory: judgement and report. `recheck` and `report` begin here. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { RUNBOOKS } from '../home/project.ts';
import type { RunRecord } from '../model/record.ts';
import type { Verdict } from '../model/verdict.ts';
import { PromApi } from '../programs/prometheus/api.ts';
import {
  openStoredSeries,
  type StoredOptions,
  type StoredSeries,
  withStoredSeries,
} from '../programs/prometheus/stored.ts';
import { type Comparison, compareRuns } from '../report/comparison.ts';
import { renderHtml } from '../report/html.ts';
import { loadAssets } from '../report/page/assets.ts';
import { collectInput, type ReportOptions, writeComparison, writeReports } from '../report/write.ts';
import { judge } from '../verdict/judge.ts';
import { inOrder } from '../verdict/order.ts';
import { slowTraces } from '../verdict/traces/slowest.ts';
import { eachSpan } from '../verdict/traces/stored.ts';
import type { StageInput } from './options.ts';
import { livePrometheus } from './prometheus/current_state.ts';

/** @param input `rulesFiles`, absolute, to judge by other rules than those that the run had */
export async function judgeStage(input: StageInput & { readonly rulesFiles?: readonly string[] }): Promise<Verdict> {
  const { record, directory, tools, signal, onProgress, registry, rulesFiles } = input;
  const prometheus = tools.get('prometheus');
  const verdict = await judge({
    record,
    signal,
    onProgress,
    rulesFiles,
    runDirectory: directory.path,
    tools: prometheus ? new Map([['prometheus' as const, prometheus]]) : new Map(),
    environment: registry.environment(),
    onProcess: (pid) => registry.add('prometheus (judge)', pid),
  });
  const slow = await slowTraces(verdict.criteria, record.faults, (take) => eachSpan(directory.path, take, signal));
  return { ...inOrder({ ...record, verdict }).verdict!, slowTraces: slow.length > 0 ? slow : undefined };
}

/** Writes the reports; without charts where there are no stored series, or when the signal says that there is no time. */
export async function reportStage(input: StageInput): Promise<void> {
  input.onProgress('writing the report');
  await withSeries(input, writeReports);
}

/** Two runs side by side. @returns what differs, and the page that shows it, which is in the directory of `a` */
export async function compareStage(a: StageInput, b: StageInput): Promise<Comparison & { readonly page: string }> {
  a.onProgress('comparing the stored series');
  const collect = (options: ReportOptions) => collectInput(options);
  const comparison = compareRuns(await withSeries(a, collect), await withSeries(b, collect));
  return { ...comparison, page: await writeComparison(comparison, a.directory.path) };
}

type Shown = Pick<StageInput, 'root' | 'directory' | 'record' | 'program'>;

/** The report's page of a run that is under way; nothing once its Prometheus has stopped. */
export async function liveStage(input: Shown, version: number): Promise<string | undefined> {
  const url = livePrometheus(input.directory);
  if (url === undefined && input.record.load !== null) return undefined;
  const api = url === undefined ? undefined : new PromApi(url);
  const phases = input.record.phases.map(({ to = Date.now(), ...phase }) => ({ ...phase, to }));
  try {
    const collected = await collectInput(reportOptions({ ...input, record: { ...input.record, phases } }, api));
    const alerts = ((await api?.alerts()) ?? []).map(({ labels, state }) => ({ name: labels.alertname ?? '', state }));
    return renderHtml({ ...collected, live: { version, alerts } }, await loadAssets());
  } finally {
    await api?.close();
  }
}

function reportOptions({ directory, root, program, ...input }: Shown, prometheus?: PromApi): ReportOptions {
  const record = inOrder(input.record);
  return {
    record,
    prometheus,
    program,
    runDirectory: directory.path,
    dashboards: dashboards(root, record),
    ownMetricsOf: hasOwnDashboard(record) ? undefined : record.system,
    runbooks: runbookFolders(root, record),
    reference: record.files?.reference && join(record.home ?? root, record.files.reference),
    scrapeIntervalMs: record.observed?.intervalMs ?? record.scrapeIntervalMs ?? 1000,
  };
}

async function withSeries<T>(input: StageInput, work: (options: ReportOptions) => Promise<T>): Promise<T> {
  const on = (prometheus?: PromApi) => work(reportOptions(input, prometheus));
  try {
    return await withStoredSeries(storedOptions(input), on);
  } catch {
    // No series, damaged ones, no Prometheus, no time: a report without charts is still worth having, and says so.
    return on();
  }
}

/** A Prometheus on a copy of what the run has stored. */
export function openSeries(
  input: Pick<StageInput, 'directory' | 'tools' | 'signal' | 'registry'>,
): Promise<StoredSeries> {
  return openStoredSeries(storedOptions(input));
}

function storedOptions({
  directory,
  tools,
  signal,
  registry,
}: Pick<StageInput, 'directory' | 'tools' | 'signal' | 'registry'>): StoredOptions {
  return {
    binary: tools.get('prometheus')!.path,
    runDirectory: directory.path,
    name: 'stored-series',
    signal,
    environment: registry.environment(),
    onProcess: (pid) => registry.add('prometheus (stored series)', pid),
  };
}

/** In a shorter run, what grows is mostly the start. */
const SOAK_MS_MIN = 30 * 60_000;

/** Overview first, then the system's own, then the faults. A record of an older version has no home: its system was the project's. */
function dashboards(root: string, { system, home = root, files, observed, scenario }: RunRecord): string[] {
  const shared = (name: string) => join(root, 'grafana/dashboards', `${name}.json`);
  const own = files?.dashboards?.map((file) => join(home, file)) ?? (files === undefined ? [shared(system)] : []);
  // Of an existing system only what the rules read was copied: most panels would be empty, and some would show a 0 that means nothing.
  if (observed !== undefined) return [];
  const soak = scenario.load.durationMs >= SOAK_MS_MIN ? [shared('soak')] : [];
  return [shared('overview'), ...own, ...soak, shared('faults')].filter((file) => existsSync(file));
}

/** What has none gets a panel for each of its metrics. */
function hasOwnDashboard({ files, observed }: RunRecord): boolean {
  return observed === undefined && (files === undefined || (files.dashboards ?? []).length > 0);
}

/** Of the shared alerts, and of the system's own, which win. */
function runbookFolders(root: string, { home = root, files }: RunRecord): string[] {
  return [...new Set([join(root, RUNBOOKS), join(home, files?.runbooks ?? RUNBOOKS)])];
}
