/** Expressions that more than one dashboard shows. `[$__rate_interval]` is at least four scrapes wide. */

/** Share of the client's operations that succeeded, retries included; `window` is a Grafana interval variable. */
export function availability(window: string): string {
  return `sum(rate(k6_operations_total{outcome="ok"}[${window}])) / sum(rate(k6_operations_total[${window}]))`;
}

/**
 * The total of a k6 counter over all k6 processes of the load. `rate` and `increase` would miss the count in the first
 * sample that k6 sends. Each process has its own series, which ends when the process exits.
 */
export function total(selector: string): string {
  return `sum(max_over_time(${selector}[$__range]))`;
}

/** The share of successful operations over the whole window, from exact counts. */
export const AVAILABILITY_IN_ALL = `(${orZero(total('k6_operations_total{outcome="ok"}'))}) / ${total('k6_operations_total')}`;

/** The rate of a node counter per second of the load phase. The settling time after the load does not count. */
export function perSecondOfLoad(selector: string): string {
  return `sum(rate(${selector}[$__range])) / max(avg_over_time(gameday_phase{phase="loading"}[$__range]))`;
}

/** A quantile of the client's operation time over the whole window, in seconds. */
export function operationQuantileInAll(quantile: number, operation: 'write' | 'read'): string {
  return `histogram_quantile(${quantile}, sum(last_over_time(k6_operation_duration_seconds{operation="${operation}"}[$__range])))`;
}

/** A quantile of the client's operation time, in seconds; k6 sends it as a native histogram. */
export function operationQuantile(quantile: number, operation: 'write' | 'read', window: string): string {
  return `histogram_quantile(${quantile}, sum(rate(k6_operation_duration_seconds{operation="${operation}"}[${window}])))`;
}

/** A quantile of a classic histogram by the labels given. */
export function bucketQuantile(quantile: number, metric: string, matchers: string, by: readonly string[] = []): string {
  return `histogram_quantile(${quantile}, sum by (${['le', ...by].join(', ')}) (rate(${metric}_bucket{${matchers}}[$__rate_interval])))`;
}

/** `expr` where it has a value, else 0: for counters and states that only exist once something happened. */
export function orZero(expr: string): string {
  return `${expr} or vector(0)`;
}

/** `expr`, and 0 for every group of `all` where `expr` has no value. Both are vectors by the same labels. */
export function orZeroOf(expr: string, all: string): string {
  return `${expr} or 0 * ${all}`;
}
