/** Reads k6's end-of-test summaries (`k6-summary.json`) in either of their two formats, and the totals in them. */
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseJson } from '../../../basics/or_undefined.ts';
import { parseThreshold } from '../../model/k6_thresholds.ts';

export interface LoadMetric {
  readonly name: string;
  readonly type: string;
  /** `time` when the values are milliseconds. */
  readonly contains: string;
  readonly values: Readonly<Record<string, number>>;
}

export interface LoadThreshold {
  readonly metric: string;
  readonly expression: string;
  readonly ok: boolean;
}

/** One check of the script, in one group. */
export interface LoadCheck {
  readonly name: string;
  /** The group and the name, such as `::checkout::status is 200`. */
  readonly path: string;
  readonly passes: number;
  readonly fails: number;
}

export interface LoadSummary {
  readonly metrics: readonly LoadMetric[];
  /** The list is empty if the script has turned the tags `check` and `group` off. */
  readonly checks?: readonly LoadCheck[];
  readonly thresholds: readonly LoadThreshold[];
}

function isRecord(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function numericFields(value: Record<string, unknown>): Record<string, number> {
  return Object.fromEntries(
    Object.entries(value).filter((entry): entry is [string, number] => typeof entry[1] === 'number'),
  );
}

/**
 * Matches the metrics that are durations, which the file of `--summary-export` does not mark. Scripts name their own
 * metrics alike.
 */
const TIME = /duration|^(http_req|ws|grpc)_/;

/**
 * Infers a metric's type. A trend has quantiles, a counter has `count`, a rate has `passes` or only `rate`, and a gauge has
 * `value`.
 */
function inferType(values: Readonly<Record<string, number>>): string {
  if (Object.keys(values).some((name) => /^(?:med|avg|p\()/.test(name))) return 'trend';
  if ('count' in values) return 'counter';
  return 'passes' in values || 'rate' in values ? 'rate' : 'gauge';
}

/**
 * Reads a metric's thresholds. In handleSummary's data each is `{ ok }`; in the file of `--summary-export` it is a
 * boolean that is true if the threshold was crossed.
 */
function readThresholds(metric: string, thresholds: unknown): LoadThreshold[] {
  if (!isRecord(thresholds)) return [];
  return Object.entries(thresholds).map(([expression, state]) => ({
    metric,
    expression,
    ok: isRecord(state) ? state.ok === true : state === false,
  }));
}

/** Groups and checks are objects by name in the file of `--summary-export`, and lists in handleSummary's data. */
function readChecks(group: unknown): LoadCheck[] {
  if (!isRecord(group)) return [];
  const own = Object.values(group.checks ?? {}).map(({ name, path, passes, fails }) => ({ name, path, passes, fails }));
  return [...own, ...Object.values(group.groups ?? {}).flatMap(readChecks)];
}

/** Parses a summary. Returns null if the text is not one. */
export function parseLoadSummary(text: string): LoadSummary | null {
  const parsed = parseJson(text);
  if (!isRecord(parsed) || !isRecord(parsed.metrics)) return null;
  const entries = Object.entries(parsed.metrics).filter((entry): entry is [string, Record<string, unknown>] =>
    isRecord(entry[1]),
  );
  return {
    metrics: entries
      .map(([name, metric]) => {
        const values = numericFields(isRecord(metric.values) ? metric.values : metric);
        const type = typeof metric.type === 'string' ? metric.type : inferType(values);
        const contains = type === 'trend' && TIME.test(name) ? 'time' : 'default';
        return { name, type, contains: typeof metric.contains === 'string' ? metric.contains : contains, values };
      })
      .sort(byName),
    checks: readChecks(parsed.root_group),
    thresholds: entries.flatMap(([name, metric]) => readThresholds(name, metric.thresholds)),
  };
}

/**
 * Merges the summaries of consecutive k6 processes. Counts are added. Durations and rates take the worst value, since
 * quantiles cannot be added. A threshold is met only if every process met it.
 */
function mergeLoadSummaries(summaries: readonly LoadSummary[]): LoadSummary | null {
  if (summaries.length === 0) return null;
  // k6 omits metrics without values, so the processes may have different metrics.
  const metrics = new Map<string, LoadMetric>();
  for (const metric of summaries.flatMap((summary) => summary.metrics)) {
    const before = metrics.get(metric.name);
    metrics.set(metric.name, before ? { ...before, values: mergeValues(before.values, metric.values) } : metric);
  }
  const thresholds = new Map<string, LoadThreshold>();
  for (const threshold of summaries.flatMap((summary) => summary.thresholds)) {
    const key = `${threshold.metric} ${threshold.expression}`;
    thresholds.set(key, { ...threshold, ok: threshold.ok && thresholds.get(key)?.ok !== false });
  }
  const checks = new Map<string, LoadCheck>();
  for (const check of summaries.flatMap((summary) => summary.checks ?? [])) {
    const { passes = 0, fails = 0 } = checks.get(check.path) ?? {};
    checks.set(check.path, { ...check, passes: passes + check.passes, fails: fails + check.fails });
  }
  return {
    metrics: [...metrics.values()].sort(byName),
    checks: [...checks.values()],
    thresholds: [...thresholds.values()],
  };
}

const byName = (a: LoadMetric, b: LoadMetric) => a.name.localeCompare(b.name);

const SUMS: readonly string[] = ['count', 'passes', 'fails'];

function mergeValues(one: LoadMetric['values'], other: LoadMetric['values']): LoadMetric['values'] {
  const merged = Object.entries(one).map(([name, value]) => {
    const next = other[name] ?? value;
    if (SUMS.includes(name)) return [name, value + next];
    return [name, name === 'min' ? Math.min(value, next) : Math.max(value, next)];
  });
  return Object.fromEntries(merged);
}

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

/** Returns the thresholds on the share of failures that k6 took for met, since it leaves out the requests that were never answered. */
export function crossedByUnanswered(summary: LoadSummary, unanswered = 0) {
  const metric = 'http_req_failed';
  // The "passes" of this metric are the failed requests.
  const failures = totalOf(summary, metric, 'passes') + unanswered;
  const value = failures / (failures + totalOf(summary, metric, 'fails'));
  return summary.thresholds.flatMap(({ expression, ...threshold }) => {
    const { operator = '', limit = 1 } = parseThreshold(metric, expression) ?? {};
    const isCrossed = threshold.metric === metric && threshold.ok && /^[<=]/.test(operator) && value > limit;
    return isCrossed && unanswered > 0 ? { metric, expression, value, unanswered } : [];
  });
}

/** Marks those thresholds as crossed. */
export function withUnansweredCrossed(summary: LoadSummary, unanswered: number | undefined): LoadSummary {
  const crossed = crossedByUnanswered(summary, unanswered);
  const isCrossed = (each: LoadThreshold) =>
    crossed.some(({ metric, expression }) => metric === each.metric && expression === each.expression);
  return {
    ...summary,
    thresholds: summary.thresholds.map((each) => (isCrossed(each) ? { ...each, ok: false } : each)),
  };
}
