/** Finds the slowest traces from the time in which an alert on latency or errors fired. */

import { open, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { groupBy } from '../../../basics/group_by.ts';
import { parseJson } from '../../../basics/or_undefined.ts';
import { parsePrometheusDuration } from '../../model/duration.ts';
import { describeFaultRecord, type FaultRecord, injectionName, RUN_FILES } from '../../model/record.ts';
import { isExcused } from '../../model/scenario.ts';
import type { SlowTraces, TraceSpan, Waterfall } from '../../model/traces.ts';
import type { CriterionResult, Span } from '../../model/verdict.ts';

/** The most spans shown for a trace, so that three traces fit on two screens. */
const SPANS_MAX = 20;

const SHOWN = 3;
/** Matches the name or the expression of an alert on latency or errors. */
const LATENCY_OR_ERRORS = /latency|duration|quantile|availability|error|success_ratio|(?<!Too)Slow/i;
/**
 * Matches rules that measure requests. Other rules measure work that continues after the response, such as convergence.
 */
const MEASURES_REQUESTS = /k6_|http_|grpc_|availability|error/i;
/** The range assumed for a rule that has none of its own because it reads a recording rule. */
const RANGE_MS_DEFAULT = 15_000;

interface Extent {
  /** The time from the start of the first span to the end of the last. */
  readonly whole: Span;
  /** The time of the root span. */
  readonly request: Span | undefined;
}

type Found = Span & { readonly trace: string };

/** @param eachSpan reads all spans of the run; it is called twice, so that only the shown traces are held */
export async function slowTraces(
  criteria: readonly CriterionResult[],
  faults: readonly FaultRecord[],
  eachSpan: (take: (span: TraceSpan) => void) => Promise<void>,
): Promise<SlowTraces[]> {
  // An alert that fired on a busy machine is inconclusive, and its traces show where the time went.
  const red = criteria.filter(
    ({ result, expect, alert, expr, firing }) =>
      result !== 'pass' && firing.length > 0 && expect === 'silent' && LATENCY_OR_ERRORS.test(alert + expr),
  );
  if (red.length === 0) return [];
  const extents = new Map<string, Extent>();
  await eachSpan(({ trace, parent, from, to }) => {
    const { whole = { from, to }, request } = extents.get(trace) ?? {};
    extents.set(trace, {
      whole: { from: Math.min(whole.from, from), to: Math.max(whole.to, to) },
      request: parent === undefined ? { from, to } : request,
    });
  });
  const chosen = red
    .map((criterion) => ({ alert: criterion.alert, found: slowest(criterion, faults, extents) }))
    .filter(({ found }) => found.length > 0);
  const spans = new Map(chosen.flatMap(({ found }) => found.map(({ trace }) => [trace, [] as TraceSpan[]])));
  if (spans.size > 0) await eachSpan((span) => spans.get(span.trace)?.push(span));
  // Group the alerts by their slowest trace, since alerts with one cause have the same traces.
  return [...groupBy(chosen, ({ found }) => found[0]!.trace).values()].map((same) => ({
    alerts: [...new Set(same.map(({ alert }) => alert))],
    faults: faults.flatMap((fault) => faultText(fault, same[0]!.found) ?? []),
    traces: same[0]!.found.map((found) => buildWaterfall(spans.get(found.trace)!, found)),
  }));
}

/** Describes a fault that touched the traces, and says so if it was not active in all. Undefined if it touched none. */
function faultText(fault: FaultRecord, traces: readonly Span[]): string | undefined {
  const touched = traces.filter((trace) => isDuring(trace, fault));
  if (touched.length === 0) return undefined;
  const isHealed = touched.every(({ from }) => from > (fault.healedAt ?? Number.POSITIVE_INFINITY));
  const parts = [
    `${injectionName(fault)}: ${describeFaultRecord(fault)}`,
    isHealed && 'healed but still recovering',
    touched.length < traces.length && `in ${touched.length} of the ${traces.length} traces`,
  ];
  return parts.filter(Boolean).join(', ');
}

function slowest(
  criterion: CriterionResult,
  faults: readonly FaultRecord[],
  extents: ReadonlyMap<string, Extent>,
): Found[] {
  const { alert, expr, firing, outside, during } = criterion;
  const ranges = [...expr.matchAll(/\[(\w+)[\]:]/g)].flatMap(([, text]) => parsePrometheusDuration(text!) ?? []);
  const beforeMs = criterion.for + (ranges.length === 0 ? RANGE_MS_DEFAULT : Math.max(...ranges));
  const isJudged = (span: Span) =>
    firing.some(({ from, to }) => span.to >= from - beforeMs && span.from <= to) &&
    !faults.some((fault) => isExcused(outside, fault) && isDuring(span, fault)) &&
    (during === undefined || faults.some((fault) => fault.name === during && isDuring(span, fault)));
  const ofRequests = MEASURES_REQUESTS.test(alert + expr);
  return [...extents]
    .map(([trace, { whole, request = whole }]) => ({ trace, ...(ofRequests ? request : whole) }))
    .filter(isJudged)
    .sort((a, b) => b.to - b.from - (a.to - a.from))
    .slice(0, SHOWN);
}

function isDuring({ from, to }: Span, { injectedAt, healedAt, recoveredAt }: FaultRecord): boolean {
  return injectedAt !== undefined && to >= injectedAt && from <= (recoveredAt ?? healedAt ?? Number.POSITIVE_INFINITY);
}

/** Builds the waterfall of a trace. A span whose parent is missing, as after a kill, goes to the top level. */
export function buildWaterfall(spans: readonly TraceSpan[], { from, to }: Span): Waterfall {
  const byId = new Map(spans.map((span) => [span.id, span]));
  const sorted = [...byId.values()].sort((a, b) => a.from - b.from);
  const children = groupBy(sorted, ({ parent }) => (parent !== undefined && byId.has(parent) ? parent : undefined));
  const below = (parent: string | undefined, depth: number): Waterfall['spans'] =>
    (depth < SPANS_MAX ? bySource(children.get(parent) ?? []) : []).flatMap(({ trace: _, parent: __, id, ...span }) => [
      { ...span, depth },
      ...below(id, depth + 1),
    ]);
  const all = below(undefined, 0);
  const longest = new Set(all.toSorted((a, b) => b.to - b.from - (a.to - a.from)).slice(0, SPANS_MAX));
  const shown = all.filter((span) => longest.has(span));
  return { trace: spans[0]!.trace, from, to, spans: shown, omitted: byId.size - shown.length };
}

/** Orders the spans so that those of one node stay together. */
function bySource(spans: readonly TraceSpan[]): TraceSpan[] {
  return [...groupBy(spans, ({ source }) => source).values()].flat();
}

/** Reads the trace spans of a run: the nodes' spans from their own file, and k6's from the history files. */
export async function eachSpan(
  runDirectory: string,
  take: (span: TraceSpan) => void,
  signal: AbortSignal,
): Promise<void> {
  const histories = await readdir(join(runDirectory, RUN_FILES.history)).catch(() => []);
  const files = histories.filter((name) => /^\d+\.ndjson$/.test(name)).map((name) => join(RUN_FILES.history, name));
  for (const file of [...files, RUN_FILES.spans]) {
    await using handle = await open(join(runDirectory, file)).catch(() => undefined);
    for await (const line of handle?.readLines({ autoClose: false }) ?? []) {
      signal.throwIfAborted();
      if (line.startsWith('{"spans":[{"trace":')) for (const span of spansIn(line)) take(span);
    }
  }
}

/** Parses the spans of one line. A line that was cut off when its writer was killed has none. */
function spansIn(line: string): TraceSpan[] {
  return parseJson<{ spans: TraceSpan[] }>(line)?.spans ?? [];
}
