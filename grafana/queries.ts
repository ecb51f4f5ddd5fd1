/** Expressions that more than one dashboard shows. `[$__rate_interval]` is at least four scrapes wide. */
import { ALERTS, NODES, RUN, TARGETS } from './variables.ts';

/** The highest value of each series in the window, even of one that existed for a second. */
export function highest(selector: string): string {
  return `max_over_time(${selector}[$__range])`;
}

/** The last value of each series in the window, even of one that has ended. */
export function last(selector: string): string {
  return `last_over_time(${selector}[$__range])`;
}

/** Has a value if the window shows a run. */
const IN_RUN = `count(${last(`gameday_run_info{${RUN}}`)})`;

/** `now`, or `then` if the run has ended. Without a run, nodes that are no longer scraped are gone, and have no state. */
export function nowOrAfterRun(now: string, then: string): string {
  return `(${now} or (${then} and on () ${IN_RUN} unless on () up{${NODES}}))`;
}

/** A gauge of the nodes that answer at the end of the window, or that answered at the end of the run. */
export function atEnd(metric: string): string {
  const selector = `${metric}{${NODES}}`;
  return nowOrAfterRun(selector, `${last(selector)} and on (job, instance) ${last(`up{${NODES}}`)} == 1`);
}

/** The number of nodes for which `expr` is 1. It is 0, not empty, if no node answers. */
export function countOfNodes(expr: string): string {
  return orZeroOf(`sum(${expr})`, `count(${last(`up{${NODES}}`)})`);
}

/** A checker's result. It exists only for the last seconds of a run. */
export function result(metric: string): string {
  return `max(${highest(`${metric}{${RUN}}`)})`;
}

/** `expr`, or 0 in a run that has no value for it. Without a run it stays empty. */
export function orZeroInRun(expr: string): string {
  return orZeroOf(expr, IN_RUN);
}

/**
 * `expr` without the five minutes for which Prometheus repeats the last values of a run that left no stale
 * markers: a stored run, or one that was killed.
 * @param silence how long the orchestrator has not been scraped when the run counts as ended
 */
export function untilRunEnds(expr: string, silence = '$__rate_interval'): string {
  const run = `gameday_run_info{${RUN}}`;
  return `${expr} unless on () (${run} unless last_over_time(${run}[${silence}]))`;
}

/** What a gauge shows for all of its samples in one step of a chart. */
export type OverStep = 'max' | 'min' | 'last';

/**
 * A gauge over one step of a chart. The selector alone is one sample for each step, which misses a fault of seconds, or
 * a whole run, in a window of hours. It fills the steps that are shorter than the scrape interval.
 */
export function overStep(selector: string, shown: OverStep = 'max'): string {
  // Both sides must have the same name, or none, to be one series. Only `last_over_time` keeps the name.
  return `(${shown}_over_time(${selector}[$__interval]) or ${shown === 'last' ? '' : '1 * '}${selector})`;
}

/** Like `overStep`, for a sum whose parts must be of the same second: two leaders in turn are not two leaders. */
export function eachSecond(expr: string, shown: OverStep = 'max'): string {
  return `${shown}_over_time((${expr})[$__interval:1s])`;
}

/**
 * `expr` without the start of a run, when not all nodes are scraped yet and alerts say that metrics are missing. The
 * orchestrator is not scraped at first either, so the expression looks ahead for its first phase.
 */
export function afterStart(expr: string): string {
  return `${expr} unless on () max_over_time(gameday_phase{phase="starting",${RUN}}[5m2s] offset -5m) == 1`;
}

/** The alerts that are in a state. */
export function alertsNow(state: 'firing' | 'pending'): string {
  return afterStart(`ALERTS{alertstate="${state}",${ALERTS}}`);
}

/** A count of alerts, or 0. A simulated run has none: only its judge evaluates rules, and stores no `ALERTS`. */
export function orNoAlerts(count: string): string {
  const simulated = last(`gameday_run_info{instance="simulator",${RUN}}`);
  return `${count} or (vector(0) unless on () ${simulated})`;
}

/** The alerts that were in a state during a step. */
export function alertsIn(state: 'firing' | 'pending'): string {
  return untilRunEnds(eachSecond(alertsNow(state)));
}

