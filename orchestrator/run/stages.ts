/**
 * The last two stages of a run, judging and reporting, which read only the run directory. `recheck` and `report` start
 * here.
 */
import type { Verdict } from '../model/verdict.ts';
import type { PromApi } from '../programs/prometheus/api.ts';
import {
  openStoredSeries,
  type StoredOptions,
  type StoredSeries,
  withStoredSeries,
} from '../programs/prometheus/stored.ts';
import { type Comparison, compareRuns } from '../report/comparison.ts';
import { collectInput, type ReportOptions, writeComparison, writeReports } from '../report/write.ts';
import { judge } from '../verdict/judge.ts';
import { inOrder } from '../verdict/order.ts';
import { slowTraces } from '../verdict/traces/slowest.ts';
import { eachSpan } from '../verdict/traces/stored.ts';
import type { StageInput } from './options.ts';
import { reportOptions } from './report_options.ts';

/** Judges a run. `input.rulesFiles` (absolute paths) replaces the rules that the run stored. */
export async function judgeStage(input: StageInput & { readonly rulesFiles?: readonly string[] }): Promise<Verdict> {
  const { record, directory, tools, signal, onProgress, registry, rulesFiles } = input;
  const prometheus = tools.get('prometheus');
  const verdict = await judge({
    record,
    signal,
    onProgress,
    rulesFiles,
    opened: input.series?.api(),
    runDirectory: directory.path,
    tools: prometheus ? new Map([['prometheus' as const, prometheus]]) : new Map(),
    environment: registry.environment(),
    onProcess: (pid) => registry.add('prometheus (judge)', pid),
  });
  await input.gathered;
  const slow = await slowTraces(verdict.criteria, record.faults, (take) => eachSpan(directory.path, take, signal));
  return { ...inOrder({ ...record, verdict }).verdict!, slowTraces: slow.length > 0 ? slow : undefined };
}

/** Writes the reports. They have no charts if the stored series cannot be opened or the signal aborts. */
export async function reportStage(input: StageInput): Promise<void> {
  input.onProgress('writing the report');
  await withSeries(input, writeReports);
}

/**
 * Compares two runs.
 * @returns the differences, and the path of the comparison page in the directory of `a`
 */
export async function compareStage(a: StageInput, b: StageInput): Promise<Comparison & { readonly page: string }> {
  a.onProgress('comparing the stored series');
  const collect = (options: ReportOptions) => collectInput(options);
  const comparison = compareRuns(await withSeries(a, collect), await withSeries(b, collect));
  return { ...comparison, page: await writeComparison(comparison, a.directory.path) };
}

async function withSeries<T>(input: StageInput, work: (options: ReportOptions) => Promise<T>): Promise<T> {
  const on = (prometheus?: PromApi) => work({ ...reportOptions(input, prometheus), signal: input.signal });
  try {
    const shared = await input.series?.api();
    return await (shared ? on(shared) : withStoredSeries(storedOptions(input), on));
  } catch {
    // The series are missing or damaged, Prometheus is unavailable, or time ran out. A report without charts is still
    // useful.
    return on();
  }
}

/** Starts a Prometheus on a copy of the run's stored series. */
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
