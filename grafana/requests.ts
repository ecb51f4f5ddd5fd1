/** The requests of any k6 script, from k6's own metrics. A report begins with the three charts of the first row. */
import type { Dashboard } from '@grafana/grafana-foundation-sdk/dashboard';
import { dashboard } from './dashboard.ts';
import { type Query, timeseries } from './panels.ts';
import { orZeroOf } from './queries.ts';
import { RUN } from './variables.ts';

const OF_LOAD = `group!~"::(setup|teardown)(::.*)?",gameday_address!="setup",${RUN}`;
const DURATIONS = ['http_req_duration', 'grpc_req_duration', 'ws_connecting'];
const ROUTES_MAX = 10;

/**
 * The values of a series at the end and at the start of the rate interval. k6 pushes a series only when it changes, so `rate`
 * would miss a rare error, and every URL that is called once.
 */
function ends(metric: string, ...matchers: string[]): string[] {
  const selector = `${metric}{${[...matchers, OF_LOAD].join(',')}}`;
  return [`last_over_time(${selector}[$__rate_interval])`, `last_over_time(${selector}[1h] offset $__rate_interval)`];
}

/** A series that is new, or that a new k6 process has reset, counts from 0. */
function increase([now, before]: readonly string[]): string {
  return `${now} - ${before} >= 0 or ${now}`;
}

const http = (...matchers: string[]) => increase(ends('k6_http_reqs_total', ...matchers));
const webSocket = (...matchers: string[]) => increase(ends('k6_ws_sessions_total', ...matchers));
const grpc = (...matchers: string[]) =>
  increase(ends('k6_grpc_req_duration_seconds', ...matchers).map((value) => `histogram_count(${value})`));

const ALL = [http(), grpc(), webSocket()].join(' or ');
const FAILED = [
  http('expected_response="false"'),
  http('expected_response=""', 'status=~"0|[45].."'),
  grpc('status!~"0|"'),
  webSocket('status!="101"'),
].join(' or ');
const FAILED_IN_ALL = `(${orZeroOf(`sum(${FAILED})`, `sum(${ALL})`)})`;

const TIMES = DURATIONS.map((metric) => {
  const [now, before] = ends(`k6_${metric}_seconds`);
  return `${now} - ${before} and histogram_count(${now}) >= histogram_count(${before}) or ${now}`;
}).join(' or ');

const perSecond = (count: string) => `${count} * 1000 / $__rate_interval_ms`;

/** Sums by route: the request's name without address and query, and with `#` for up to two ids. */
function byRoute(expr: string): string {
  const path = `label_replace(${expr}, "route", "$1", "name", "(?:[a-z]+://[^/]*)?([^?#;]*).*")`;
  const withoutId = (inner: string) =>
    `label_replace(${inner}, "route", "$1/#$2", "route", "(.*)/(?:[0-9]+|[^/]*[0-9][^/]*[0-9][^/]*)(/.*)?")`;
  return `sum by (method, route, group) (${withoutId(withoutId(path))})`;
}

function topRoutes(expr: string): Query {
  return { expr: `topk(${ROUTES_MAX}, ${expr})`, legend: '{{method}} {{route}} {{group}}' };
}

/** The script's thresholds. Those on a tagged part of a metric are drawn in the charts by route. */
function thresholds(matchers: string, scale = ''): Query {
  const limits = `last_over_time(gameday_script_threshold{${matchers},${RUN}}[$__rate_interval])`;
  return {
    expr: `max by (statistic, operator, tags) (${limits})${scale}`,
    legend: 'threshold {{statistic}} {{tags}}',
  };
}

const ON_RATE = 'metric="http_reqs",statistic="rate"';
const ON_FAILURES = 'metric="http_req_failed"';
const ON_LATENCY = `metric=~"${DURATIONS.join('|')}"`;

const slo = [
  timeseries({
    title: 'Request rate',
    description: 'HTTP requests, gRPC calls and WebSocket handshakes completed per second.',
    unit: 'ops',
    width: 8,
    queries: [
      { expr: perSecond(`sum(${ALL})`), legend: 'all' },
      { expr: perSecond(FAILED_IN_ALL), legend: 'failed' },
      thresholds(`${ON_RATE},tags=""`),
    ],
  }),
  timeseries({
    title: 'Error rate',
    description: 'Share of requests that got no response, or a status that the script does not expect.',
    unit: 'percentunit',
    width: 8,
    queries: [{ expr: `${FAILED_IN_ALL} / sum(${ALL})`, legend: 'failed' }, thresholds(`${ON_FAILURES},tags=""`)],
  }),
  timeseries({
    title: 'Request latency',
    description:
      'As k6 measures it, failed requests included. A threshold applies to the whole load, not to each second.',
    unit: 's',
    width: 8,
    queries: [
      ...[50, 95, 99].map((rank) => ({ expr: `histogram_quantile(${rank / 100}, sum(${TIMES}))`, legend: `p${rank}` })),
      thresholds(`${ON_LATENCY},tags=""`, ' / 1000'),
    ],
  }),
];

const red = [
  timeseries({
    title: 'Request rate by route',
    description: `The ${ROUTES_MAX} busiest routes, by request name and group.`,
    unit: 'ops',
    width: 8,
    queries: [topRoutes(perSecond(byRoute(ALL))), thresholds(`${ON_RATE},tags!=""`)],
  }),
  timeseries({
    title: 'Error rate by route',
    description: `The ${ROUTES_MAX} routes with the highest share of failed requests.`,
    unit: 'percentunit',
    width: 8,
    noValue: 'No failed requests',
    queries: [topRoutes(`${byRoute(FAILED)} / ${byRoute(ALL)}`), thresholds(`${ON_FAILURES},tags!=""`)],
  }),
  timeseries({
    title: 'Latency by route, p95',
    description: `The ${ROUTES_MAX} slowest routes.`,
    unit: 's',
    width: 8,
    queries: [
      topRoutes(`histogram_quantile(0.95, ${byRoute(TIMES)})`),
      thresholds(`${ON_LATENCY},tags!=""`, ' / 1000'),
    ],
  }),
  timeseries({
    title: 'Errors by status',
    description:
      "Status 0 means no response. k6's error code follows it: 1050 timeout, 1211 connect timeout, 1212 refused, 1220 reset.",
    unit: 'ops',
    noValue: 'No failed requests',
    queries: [
      { expr: perSecond(`sum by (status, error_code) (${FAILED})`), legend: 'status {{status}} {{error_code}}' },
    ],
  }),
  timeseries({
    title: 'Failed checks',
    description: 'Share of each check that has failed since k6 started, with its group.',
    unit: 'percentunit',
    overStep: 'min',
    noValue: 'No failed checks',
    queries: [{ expr: `1 - min by (check, group) (k6_checks_rate{${RUN}}) > 0`, legend: '{{check}} {{group}}' }],
  }),
];

export const requests: Dashboard = dashboard({
  uid: 'gameday-requests',
  title: 'Gameday / Requests',
  description: "Which of the k6 script's requests fail or are slow?",
  rows: { slo, red },
});
