/** Made-up runs of 75 seconds, and what else a team's Prometheus holds. */
import { exponentialHistogram } from '../../../orchestrator/programs/prometheus/histogram.ts';
import type { WrittenSeries } from '../../../orchestrator/programs/prometheus/remote_write.ts';
import type { DashboardJson } from './grafana.ts';
import { recordNodes } from './nodes.ts';
import { during, type Labels, Recording, type RecordingOptions } from './recording.ts';

export const HEARTBEAT = 'gameday:rule_group_evaluation:timestamp';
export const LAST_SECOND = 74;
/** Sixty seconds of load. */
export const LOAD = [5, 64] as const;
export const KILLED = 25;
/** The checkers' results exist for the last 7 s. */
const CHECKED = 68;

export interface Run {
  readonly id: string;
  readonly port: number;
  readonly scale: number;
  /** The last second of the fault. */
  readonly deadUntil: number;
  /** Of the 100 writes in each of the first 5 s of the fault. There are 100 reads a second, too, and none fails. */
  readonly failing: number;
  /** The upper edge of the one bucket that holds all operations, in seconds. */
  readonly latency: number;
  readonly staleReads: number;
  readonly lost: number;
  /** The seconds in which each alert fires. */
  readonly alerts: readonly { readonly labels: Labels; readonly from: number; readonly to: number }[];
}

export const PASSED: Run = {
  id: '20300101T120500Z-passed-0a0a',
  port: 8080,
  scale: 1,
  deadUntil: KILLED + 7,
  failing: 1,
  latency: 0.0625,
  staleReads: 0,
  lost: 0,
  // A user's rule need not have a job or a system.
  alerts: [{ labels: { alertname: 'NoLeader' }, from: KILLED + 1, to: KILLED + 2 }],
};

/** Its old leader never comes back, one checker has no result, and two alerts fire to the end. */
export const FAILED: Run = {
  id: '20300101T120100Z-failed-f0f0',
  port: 8081,
  scale: 10,
  deadUntil: LAST_SECOND,
  failing: 24,
  latency: 2,
  staleReads: 13,
  lost: 11,
  alerts: [
    { labels: { alertname: 'StaleRead', system: 'gameday', run_id: '20300101T120100Z-failed-f0f0' }, from: 30, to: 74 },
    { labels: { alertname: 'AcknowledgedWriteLost', system: 'gameday', job: 'gameday' }, from: 69, to: 74 },
  ],
};

/** What k6 pushes. Its first sample has counted a second already. */
export function recordLoad(recording: Recording, run: Run): void {
  const add = (name: string, labels: Labels, at: Parameters<Recording['add']>[2]) =>
    recording.add(`k6_${name}`, { ...labels, run_id: run.id, segment: '0' }, (second) =>
      second >= LOAD[0] && second <= LOAD[1] ? at(second) : undefined,
    );
  const each = (second: number) => 100 * (second - LOAD[0] + 1);
  const failed = (second: number) => run.failing * Math.min(5, Math.max(0, second - KILLED + 1));
  add('operations_total', { operation: 'read', outcome: 'ok' }, each);
  add('operations_total', { operation: 'write', outcome: 'ok' }, (second) => each(second) - failed(second));
  add('operations_total', { operation: 'write', outcome: 'failed' }, failed);
  add('attempts_total', { node: '1', outcome: 'ok' }, each);
  add('attempts_total', { node: '0', outcome: 'refused' }, failed);
  for (const operation of ['read', 'write'])
    add('operation_duration_seconds', { operation }, (second) => {
      const count = String(each(second));
      return exponentialHistogram({ count, sum: count, buckets: [[0, `${run.latency / 2}`, `${run.latency}`, count]] });
    });
  for (const name of ['iterations', 'iterations_begun', 'iterations_ended', 'operations_succeeded', 'history_lines'])
    add(`${name}_total`, {}, each);
  for (const name of ['stale_reads_total', 'double_spends_total'])
    add(name, {}, (second) => (second < 30 ? 0 : run.staleReads));
  add('vus', {}, (second) => (second === KILLED ? 40 : 2) * run.scale);
  add('vus_max', {}, () => 50 * run.scale);
}

