/** Which of k6's thresholds the load crossed. They are made of the same objectives as rules, their twins (`loadtests/lib/objectives.ts`). */

import { OTHERS } from '../model/other_alerts.ts';
import type { AlertNotJudged, Criterion } from '../model/scenario.ts';
import type { Span } from '../model/verdict.ts';
import { type LoadMetric, type LoadSummary, type LoadThreshold, parseLoadSummary } from '../programs/k6/summary.ts';
import type { FaultWindow } from './inputs.ts';
import { type MachineSeries, machineCause, starvation } from './machine.ts';

export interface CrossedThreshold {
  /** `operations{outcome:failed}` */
  readonly metric: string;
  /** `count<=3` */
  readonly expression: string;
  /** What the expression was compared with, when the summary has it. */
  readonly value: number | null;
  /** What the machine did that explains it. */
  readonly because?: string;
}

/** k6 takes the percentile of the whole load, and the rule one of each few seconds, for a time: the two may differ, and the rule decides. */
const LATENCY = /^operation_duration\b.* p\(99\)</;

/** The rule that says the same as a threshold on this metric; systems prefix theirs. */
const TWINS: readonly (readonly [metric: RegExp, alert: RegExp])[] = [
  [/^operations\b/, /^ErrorBudgetSpent$/],
  [/^dropped_iterations$/, /^LoadIterationsDropped$/],
  [/^stale_reads$/, /StaleRead$/],
  [/^duplicate_writes$/, /WriteDuplicated$/],
  [/^operation_duration\{operation:write\}$/, /WriteLatencyHigh$/],
  [/^operation_duration\{operation:read\}$/, /ReadLatencyHigh$/],
];

const twinOf = (metric: string) => TWINS.find(([pattern]) => pattern.test(metric))?.[1];

/** Whether the alert is the twin of thresholds on the metric. */
export function isTwin(metric: string, alert: string): boolean {
  return twinOf(metric)?.test(alert) === true;
}

/** Metrics of k6 that are times, in milliseconds. */
const TIME = /duration|^(?:http_req|ws)_(?!failed|sessions)/;

/** Metrics that count what was not served in time. */
const ON_DEADLINES = /^(?:operations\b|dropped_iterations$)/;

/** With what the machine did during the load, where that explains a time, or that there was none. */
export function withMachine(
  crossed: readonly CrossedThreshold[],
  machine: MachineSeries | undefined,
  load: Span,
  faults: readonly FaultWindow[],
): CrossedThreshold[] {
  if (machine === undefined) return [...crossed];
  const causeOf = ({ metric, value }: CrossedThreshold) => {
    if (ON_DEADLINES.test(metric)) return starvation(machine, load, faults);
    return value !== null && TIME.test(metric) ? machineCause(machine, load, value / 1000) : null;
  };
  return crossed.map((each) => {
    const because = causeOf(each);
    return because === null ? each : { ...each, because };
  });
}

/** From the text that `--summary-export` wrote. Empty when the text is none. */
export function crossedThresholds(text: string): CrossedThreshold[] {
  const { metrics, thresholds } = parseLoadSummary(text) ?? { metrics: [], thresholds: [] };
  return thresholds
    .filter(({ ok }) => !ok)
    .map(({ metric, expression }) => {
      const aggregate = /^(p\([\d.]+\)|\w+)/.exec(expression)?.[0] ?? '';
      const values = metrics.find(({ name }) => name === metric)?.values ?? {};
      // The file calls the rate of a Rate its value.
      const value = values[aggregate] ?? (aggregate === 'rate' ? values.value : undefined) ?? null;
      return { metric, expression, value };
    });
}

/**
 * Thresholds that k6 calls met because the metric has no sample, such as one of requests with a name that none has. Those from the objectives
 * are left out, since their twins say so; so are counters, of which 0 is a number like any other.
 */
