/**
 * Judges what a script checks itself, in a run with `judge: recovery`. The fault is meant to spoil availability and latency, so
 * what mirrors those is left out. What says that an answer was wrong or that work was lost counts. Pure.
 */
import { listText } from '../../../basics/list_text.ts';
import { isOnService, parseThreshold, type SampledThreshold, type ThresholdSample } from '../../model/k6_thresholds.ts';
import type { RunRecord } from '../../model/record.ts';
import { FAILED_FEW } from '../../model/timeline/stretches.ts';
import { totalOf } from '../../programs/k6/summary.ts';
import { canFail, crossedFindings } from '../thresholds.ts';
import { type EvidenceInput, failed, isLeftOpen, type Load, missing, type RawFinding, shown } from './inputs.ts';

/** `loadtests/own_checks.ts` sets this gauge. */
const IN_TEARDOWN = 'gameday_in_teardown';
/** A fault may strike a moment before its time is noted. */
const EARLY_MS = 500;
/** An iteration that calls `exec.test.fail()` is taken to have begun at most this much earlier. */
const ITERATION_MS = 5000;
/** Matches the thresholds that tolerate no single case. */
const TOLERATES_NONE = /^((count|rate|max|value)(===?|<=)0|(count|max|value)<1|rate(===?|>=)1)$/;
/** Matches the words by which scripts name a request that was not served, or not in time. */
const UNSERVED =
  /err|fail|succe|\bok\b|avail|time|slow|\blat(e|ency)\b|duration|retr(y|ie)|reject|refus|status|\b[2-5](xx|\d\d)\b|http|request|connect|degrad|fallback|\bmiss(es)?\b|\bsl[ao]\b/i;
/** Matches the words for wrong data. They outweigh the others, as in `duplicate_errors`. */
const WRONG = /\blos[st]|duplic|twice|mismatch|wrong|corrupt|consisten|integrity|correct|violat|stale/i;
const LONGER = 'use a longer `settle` to find out';

/** The parts of a run, as a sentence names them. Only the last half of the time after the recovery is `end`. */
const PARTS = {
  teardown: 'in teardown()',
  before: 'before the fault',
  fault: 'during the fault or the recovery',
  after: 'after the recovery',
  end: 'after the recovery',
} as const;
type Part = keyof typeof PARTS;

export function ownCheckFindings(input: EvidenceInput): RawFinding[] {
  const { record, load } = input;
  if (load?.sampled === undefined || record.faults[0]?.injectedAt === undefined) return [];
  const thresholds = load.sampled.filter(canFail);
  const judged = thresholds.map((threshold) => ({ metric: threshold.metric, ...judge(threshold, input) }));
  const names = (wanted: boolean) => [
    ...new Set(judged.filter(({ isSuspended }) => isSuspended === wanted).map(({ metric }) => metric)),
  ];
  const [counting, suspended] = [names(false), names(true)];
  const texts = [
    counting.length > 0 && `the script's thresholds on ${listText(counting)} apply`,
    suspended.length > 0 && `the script's thresholds on ${listText(suspended)} are suspended during the fault`,
  ].filter((text) => text !== false);
  const findings = judged.flatMap(({ findings }) => findings);
  return [
    ...findings,
    ...markFindings(record, load),
    ...teardownFindings(load, findings),
    ...suspended.map((subject): RawFinding => ({ result: 'not judged', text: `${subject} is suspended`, subject })),
    ...texts.map((text): RawFinding => ({ ...shown(text), kind: 'coverage' })),
  ];
}

