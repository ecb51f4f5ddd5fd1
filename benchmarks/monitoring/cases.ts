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

const STARTS_AGAIN = /pending \d+ times|start(s|ed) again/;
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
    cause: /\brange\b/,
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
    cause: STARTS_AGAIN,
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
    name: 'dropped-job',
    job: 'kube-state-metrics',
    series: [gauge('kube_deployment_status_replicas_available', { job: '', deployment: 'api' }, 2, 0)],
    broken: 'kube_deployment_status_replicas_available{job="kube-state-metrics"} == 0',
    mended: 'kube_deployment_status_replicas_available == 0',
    for: '5m',
    cause: /no (label )?`job`/,
  },
  {
    name: 'missing-join',
    job: 'kube-state-metrics',
    series: [
      gauge('kube_job_status_failed', { job_name: 'backup' }, 0, 1),
      gauge('kube_job_info', { job_name: 'backup' }, 1),
      gauge('kube_persistentvolumeclaim_labels', { persistentvolumeclaim: 'data' }, 1),
    ],
    broken: 'sum by (job_name) (kube_job_status_failed) * on (job_name) group_right () kube_job_labels > 0',
    mended: 'sum by (job_name) (kube_job_status_failed) * on (job_name) group_right () kube_job_info > 0',
    for: '1m',
    cause: /no metric `kube_job_labels`|exports kube_job_labels/,
  },
  {
    name: 'missing-switch',
    job: 'node',
    series: [gauge('btrfs_used_percent', { uuid: '7' }, 40, 95), gauge('monitoring_enabled', { check: 'usage' }, 1)],
    broken: 'btrfs_used_percent >= 80 and on (instance, uuid) monitoring_enabled{check="btrfs"} > 0',
    mended: 'btrfs_used_percent >= 80 and on (instance) monitoring_enabled{check="usage"} > 0',
    for: '10m',
    cause: /usage|`uuid`/,
  },
  {
    name: 'missing-label',
    job: 'kubelet',
    series: [gauge('kubelet_volume_stats_available_bytes', { persistentvolumeclaim: 'data' }, 1e10, 1e6)],
    broken: 'kubelet_volume_stats_available_bytes{job="kubelet", metrics_path="/metrics"} < 1e9',
    mended: 'kubelet_volume_stats_available_bytes{job="kubelet"} < 1e9',
    for: '1m',
    cause: /no label `metrics_path`/,
  },
  {
    name: 'added-unit',
    job: 'node',
    series: [counter('node_cpu_seconds_total', { mode: 'idle' }, 1, 0)],
    broken: '100 * (1 - avg by (instance) (irate(node_cpu{job="node", mode="idle"}[5m]))) > 96',
    mended: '100 * (1 - avg by (instance) (irate(node_cpu_seconds_total{job="node", mode="idle"}[5m]))) > 96',
    for: '2m',
    cause: /node_cpu_seconds_total/,
  },
  {
    name: 'other-exporter',
    job: 'connect',
    series: [
      gauge('kafka_connect_connector_metrics_status_info', { status: 'running' }, 1, null),
      series('kafka_connect_connector_metrics_status_info', { status: 'failed' }, (_, failing) =>
        failing < 0 ? null : 1,
      ),
    ],
    broken: 'sum(kafka_connect_connector_status{status="failed"}) > 0',
    mended: 'sum(kafka_connect_connector_metrics_status_info{status="failed"}) > 0',
    for: '5m',
    cause: /metrics_status_info|no metric/,
  },
  {
    name: 'back-off',
    job: 'kube-state-metrics',
    series: [
      gauge('kube_pod_info', { pod: 'api' }, 1),
      series('kube_pod_container_status_waiting_reason', { reason: 'CrashLoopBackOff' }, (_, failing) =>
        failing >= 0 && failing % 200 < 170 ? 1 : null,
      ),
    ],
    broken: 'kube_pod_container_status_waiting_reason{reason="CrashLoopBackOff"} == 1',
    mended: 'max_over_time(kube_pod_container_status_waiting_reason{reason="CrashLoopBackOff"}[5m]) >= 1',
    for: '10m',
    cause: STARTS_AGAIN,
  },
  {
    name: 'added-total',
    job: 'kube-state-metrics',
    series: [counter('kube_pod_container_status_restarts_total', { pod: 'api' }, 0, 0.02)],
    broken: 'rate(kube_pod_container_status_restarts[5m]) > 0',
    mended: 'rate(kube_pod_container_status_restarts_total[5m]) > 0',
    for: '5m',
    cause: /restarts_total/,
  },
  {
    name: 'rare-attempts',
    job: 'operator',
    // There is an attempt every seven minutes.
    series: [
      series('reconcile_attempts_total', {}, (second) => Math.floor((second + 120) / 420)),
      series('reconcile_errors_total', {}, (_, failing) => Math.max(0, Math.floor(failing / 420) + 1)),
    ],
    broken: 'sum(rate(reconcile_errors_total[5m])) / sum(rate(reconcile_attempts_total[5m])) > 0.1',
    mended: 'sum(rate(reconcile_errors_total[15m])) / sum(rate(reconcile_attempts_total[15m])) > 0.1',
    for: '10m',
    cause: /\brange\b/,
  },
  {
    name: 'ratio-of-totals',
    job: 'velero',
    series: [
      series('backup_attempts_total', {}, (second) => 7300 + Math.floor(second / 60)),
      counter('backup_failures_total', {}, 0, 1 / 60),
    ],
    broken: 'backup_failures_total / backup_attempts_total > 0.25',
    mended: 'increase(backup_failures_total[5m]) / increase(backup_attempts_total[5m]) > 0.25',
    for: '5m',
    cause: /increase|rate\b/,
  },
];
