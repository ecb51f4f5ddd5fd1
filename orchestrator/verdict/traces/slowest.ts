/** Finds the slowest or failed traces behind an alert, a threshold or an objective on latency or errors. */

import { open, readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { parseJson } from '../../../basics/or_undefined.ts';
import { analysisOf } from '../../inputs/rules/analysis.ts';
import type { Finding } from '../../model/findings.ts';
import { memberLabels } from '../../model/members.ts';
import { describeFaultRecord, type FaultRecord, injectionName, RUN_FILES, type RunRecord } from '../../model/record.ts';
import { isExcused } from '../../model/scenario.ts';
import { lengthOf } from '../../model/spans.ts';
import { outline, type SlowTraces, type TraceOutline, type TraceSpan } from '../../model/traces.ts';
import type { CriterionResult, Span, Verdict } from '../../model/verdict.ts';
import { buildWaterfall } from './waterfall.ts';

const SHOWN = 3;
/** These match the name of an alert with its metrics and matchers, the metric of a threshold, or the name of an objective. */
const LATENCY = /latency|duration|quantile|_bucket|(?<!Too)Slow|_p99|^http_req_|response_?time/i;
const ERRORS = /availab|error|fail|exception|success|5(xx|\.|\\\\d|\[|\d\d\b)|^checks\b|^operations\b/i;
/** A rule on errors may read the count of a histogram of durations, and one on latency may leave errors out. */
const SURELY_LATENCY = /latency|quantile|_bucket|(?<!Too)Slow/i;
/**
 * Matches rules that measure requests. Other rules measure work that continues after the response, such as convergence.
 */
const MEASURES_REQUESTS = /k6_|http_|grpc_|rpc_|request/i;
/** The range assumed for a rule that has none of its own because it reads a recording rule. */
const RANGE_MS_DEFAULT = 15_000;

/** A finding that traces may explain. */
interface Question {
  readonly name: string;
  readonly isOnErrors: boolean;
  readonly isOnRequests: boolean;
  /** Whether a trace of this time counts for the finding. */
  readonly isJudged: (time: Span) => boolean;
}

type Found = Span & { readonly trace: string; readonly failure: number };

/** @param eachSpan reads all spans of the run; it is called twice, so that only the shown traces are held */
export async function slowTraces(
  { criteria, findings }: Pick<Verdict, 'criteria' | 'findings'>,
  record: Pick<RunRecord, 'faults' | 'load'> & Partial<Pick<RunRecord, 'nodes' | 'members'>>,
  eachSpan: (take: (span: TraceSpan) => void) => Promise<void>,
): Promise<SlowTraces[]> {
  const { faults, load } = record;
  const labels = memberLabels(record);
  const loaded = { from: load?.from ?? 0, to: load?.to ?? Number.POSITIVE_INFINITY };
  const questions = [
    ...criteria.flatMap((criterion) => ofAlert(criterion, faults) ?? []),
    ...findings.flatMap((finding) => ofLoad(finding, loaded, faults) ?? []),
  ];
  if (questions.length === 0) return [];
  const outlines = new Map<string, TraceOutline>();
  await eachSpan((span) => outlines.set(span.trace, outline(outlines.get(span.trace), span)));
  const candidates = [...outlines.values()].filter(({ top, whole }) => top.kind !== 'probe' && whole.to >= loaded.from);
  const chosen = questions
    .map((question) => ({ name: question.name, found: choose(question, candidates) }))
    .filter(({ found }) => found.length > 0);
  const spans = new Map(chosen.flatMap(({ found }) => found.map(({ trace }) => [trace, [] as TraceSpan[]])));
  if (spans.size > 0) await eachSpan((span) => spans.get(span.trace)?.push(span));
  // Group the findings by their first trace, since findings with one cause have the same traces.
  return [...Map.groupBy(chosen, ({ found }) => found[0]!.trace).values()].map((same) => {
    const { found } = same.find((each) => each.found[0]!.failure === 0) ?? same[0]!;
    return {
      alerts: [...new Set(same.map(({ name }) => name))],
      ...(found[0]!.failure > 0 && { haveFailed: true }),
      faults: faults.flatMap((fault) => faultText(fault, found, labels) ?? []),
      traces: found.map((each) => buildWaterfall(spans.get(each.trace)!, each)),
    };
  });
}

/** An alert that fired on a busy machine is inconclusive, and its traces show where the time went. */
function ofAlert(criterion: CriterionResult, faults: readonly FaultRecord[]): Question | undefined {
  const { alert, expr, result, expect, firing, outside, during, ifLasted } = criterion;
  if (result === 'pass' || expect !== 'silent' || firing.length === 0) return undefined;
  const { selectors } = analysisOf({ expr });
  const words = selectors.flatMap(({ name, matchers }) => [
    name,
    ...matchers.flatMap(({ label, value }) => [label, value]),
  ]);
  const text = [alert, ...words].join(' ');
  if (!LATENCY.test(text) && !ERRORS.test(text)) return undefined;
  const ranges = selectors.flatMap(({ reachMs }) => reachMs || []);
  // The firing of an alert that would fire is the part of the run that was continued.
  const beforeMs = ifLasted ? 0 : criterion.for + (ranges.length === 0 ? RANGE_MS_DEFAULT : Math.max(...ranges));
  const isOnErrors = ERRORS.test(text) && !SURELY_LATENCY.test(text);
  return {
    name: alert,
    isOnErrors,
    isOnRequests: isOnErrors || MEASURES_REQUESTS.test(text),
    isJudged: (time) =>
      firing.some(({ from, to }) => time.to >= from - beforeMs && time.from <= to) &&
      !faults.some((fault) => isExcused(outside, fault) && isDuring(time, fault)) &&
      (during === undefined || faults.some((fault) => fault.name === during && isDuring(time, fault))),
  };
}

/** Thresholds and `availability` count the whole load, and the objectives on latency only the time outside faults. */
function ofLoad(finding: Finding, loaded: Span, faults: readonly FaultRecord[]): Question | undefined {
  const { kind, result, excuse, subject: name = '' } = finding;
  if ((kind !== 'threshold' && kind !== 'objective') || (result !== 'fail' && excuse === undefined)) return undefined;
  if (!LATENCY.test(name) && !ERRORS.test(name)) return undefined;
  const isOnErrors = ERRORS.test(name);
  const excused = kind === 'objective' && !isOnErrors ? faults : [];
  const isJudged = (time: Span) => time.from <= loaded.to && !excused.some((fault) => isDuring(time, fault));
  return { name, isOnErrors, isOnRequests: true, isJudged };
}

/** Returns the slowest traces or, for errors, the slowest of those that failed, if any did. */
function choose({ isOnErrors, isOnRequests, isJudged }: Question, traces: readonly TraceOutline[]): Found[] {
  const judged = traces.filter(({ top, whole }) => isJudged(isOnRequests ? top : whole));
  const preferring = (all: readonly TraceOutline[], isWanted: (trace: TraceOutline) => boolean) =>
    all.some(isWanted) ? all.filter(isWanted) : all;
  const failed = preferring(judged, ({ failure }) => isOnErrors && failure > 0);
  return preferring(failed, ({ isRequest }) => isOnRequests && isRequest)
    .map(({ top, whole, failure }) => {
      // A span may fail after the response, as in a worker.
      const { from, to } = isOnRequests && !(isOnErrors && failure === 1) ? top : whole;
      return { trace: top.trace, from, to, failure: isOnErrors ? failure : 0 };
    })
    .sort((a, b) => b.failure - a.failure || lengthOf(b) - lengthOf(a))
    .slice(0, SHOWN);
}

/** Describes a fault that touched the traces, and says so if it was not active in all. Undefined if it touched none. */
function faultText(fault: FaultRecord, traces: readonly Span[], labels: readonly string[]): string | undefined {
  const touched = traces.filter((trace) => isDuring(trace, fault));
  if (touched.length === 0) return undefined;
  const isHealed = touched.every(({ from }) => from > (fault.healedAt ?? Number.POSITIVE_INFINITY));
  const parts = [
    `${injectionName(fault)}: ${describeFaultRecord(fault, labels)}`,
    isHealed && 'healed but still recovering',
    touched.length < traces.length && `in ${touched.length} of the ${traces.length} traces`,
  ];
  return parts.filter(Boolean).join(', ');
}

function isDuring({ from, to }: Span, { injectedAt, healedAt, recoveredAt }: FaultRecord): boolean {
  return injectedAt !== undefined && to >= injectedAt && from <= (recoveredAt ?? healedAt ?? Number.POSITIVE_INFINITY);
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
