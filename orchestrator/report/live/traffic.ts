/** The queries for rates and latencies, from whichever metrics a load or a cluster has. */
import type { SystemManifest } from '../../../api/system.ts';
import { scrapeTimes } from '../../model/scrape_times.ts';
import { ADDRESS_TAG, OUTSIDE_LOAD } from '../../model/traffic.ts';
import type { PromApi } from '../../programs/prometheus/api.ts';

/** Returns PromQL for a figure over the last `windowMs`. */
type Query = (windowMs: number) => string;

export interface Traffic {
  readonly of: 'operations' | 'requests' | 'iterations';
  /** Says where the traffic is counted, and what counts as a failure. */
  readonly description: string;
  /** Selects series that exist if, and only if, there is such traffic. */
  readonly selector: string;
  /** The time between two samples. */
  readonly intervalMs: number;
  /** These three are rates per second. */
  readonly succeeded: Query;
  readonly failed?: Query;
  readonly notStarted?: Query;
  /** The histogram of the durations. */
  readonly durations: Query;
}

/** The current rates per second and latencies. A figure that is not known is undefined. */
export interface PresentRates {
  readonly succeeded?: number;
  readonly failed?: number;
  /** The latency in seconds at each of `QUANTILES`. */
  readonly latencies: readonly (number | undefined)[];
}

export const QUANTILES = [0.5, 0.95, 0.99];
/** k6 sends what happened up to two seconds late. */
export const LATE_MS = 2000;
const PUSH_MS = 1000;
const SAMPLES_IN_PRESENT = 5;

/** k6 pushes a series only when it changes, so `rate` alone misses series that are new or seldom used. */
function pushed(selector: string): Query {
  return (ms) => {
    const increase = `(${selector} - ${selector} offset ${ms}ms) or ${selector}`;
    return `sum(rate(${selector}[${ms}ms]) or (${increase}) / ${ms / 1000})`;
  };
}

/** Like `pushed`, for counters that stay constant for hours and then jump. `rate` would miss that jump. */
function pushedSeldom(selector: string, lookBackMs: number): Query {
  return (ms) => {
    const before = `last_over_time(${selector}[${lookBackMs}ms] offset ${ms}ms)`;
    return `sum((${selector} - ${before} >= 0) or ${selector}) / ${ms / 1000}`;
  };
}

/**
 * Returns the kinds of traffic that k6 may count, the most informative first.
 * @param processMs how long one k6 process runs at most
 */
export function trafficOfLoad(processMs: number): Traffic[] {
  const seldom = (selector: string) => pushedSeldom(selector, Math.max(processMs, 3_600_000));
  const ofLoad = `${ADDRESS_TAG}!="${OUTSIDE_LOAD}"`;
  const grpcCalls = (matcher: string) => (ms: number) =>
    `histogram_count(${pushed(`k6_grpc_req_duration_seconds{${matcher}}`)(ms)})`;
  const sources: Omit<Traffic, 'intervalMs'>[] = [
    {
      of: 'operations',
      description: 'as clients see them, retries included',
      selector: 'k6_operations_total',
      succeeded: pushed('k6_operations_total{outcome="ok"}'),
      failed: (ms) => `sum(rate(k6_operations_total{outcome="failed"}[${ms}ms]))`,
      notStarted: seldom('k6_dropped_iterations_total'),
      durations: pushed('k6_operation_duration_seconds'),
    },
    {
      of: 'requests',
      description: 'HTTP, as k6 counts it',
      selector: `k6_http_reqs_total{${ofLoad}}`,
      succeeded: pushed(`k6_http_reqs_total{${ofLoad},expected_response!="false"}`),
      failed: seldom(`k6_http_reqs_total{${ofLoad},expected_response="false"}`),
      durations: pushed(`k6_http_req_duration_seconds{${ofLoad}}`),
    },
    {
      of: 'requests',
      description: 'gRPC; failed is any status but OK',
      selector: 'k6_grpc_req_duration_seconds',
      succeeded: grpcCalls('status=~"0|"'),
      failed: grpcCalls('status!~"0|"'),
      durations: pushed('k6_grpc_req_duration_seconds'),
    },
    {
      of: 'iterations',
      description: "k6's iterations, failed ones included",
      selector: 'k6_iterations_total',
      succeeded: pushed('k6_iterations_total'),
      notStarted: seldom('k6_dropped_iterations_total'),
      durations: pushed('k6_iteration_duration_seconds'),
    },
  ];
  return sources.map((source) => ({ ...source, intervalMs: PUSH_MS }));
}

/** Returns the queries for the nodes' HTTP requests, without scrapes and health checks. */
export function trafficOfNodes({ metrics, paths }: Pick<SystemManifest, 'metrics' | 'paths'>): Traffic {
  const own = [metrics?.path, paths?.health, paths?.ready].flatMap((path) =>
    path ? `route!=${JSON.stringify(path)}` : [],
  );
  const rate = (metric: string, ms: number, ...more: string[]) => `(rate(${metric}{${[...own, ...more]}}[${ms}ms]))`;
  return {
    of: 'requests',
    description: 'at the nodes; failed is 5xx',
    selector: 'http_requests_total',
    intervalMs: scrapeTimes(metrics).intervalMs,
    succeeded: (ms) => `sum${rate('http_requests_total', ms, 'status!~"5.."')} or 0 * count(http_requests_total)`,
    failed: (ms) => `sum${rate('http_requests_total', ms, 'status=~"5.."')}`,
    durations: (ms) => `sum by (le) ${rate('http_request_duration_seconds_bucket', ms)}`,
  };
}

/** Returns the first of the candidates that had samples in the last minute. */
export async function findTraffic(
  api: Pick<PromApi, 'query'>,
  candidates: readonly Traffic[],
): Promise<Traffic | undefined> {
  for (const traffic of candidates) {
    if ((await api.query(`count(count_over_time(${traffic.selector}[1m]))`)).length > 0) return traffic;
  }
  return undefined;
}

export function latencyQuery(traffic: Traffic, quantile: number, windowMs: number): string {
  return `histogram_quantile(${quantile}, ${traffic.durations(windowMs)})`;
}

export async function presentRates(api: Pick<PromApi, 'query'>, traffic: Traffic): Promise<PresentRates> {
  const windowMs = SAMPLES_IN_PRESENT * traffic.intervalMs;
  const at = Date.now() - LATE_MS;
  const one = async (expr: string | undefined) => {
    const value = expr === undefined ? undefined : (await api.query(expr, at))[0]?.value;
    return Number.isNaN(value) ? undefined : value;
  };
  const [succeeded, failed, ...latencies] = await Promise.all([
    one(traffic.succeeded(windowMs)),
    one(traffic.failed?.(windowMs)),
    ...QUANTILES.map((quantile) => one(latencyQuery(traffic, quantile, windowMs))),
  ]);
  if (succeeded === undefined && failed === undefined) return { latencies };
  // A counter has no series until it counts something.
  return { succeeded: succeeded ?? 0, failed: traffic.failed && (failed ?? 0), latencies };
}