export function unseenThresholds({ metrics, thresholds }: LoadSummary): string[] {
  const isEmpty = ({ type, values }: LoadMetric): boolean => {
    if (type === 'rate') return values.passes === 0 && values.fails === 0;
    return type === 'trend' && (values.count ?? Math.max(...Object.values(values).map(Math.abs))) === 0;
  };
  const empty = new Set(metrics.filter(isEmpty).map(({ name }) => name));
  // `check(…) || errors.add(1)` leaves the Rate empty exactly when all is well.
  const hasChecked = metrics.some(({ name, values }) => name === 'checks' && values.passes! > 0);
  const countsErrors = ({ metric, expression }: LoadThreshold) =>
    hasChecked && /^rate\s*(<|==\s*0)/.test(expression) && !/\{|^(http_req_failed|browser_)/.test(metric);
  return thresholds
    .filter((each) => empty.has(each.metric) && twinOf(each.metric) === undefined && !countsErrors(each))
    .map(({ metric, expression }) => `\`${expression}\` on ${metric}`);
}

/** Scripts write a threshold such as `rate>=0` only to see a metric in the summary. */
export function canFail({ expression }: LoadThreshold): boolean {
  return !/^(\w+|p\([\d.]+\))(>=0|>-\d+)$|^rate<=1$/.test(expression.replaceAll(/\s|\.0+$/g, ''));
}

const OF_SUCCESSES = /\bstatus:\s*[123]|\bexpected_response:\s*true/;

/** PromQL selectors, such as `{"name"="cart"}`, of the HTTP requests whose failures a threshold judges. */
export function failureSelectors({ thresholds }: LoadSummary): string[] {
  const judging = thresholds
    .filter((each) => canFail(each) && !OF_SUCCESSES.test(each.metric))
    .map(({ metric }) => metric);
  const ofFailures = /^http_req_failed\b|^http_reqs\{.*\b(status|error_code):|^http_reqs\{.*expected_response:\s*false/;
  return [...new Set(judging.filter((metric) => ofFailures.test(metric)))].map((metric) => {
    const tags = /\{(.*)\}$/.exec(metric)?.[1]?.split(',') ?? [];
    const quoted = (text: string) => JSON.stringify(text.trim().replaceAll(/^["']|["']$/g, ''));
    const matchers = tags.map((tag) => {
      const [name = '', ...value] = tag.split(':');
      return `${quoted(name)}=${quoted(value.join(':'))}`;
    });
    return `{${matchers.join(', ')}}`;
  });
}

/**
 * One sentence for each threshold that says something against the run. Where the twin was expected to fire, the load was meant to cross
 * it, as in a drill; whether it did so at the right time is the criterion's to say. So it is of latencies, whatever was expected. Counts
 * are exact, and k6 also has those that it could not send any more.
 * @param judged criteria with a result, and `leftOut` alerts that the scenario does not want to be judged
 */
export function thresholdReasons(
  crossed: readonly CrossedThreshold[],
  judged: readonly Pick<Criterion, 'alert' | 'expect'>[],
  leftOut: readonly AlertNotJudged[] = [],
): string[] {
  return crossed.flatMap(({ metric, expression, value, because }) => {
    const isOfTwin = ({ alert }: { readonly alert: string }) => isTwin(metric, alert);
    const decides = ({ expect }: Pick<Criterion, 'expect'>) =>
      expect === 'firing' || LATENCY.test(`${metric} ${expression}`);
    const isLeftOut =
      leftOut.some(isOfTwin) ||
      (twinOf(metric) !== undefined && !judged.some(isOfTwin) && leftOut.some(({ alert }) => alert === OTHERS));
    if (isLeftOut || judged.filter(isOfTwin).some(decides)) return [];
    const origin = twinOf(metric) === undefined ? '' : ', which comes from the objectives';
    const was = value === null ? '' : `: it was ${Number(value.toPrecision(4))}`;
    const excuse = because === undefined ? '' : `; but ${because}: repeat it on a quiet machine`;
    return [`k6 crossed the threshold \`${expression}\` on ${metric}${origin}${was}${excuse}`];
  });
}