/** Any series that exists while the nodes or the orchestrator are scraped. */
export const SCRAPED = `count(up{${TARGETS}})`;

/** The rate of a counter of k6. */
export function loadRate(metric: string, ...matchers: string[]): string {
  return `rate(${metric}{${[...matchers, RUN].join(',')}}[$__rate_interval])`;
}

/** Share of the client's operations that succeed, retries included. */
export const AVAILABILITY = `sum(${loadRate('k6_operations_total', 'outcome="ok"')}) / sum(${loadRate('k6_operations_total')})`;

/**
 * What a counter or histogram of k6 counted in the window, over all k6 processes of the load. `increase` would miss the
 * count in the first sample that k6 sends. Each process has its own series, which ends when the process exits.
 */
function countedInWindow(selector: string): string {
  return `sum(${last(selector)} - ${selector} offset $__range or ${last(selector)})`;
}

/** Violations that the clients have counted, those before the window included. Empty without a load. */
export function countedByClients(metric: string): string {
  return orZeroOf(`sum(${highest(`${metric}{${RUN}}`)})`, `count(${last(`k6_operations_total{${RUN}}`)})`);
}

const SUCCEEDED = countedInWindow(`k6_operations_total{outcome="ok",${RUN}}`);

/** The share of successful operations over the whole window, from exact counts. */
export const AVAILABILITY_IN_ALL = `(${orZero(SUCCEEDED)}) / ${countedInWindow(`k6_operations_total{${RUN}}`)}`;

/**
 * The rate of a node counter per second of the load phase. The settling time after the load does not count. Without a
 * run, every second counts in which the nodes were scraped.
 */
export function perSecondOfLoad(selector: string): string {
  const loading = `sum_over_time(max(gameday_phase{phase="loading",${RUN}})[$__range:1s])`;
  const scraped = `sum_over_time(group(up{${NODES}})[$__range:1s])`;
  return `sum(increase(${selector}[$__range])) / ((${loading} or ${scraped}) > 0)`;
}

/** A quantile of the client's operation time over the whole window, in seconds. */
export function operationQuantileInAll(quantile: number, operation: 'write' | 'read'): string {
  const durations = `k6_operation_duration_seconds{operation="${operation}",${RUN}}`;
  return `histogram_quantile(${quantile}, ${countedInWindow(durations)})`;
}

/** A quantile of the client's operation time, in seconds; k6 sends it as a native histogram. */
export function operationQuantile(quantile: number, operation: 'write' | 'read'): string {
  return `histogram_quantile(${quantile}, sum(${loadRate('k6_operation_duration_seconds', `operation="${operation}"`)}))`;
}

/** A quantile of a classic histogram by the labels given. */
export function bucketQuantile(quantile: number, metric: string, matchers: string, by: readonly string[] = []): string {
  return `histogram_quantile(${quantile}, sum by (${['le', ...by].join(', ')}) (rate(${metric}_bucket{${matchers}}[$__rate_interval])))`;
}

/** A quantile of the nodes' classic histogram over the whole window. */
export function bucketQuantileInAll(quantile: number, metric: string, matchers = NODES): string {
  return `histogram_quantile(${quantile}, sum by (le) (rate(${metric}_bucket{${matchers}}[$__range])))`;
}

/** `expr` where it has a value, else 0. Only for the upper part of a fraction, whose lower part is empty without data. */
export function orZero(expr: string): string {
  return `${expr} or vector(0)`;
}

/** `expr`, and 0 for every group of `all` where `expr` has no value. Both are vectors by the same labels. */
export function orZeroOf(expr: string, all: string): string {
  return `${expr} or 0 * ${all}`;
}

/** `expr`, which is a vector by `label`, or a line at 0 named `none` while it is empty. */
export function orNone(expr: string, label: string): string {
  return `${expr} or on () label_replace(0 * ${SCRAPED}, "${label}", "none", "", "")`;
}

/** The rate of a counter, for each of the nodes' series. */
export function nodeRate(metric: string): string {
  return `rate(${metric}{${NODES}}[$__rate_interval])`;
}

/** The rate of a counter of the nodes, summed for each value of a label. */
export function rateBy(label: string, metric: string): string {
  return `sum by (${label}) (${nodeRate(metric)})`;
}