function judge(threshold: SampledThreshold, input: EvidenceInput): { isSuspended: boolean; findings: RawFinding[] } {
  const { metric, expression, type, samples } = threshold;
  const { record } = input;
  const hasLoad = samples.some(([, , began]) => began !== undefined);
  const isOfLoad = isOnService(threshold) || (metric.startsWith('http_req_failed') && (hasLoad || !samples.length));
  const isGoal = type !== 'rate' && !holds(expression, 0) && /^\s*(count|rate|max)/.test(expression);
  if (isOfLoad || (isGoal && hasLoad)) return { isSuspended: true, findings: [] };
  // Clients that are not served explain whatever the script finds after the fault.
  const isBack = record.faults[0]!.clientsServedAt !== undefined;
  if (isGoal && samples.length === 0) {
    const text = `k6 had no samples for the threshold \`${expression}\` on ${metric}`;
    // A teardown() that counts what it finds has no sample if all is lost.
    const mayBeLost = isBack && input.load!.summary.metrics.some(({ name }) => name === IN_TEARDOWN);
    const finding = mayBeLost ? missing(`${text}: teardown() may have found nothing`) : remark(text);
    return { isSuspended: !mayBeLost, findings: [finding] };
  }
  const isStrict = isOnData(threshold);
  const told = samples.filter((sample) => !mirrorsRequest(sample, record, !isStrict || metric.startsWith('checks')));
  const crossing = (...parts: Part[]) => {
    const values = told.filter((sample) => parts.includes(partOf(sample, record))).map(([, value]) => value);
    const value = statisticOf(threshold, values, record);
    if (value === undefined || holds(expression, value)) return [];
    if (!isStrict && type === 'rate' && parts[0] !== 'teardown' && mayBeChance(expression, value, values.length))
      return [];
    const judged = input.results.filter((result) => !isLeftOpen(result));
    return crossedFindings([{ metric, expression, value }], judged, record.scenario.notJudged).map(
      (finding): RawFinding => ({ ...finding, text: `${finding.text} ${PARTS[parts[0]!]}` }),
    );
  };
  const inTeardown = isBack ? crossing('teardown') : [];
  if (isGoal) {
    // A total that teardown() falls short of may depend on the length of the load, unless it has counted a miss, or
    // counts one by one up to an exact number.
    const isExact = expression.includes('==') && samples.every(([, value]) => value === 1);
    const isSure = isExact || samples.some(([, value]) => value === 0);
    return { isSuspended: false, findings: isBack ? crossing('teardown', 'before').map(undecidedIf(!isSure)) : [] };
  }
  if (isStrict) {
    const later = isBack ? [...crossing('fault'), ...crossing('after', 'end')] : [];
    return { isSuspended: false, findings: [...crossing('before'), ...inTeardown, ...later].slice(0, 1) };
  }
  // A size, such as that of a queue, may stay high for a while.
  const isAtEnd = isBack && (type === 'rate' || type === 'counter') && crossing('before').length === 0;
  const atEnd = isAtEnd ? crossing('end').map(undecidedIf(hasTimeLeft(record))) : [];
  return { isSuspended: hasLoad || samples.length === 0, findings: [...inTeardown, ...atEnd].slice(0, 1) };
}

/** Whether a threshold says that data must never be wrong. A tolerance, or a name such as `errors`, speaks of availability. */
function isOnData({ metric, expression }: SampledThreshold): boolean {
  const words = metric.replace(/(?<=[a-z])(?=[A-Z])|_/g, ' ');
  if (metric === 'checks' || !TOLERATES_NONE.test(expression.replaceAll(/\s|\.0+$/g, ''))) return false;
  return WRONG.test(words) || !UNSERVED.test(words);
}

/** Whether a failed request of its iteration, or a slow one, explains a sample. The recovery judges those. */
function mirrorsRequest([, , , slowestMs = 0]: ThresholdSample, { clients }: RunRecord, orSlow: boolean): boolean {
  return slowestMs === null || (orSlow && slowestMs > 2 * (clients?.before.p95Ms ?? 0) + 25);
}

function partOf([at, , began]: ThresholdSample, record: RunRecord): Part {
  const { injectedAt, healedAt = 0, clientsServedAt = Number.POSITIVE_INFINITY, recoveredAt = 0 } = record.faults[0]!;
  if (at < injectedAt! - EARLY_MS) return 'before';
  if (began === undefined) return 'teardown';
  const backAt = Math.max(healedAt, clientsServedAt, recoveredAt);
  if (began <= backAt) return 'fault';
  return at < (backAt + loadEnd(record)) / 2 ? 'after' : 'end';
}

