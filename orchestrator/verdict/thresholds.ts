/**
 * Reports the k6 thresholds that the load crossed. A threshold that comes from an objective
 * (`loadtests/lib/objectives.ts`) has a twin: the alert rule that checks the same objective.
 */

import { counted } from '../../basics/counted.ts';
import { tagsOfMetric } from '../model/k6_thresholds.ts';
import { OTHERS } from '../model/other_alerts.ts';
import type { AlertNotJudged, Criterion } from '../model/scenario.ts';
import { type LoadMetric, type LoadSummary, type LoadThreshold, parseLoadSummary } from '../programs/k6/summary.ts';

export interface CrossedThreshold {
  /** The metric with its tags, such as `operations{outcome:failed}`. */
  readonly metric: string;
  /** The condition, such as `count<=3`. */
  readonly expression: string;
  /** The measured value, if the summary has it. */
  readonly value: number | null;
  /** Set if only the requests that were never answered cross it, which k6 does not count. */
  readonly unanswered?: number;
}

/**
 * Matches latency thresholds. k6 takes the percentile of the whole load, and the rule that of every few seconds. If
 * they differ, the rule decides.
 */
const LATENCY = /^operation_duration\b.* p\(99\)</;

/** The twin alert for the thresholds on each metric. Systems add their own prefix to the alert's name. */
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

/** Matches the k6 metrics that are durations, in milliseconds. */
const TIME = /duration|^(?:http_req|ws)_(?!failed|sessions)/;

/** Matches the trends of k6 and of Gameday's library. The unit of a script's own metric is unknown. */
const IN_MILLISECONDS =
  /^(http_req_(?!failed)\w+|(iteration|group|operation|grpc_req|ws_session)_duration|ws_(connecting|ping))(\{|$)/;

/** Reads the crossed thresholds from the output of `--summary-export`. Empty if the text is not a summary. */
export function crossedThresholds(text: string): CrossedThreshold[] {
  const { metrics, thresholds } = parseLoadSummary(text) ?? { metrics: [], thresholds: [] };
  return thresholds
    .filter(({ ok }) => !ok)
    .map(({ metric, expression }) => {
      const aggregate = /^(p\([\d.]+\)|\w+)/.exec(expression)?.[0] ?? '';
      const values = metrics.find(({ name }) => name === metric)?.values ?? {};
      // The summary stores the rate of a Rate metric as `value`.
      const value = values[aggregate] ?? (aggregate === 'rate' ? values.value : undefined) ?? null;
      return { metric, expression, value };
    });
}

/**
 * The thresholds that k6 reports as met only because their metric has no sample, such as one on a request name that
 * never occurs. Thresholds from objectives are left out, since their twins report this. So are counters, for which 0 is
 * a valid value.
 */
export function thresholdsWithoutSamples({ metrics, thresholds }: LoadSummary): string[] {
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

/**
 * Whether a threshold can be crossed at all. Scripts write one such as `rate>=0` only to see a metric in the summary.
 */
export function canFail({ expression }: Pick<LoadThreshold, 'expression'>): boolean {
  return !/^(\w+|p\([\d.]+\))(>=0|>-\d+)$|^rate<=1$/.test(expression.replaceAll(/\s|\.0+$/g, ''));
}

const SELECTS_SUCCESSES = /\bstatus:\s*[123]|\bexpected_response:\s*true/;

/** The tags of the HTTP requests whose failures a threshold judges. */
export function failureSelectors({ thresholds }: LoadSummary): ReturnType<typeof tagsOfMetric>[] {
  const judging = thresholds
    .filter((each) => canFail(each) && !SELECTS_SUCCESSES.test(each.metric))
    .map(({ metric }) => metric);
  const ofFailures = /^http_req_failed\b|^http_reqs\{.*\b(status|error_code):|^http_reqs\{.*expected_response:\s*false/;
  return [...new Set(judging.filter((metric) => ofFailures.test(metric)))].map(tagsOfMetric);
}

/**
 * Returns a finding for each crossed threshold that counts against the run. A threshold does not count if its twin
 * was expected to fire, as in a drill, or if it is a latency threshold whose twin was judged: the criterion decides.
 * Thresholds on counts do count, since k6's totals are exact and include samples that it could no longer push.
 * @param judged the criteria that have a result
 * @param leftOut the alerts that the scenario marks `not_judged`
 */
export function crossedFindings(
  crossed: readonly CrossedThreshold[],
  judged: readonly Pick<Criterion, 'alert' | 'expect'>[],
  leftOut: readonly AlertNotJudged[] = [],
) {
  return crossed.flatMap(({ metric, expression, value, unanswered }) => {
    const isItsTwin = ({ alert }: { readonly alert: string }) => isTwin(metric, alert);
    const decides = ({ expect }: Pick<Criterion, 'expect'>) =>
      expect === 'firing' || LATENCY.test(`${metric} ${expression}`);
    const isLeftOut =
      leftOut.some(isItsTwin) ||
      (twinOf(metric) !== undefined && !judged.some(isItsTwin) && leftOut.some(({ alert }) => alert === OTHERS));
    if (isLeftOut || judged.filter(isItsTwin).some(decides)) return [];
    const origin = twinOf(metric) === undefined ? '' : ', which comes from the objectives';
    const was = value === null ? '' : `: ${valueText(metric, expression, value)}`;
    const by = unanswered ? `with ${counted(unanswered, 'request')} that got no answer, the load` : 'k6';
    const text = `${by} crossed the threshold \`${expression}\` on ${metric}${origin}${was}`;
    const seconds = value !== null && TIME.test(metric) ? value / 1000 : undefined;
    return [{ result: 'fail', text, subject: metric, measure: { metric, expression, seconds } } as const];
  });
}

function valueText(metric: string, expression: string, value: number): string {
  const rounded = (exact: number) => (Number.isInteger(exact) ? exact : Number(exact.toPrecision(4)));
  const [name] = metric.split('{');
  if (name === 'http_req_failed') return `${rounded(100 * value)} % of the requests failed`;
  if (name === 'checks') return `${rounded(100 * (1 - value))} % of the checks failed`;
  const unit = IN_MILLISECONDS.test(metric) && !expression.startsWith('count') ? ' ms' : '';
  return `it was ${rounded(value)}${unit}`;
}
