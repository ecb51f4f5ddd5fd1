/** Alerts that could not fire, each rebuilt after a public report. The README has the sources. */
import type { InventedSeries } from '../../orchestrator/verdict/testing/stored_run.ts';

/** One series, given the second at which the failure starts. That is `Infinity` in a healthy run. */
type Series = (failsAt: number) => InventedSeries;
type Labels = Readonly<Record<string, string>>;

export interface Case {
  readonly name: string;
  /** The job of the target. */
  readonly job: string;
  readonly series: readonly Series[];
  readonly broken: string;
  readonly mended: string;
  readonly for?: string;
  /** Recording rules that both versions read. */
  readonly records?: Labels;
  /** What a reason must say to point at the cause. The broken expression alone does not match it. */
  readonly cause: RegExp;
}

/** @param value gets the second of the load, and the seconds since the failure started, which are negative before */
function series(name: string, labels: Labels, value: (second: number, failing: number) => number | null): Series {
  return (failsAt) => ({ labels: { __name__: name, ...labels }, value: (second) => value(second, second - failsAt) });
}

export function gauge(name: string, labels: Labels, healthy: number, failed: number | null = healthy): Series {
  return series(name, labels, (_, failing) => (failing < 0 ? healthy : failed));
}

/** A counter with one rate per second before the failure, and another in it. */
function counter(name: string, labels: Labels, healthy: number, failed = healthy): Series {
  return series(name, labels, (second, failing) =>
    Math.floor(healthy * (second + 1000) + (failed - healthy) * Math.max(0, failing)),
  );
}

/** Ten requests a second, which take under 0.1 s before the failure and over 5 s in it. */
function slowRequests(name: string, labels: Labels): Series[] {
  return [
    ...['0.1', '1.0', '5.0'].map((le) => counter(`${name}_bucket`, { ...labels, le }, 10, 0)),
    ...['10.0', '+Inf'].map((le) => counter(`${name}_bucket`, { ...labels, le }, 10)),
    counter(`${name}_count`, labels, 10),
    counter(`${name}_sum`, labels, 0.5, 70),
  ];
}

const isBetweenCrashes = (failing: number) => failing < 0 || failing % 60 < 30;