function recordOrchestrator(recording: Recording, run: Run, system: string): void {
  const target = { job: 'gameday', instance: `127.0.0.1:${run.port + 1000}` };
  const add = (name: string, labels: Labels, at: (second: number) => number | undefined) =>
    recording.add(`gameday_${name}`, { ...labels, ...target }, at);
  const always = (name: string, value: number, labels: Labels = {}) => add(name, labels, () => value);
  const isHealed = run.deadUntil < LAST_SECOND;
  recording.add('up', target, () => 1);
  always('run_info', 1, { run_id: run.id, system });
  always('scrape_info', 1, { interval: '1000ms' });
  always('nodes_expected', 3);
  always('objective_availability_ratio', 0.999);
  always('objective_recovery_seconds', 15);
  for (const name of ['write_p99', 'read_p99', 'acceptance_p95', 'confirmation_p95', 'finality_p95'])
    always(`objective_${name}_seconds`, 1);
  always('machine_processors_ratio', 0.5, { by: 'run' });
  for (const name of ['waiting_ratio', 'fsync_seconds', 'timer_delay_seconds']) always(`machine_${name}`, 0.01);
  const phases = { starting: [0, LOAD[0] - 1], loading: LOAD, settling: [LOAD[1] + 1, LAST_SECOND] } as const;
  for (const [phase, [from, to]] of Object.entries(phases)) add('phase', { phase }, (at) => during(from, to)(at) ?? 0);

  // Only the memory and the disk use of one member grow.
  for (const member of ['node 0', 'db']) {
    const levels = { memory_limit_bytes: 9000, disk_free_bytes: 500, max_fds: 100, max_threads: 100 };
    for (const [name, value] of Object.entries(levels)) always(`member_${name}`, value, { member });
    for (const name of ['memory_bytes', 'open_fds', 'threads', 'disk_bytes']) always(`member_${name}`, 50, { member });
    for (const [resource, growth] of Object.entries({ memory: 2, descriptors: 0, threads: 0, disk: 5 }))
      always('member_growth_per_second', member === 'db' ? growth * run.scale : 0, { member, resource });
  }

  const fault = { fault: 'dies', kind: 'kill' };
  const injection = { fault: 'dies', injection: '1' };
  add('fault_active', { ...fault, target: 'leader' }, (second) => during(KILLED, run.deadUntil)(second) ?? 0);
  add('faults_injected_total', fault, (second) => Number(second >= KILLED));
  add('recovering_seconds', injection, (second) => during(KILLED, KILLED + 2, second - KILLED)(second) ?? 0);
  add('recovery_service_seconds', injection, during(KILLED + 3, LAST_SECOND, 2.5));
  if (isHealed) add('recovery_seconds', injection, during(run.deadUntil + 4, LAST_SECOND, 3.5));

  add('checker_pending', { checker: 'durability' }, during(0, CHECKED - 1));
  add('checker_pending', { checker: 'states' }, during(0, isHealed ? CHECKED - 1 : LAST_SECOND));
  add('checker_seconds', { checker: 'durability' }, during(CHECKED, LAST_SECOND, 0.5));
  const results = {
    acknowledged_writes_lost: run.lost,
    acknowledged_writes_checked: 6000,
    linearizability_violations: run.staleReads,
    linearizability_operations_checked: 12_000,
    impossible_reads: run.staleReads,
    reads_checked: 6000,
    ...(isHealed && { state_hashes_distinct: 1 }),
  };
  for (const [name, value] of Object.entries(results)) add(name, {}, during(CHECKED, LAST_SECOND, value));
}

/** A whole run. With the label `run_id` in `options`, it is the copy that `--remote-write` makes. */
export function runSeries(
  run: Run,
  system: string,
  dashboards: readonly DashboardJson[],
  options: Omit<RecordingOptions, 'seconds'>,
): WrittenSeries[] {
  const recording = new Recording({ ...options, seconds: LAST_SECOND });
  const { port, scale, deadUntil, lost } = run;
  const dead = [KILLED, deadUntil] as const;
  recordNodes(recording, dashboards, { job: system, port, scale, busy: LOAD, dead, violations: lost });
  recordLoad(recording, run);
  recordOrchestrator(recording, run, system);
  recording.add(HEARTBEAT, { rule_group: 'a' }, () => 1);
  for (const { labels, from, to } of run.alerts) {
    recording.add('ALERTS', { ...labels, alertstate: 'pending' }, during(from - 1, from - 1));
    recording.add('ALERTS', { ...labels, alertstate: 'firing' }, during(from, to));
  }
  // The rules are evaluated before anything is scraped.
  const early = new Recording({ ...options, start: options.start - 10_000, seconds: 20 });
  early.add('ALERTS', { alertname: 'MetricsMissing', alertstate: 'firing' }, during(0, 10 + LOAD[0] - 1));
  // One node is scraped before the others.
  const first = { job: system, instance: `127.0.0.1:${port}`, node: '0' };
  const before = new Recording({ ...options, start: options.start - 2000, seconds: 1, isEnded: false });
  before.add('up', first, () => 1);
  return [...early.series, ...before.series, ...recording.series];
}

/** Another team's job on Kubernetes, with the same names of metrics and one dead target, and the cluster's alerts. */
export function foreignSeries(dashboards: readonly DashboardJson[], end: number): WrittenSeries[] {
  const seconds = 1200;
  const recording = new Recording({ start: end - seconds * 1000, seconds, every: 60 });
  const name = (node: number) => `ip-10-0-0-${node}`;
  const shop = { job: 'shop', port: 9000, scale: 1000, violations: 1000, name };
  recordNodes(recording, dashboards, { ...shop, busy: [0, seconds], dead: [600, seconds] });
  const alerts: Labels[] = [
    { alertname: 'Watchdog', severity: 'none' },
    { alertname: 'KubeCPUOvercommit', severity: 'warning' },
    { alertname: 'TargetDown', job: 'shop' },
  ];
  for (const labels of alerts) recording.add('ALERTS', { ...labels, alertstate: 'firing' }, () => 1);
  return recording.series;
}