function loadEnd({ recoveryWait, load }: RunRecord): number {
  return recoveryWait?.loadedUntil ?? load!.to!;
}

function hasTimeLeft(record: RunRecord): boolean {
  return loadEnd(record) < record.faults[0]!.healedAt! + record.scenario.objectives.recovery!.value * 1000;
}

function undecidedIf(isOpen: boolean) {
  return (finding: RawFinding): RawFinding =>
    isOpen
      ? { ...finding, result: 'inconclusive', text: `${finding.text}, but the load ended early; ${LONGER}` }
      : finding;
}

/** Computes what k6 would. Returns undefined without values. */
function statisticOf({ expression, type }: SampledThreshold, values: readonly number[], record: RunRecord) {
  const statistic = parseThreshold('', expression)?.statistic;
  if (values.length === 0 || statistic === undefined) return undefined;
  const sum = values.reduce((total, value) => total + value, 0);
  if (type === 'rate') return values.filter((value) => value !== 0).length / values.length;
  if (type === 'gauge') return values.at(-1);
  if (type === 'counter') return statistic === 'count' ? sum : (1000 * sum) / (record.load!.to! - record.load!.from);
  if (statistic === 'avg') return sum / values.length;
  const share = { min: 0, max: 1 }[statistic] ?? Number(statistic.slice(1)) / 100;
  const sorted = Float64Array.from(values).sort();
  const place = share * (values.length - 1);
  const [below, above] = [sorted[Math.floor(place)], sorted[Math.ceil(place)]];
  return below === undefined || above === undefined ? undefined : below + (above - below) * (place % 1);
}

function holds(expression: string, value: number): boolean {
  const { operator, limit } = parseThreshold('', expression) ?? { operator: '!=', limit: Number.NaN };
  if (operator === '!=') return value !== limit;
  return operator.includes(value === limit ? '=' : value < limit ? '<' : '>');
}

/** Whether a few seconds may cross the limit of a share by chance: by a few cases, or by three standard deviations. */
function mayBeChance(expression: string, share: number, count: number): boolean {
  const { limit } = parseThreshold('', expression)!;
  return Math.abs(share - limit) * count <= Math.max(FAILED_FEW, 3 * Math.sqrt(count * limit * (1 - limit)));
}

/** A call of `exec.test.fail()` has only its time, so one in the fault may mirror a failed request. */
function markFindings(record: RunRecord, { marks = [] }: Load): RawFinding[] {
  const parts = marks.map(({ at, text }) => ({
    text,
    part: partOf(at > loadEnd(record) ? [at, 0] : [at, 0, at], record),
    isLate: partOf([at, 0, at - ITERATION_MS], record) !== 'fault',
  }));
  const isBack = record.faults[0]!.clientsServedAt !== undefined;
  const counting = parts.findLast(
    ({ part, isLate }) => part === 'before' || (isBack && (isLate || part === 'end' || part === 'teardown')),
  );
  const { text, part } = counting ?? parts[0] ?? {};
  if (part === undefined) return [];
  const sentence = `the load script marked the test as failed ${PARTS[part]}: ${text}`;
  return [counting ? { ...failed(sentence), kind: 'script' } : remark(`${sentence}; the fault may explain that`)];
}

function teardownFindings({ summary }: Load, found: readonly RawFinding[]): RawFinding[] {
  if (totalOf(summary, IN_TEARDOWN, 'value') === 1)
    return [
      {
        ...missing('teardown() did not finish: it reached `teardownTimeout`, or called `exec.test.abort()`'),
        kind: 'script',
      },
    ];
  const names = (summary.checks ?? [])
    .filter(({ path, fails }) => fails > 0 && path.startsWith('::teardown::'))
    .map(({ name }) => `"${name}"`);
  const advice = found.length === 0 ? '; only a threshold makes that fail the run' : '';
  return names.length === 0
    ? []
    : [remark(`in teardown() the ${names.length === 1 ? 'check' : 'checks'} ${listText(names)} failed${advice}`)];
}

function remark(text: string): RawFinding {
  return { ...shown(text), kind: 'coverage', isRemark: true };
}