export const CASES: readonly Case[] = [
  {
    name: 'short-window',
    job: 'ledger',
    // The task runs every five minutes.
    series: [series('task_failures_total', {}, (_, failing) => Math.max(0, Math.floor(failing / 300) + 1))],
    broken: 'increase(task_failures_total[2m]) > 0',
    mended: 'increase(task_failures_total[10m]) > 0',
    for: '5m',
    cause: /pending \d+ times|starts? (again|over)|never (held|lasted)/,
  },
  {
    name: 'removed-metric',
    job: 'windows',
    series: [
      gauge('windows_service_state', { name: 'spooler', state: 'running' }, 1, 0),
      gauge('windows_service_state', { name: 'spooler', state: 'stopped' }, 0, 1),
      gauge('windows_service_start_mode', { name: 'spooler', start_mode: 'auto' }, 1),
      gauge('windows_service_info', { name: 'spooler' }, 1),
    ],
    broken: 'windows_service_status{status="ok"} != 1',
    mended: 'windows_service_state{state="running"} == 0',
    for: '1m',
    cause: /windows_service_state/,
  },
  {
    name: 'misspelt-metric',
    job: 'goldpinger',
    series: [
      gauge('goldpinger_nodes_health_total', { goldpinger_instance: 'a', status: 'healthy' }, 3, 2),
      gauge('goldpinger_nodes_health_total', { goldpinger_instance: 'a', status: 'unhealthy' }, 0, 1),
    ],
    broken: 'sum by (goldpinger_instance) (goldpinger_nodes_healthy_total{status="unhealthy"}) > 0',
    mended: 'sum by (goldpinger_instance) (goldpinger_nodes_health_total{status="unhealthy"}) > 0',
    for: '5m',
    cause: /goldpinger_nodes_health_total/,
  },
  {
    name: 'crash-loop',
    job: 'prometheus',
    series: [
      series('up', {}, (_, failing) => Number(isBetweenCrashes(failing))),
      series('prometheus_ready', {}, (_, failing) => (isBetweenCrashes(failing) ? Number(failing < 0) : null)),
    ],
    broken: 'prometheus_ready == 0',
    mended: 'last_over_time(prometheus_ready[2m]) == 0',
    for: '5m',
    cause: /pending \d+ times|starts? (again|over)|never (held|lasted)|last_over_time/,
  },
  {
    name: 'rate-as-count',
    job: 'releases',
    series: [counter('tracker_errors_total', {}, 0, 0.04)],
    broken: 'rate(tracker_errors_total[5m]) > 1',
    mended: 'rate(tracker_errors_total[5m]) > 0',
    cause: /per second|increase\(/,
  },
  {
    name: 'many-to-one',
    job: 'web',
    series: [
      counter('requests_total', { status_code: '200' }, 10, 2),
      counter('requests_total', { status_code: '500' }, 0, 4),
      counter('requests_total', { status_code: '503' }, 0, 4),
    ],
    records: { 'status:requests:rate5m': 'sum by (job, status_code) (rate(requests_total[5m]))' },
    broken: `status:requests:rate5m{status_code=~"5.."}
      / ignoring (status_code) sum without (status_code) (status:requests:rate5m) > 0.5`,
    mended: `sum without (status_code) (status:requests:rate5m{status_code=~"5.."})
      / sum without (status_code) (status:requests:rate5m) > 0.5`,
    for: '5m',
    cause: /many-to-one|group_left/,
  },
  {
    name: 'ratio-as-percent',
    job: 'web',
    series: slowRequests('request_seconds', {}),
    records: {
      'job:slow_requests:ratio5m':
        '1 - sum(rate(request_seconds_bucket{le="0.1"}[5m])) / sum(rate(request_seconds_count[5m]))',
    },
    broken: 'job:slow_requests:ratio5m > 14.4 * 1',
    mended: 'job:slow_requests:ratio5m > 14.4 * 0.01',
    for: '2m',
    cause: /at most 1\b|(above|exceeds?|than) 1\b|between 0 and 1/,
  },
  {
    name: 'dropped-le',
    job: 'nginx',
    series: slowRequests('nginx_request_seconds', { host: 'shop' }),
    broken: 'histogram_quantile(0.99, sum by (host) (rate(nginx_request_seconds_bucket[2m]))) > 3',
    mended: 'histogram_quantile(0.99, sum by (host, le) (rate(nginx_request_seconds_bucket[2m]))) > 3',
    for: '2m',
    cause: /\ble\b/,
  },
  {
    name: 'and-without-on',
    job: 'web',
    series: [counter('funnel_events_total', { event: 'signup' }, 1), counter('activations_total', {}, 0.5, 0)],
    broken: 'increase(funnel_events_total{event="signup"}[5m]) > 0 and increase(activations_total[5m]) == 0',
    mended: `increase(funnel_events_total{event="signup"}[5m]) > 0
      and ignoring (event) increase(activations_total[5m]) == 0`,
    for: '2m',
    cause: /ignoring ?\(event\)|`event`/,
  },
  {
    name: 'overwritten-job',
    job: 'kube-state-metrics',
    // With `honor_labels`, the name of Kubernetes' job replaces that of Prometheus' job.
    series: [gauge('kube_job_status_failed', { job: 'backup' }, 0, 1), gauge('kube_node_info', { node: 'a' }, 1)],
    broken: 'kube_job_status_failed{job="kube-state-metrics"} > 0',
    mended: 'kube_job_status_failed > 0',
    for: '5m',
    cause: /backup/,
  },
  {
    name: 'renamed-label',
    job: 'pods',
    series: [gauge('up', { app: 'gatekeeper' }, 1, 0)],
    broken: 'up{app_name="gatekeeper"} == 0',
    mended: 'up{app="gatekeeper"} == 0',
    for: '5m',
    cause: /\bapp\b|no label `?app_name/,
  },
  {
    name: 'renamed-job',
    job: 'kube-etcd',
    series: [counter('etcd_server_leader_changes_seen_total', {}, 0, 0.05)],
    broken: 'increase(etcd_server_leader_changes_seen_total{job="etcd-exporter"}[10m]) > 3',
    mended: 'increase(etcd_server_leader_changes_seen_total{job="kube-etcd"}[10m]) > 3',
    cause: /kube-etcd/,
  },
  {
    name: 'count-of-none',
    job: 'node',
    series: ['/backups', '/files'].map((mountpoint) => gauge('node_filesystem_avail_bytes', { mountpoint }, 1e9, null)),
    broken: 'count(node_filesystem_avail_bytes) < 2',
    mended: 'count(node_filesystem_avail_bytes) < 2 or absent(node_filesystem_avail_bytes)',
    for: '2m',
    cause: /absent|vector\(0\)/,
  },
  {
    name: 'count-is-zero',
    job: 'web',
    series: [gauge('up', {}, 1, 0)],
    broken: 'count by (job) (up{job="web"} == 1) == 0',
    mended: 'sum by (job) (up{job="web"}) == 0',
    for: '2m',
    cause: /absent|vector\(0\)|\bsum\b|(never|not) (be )?0/,
  },
];
