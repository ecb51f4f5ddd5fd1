/** The first page to open: does the system keep its promise, and if not, since when and where. */

import type { Dashboard } from '@grafana/grafana-foundation-sdk/dashboard';
import { violations } from './correctness.ts';
import { dashboard } from './dashboard.ts';
import { budgetUsed, loadPanels, scrapePanels } from './every_system.ts';
import { nodePanels, requestPanels, resourcePanels } from './nodes.ts';
import { stat, timeseries } from './panels.ts';
import {
  AVAILABILITY,
  AVAILABILITY_IN_ALL,
  alertsIn,
  alertsNow,
  eachSecond,
  last,
  loadRate,
  operationQuantile,
  operationQuantileInAll,
  orNoAlerts,
  orZeroInRun,
  orZeroOf,
} from './queries.ts';
import { RUN, TARGETS } from './variables.ts';

/** Ended recoveries of the service and of the system, and the age of one that goes on. */
const RECOVERIES = last(`{__name__=~"gameday_(recovery|recovery_service|recovering)_seconds",${RUN}}`);
/** A checker's series ends when it has a result, so only the run's last second tells how many have none. */
const PENDING = orZeroOf(`count(gameday_checker_pending{${RUN}})`, `count(gameday_run_info{${RUN}})`);

const slo = [
  stat({
    title: 'Alerts that fired',
    noValue: 'Not stored in a simulated run',
    description: 'Distinct alerts that fired after the load began, including expected ones.',
    unit: 'none',
    query: {
      expr: orNoAlerts(`count(count by (alertname) (max_over_time((${alertsNow('firing')})[$__range:1s])))`),
      legend: 'alerts',
    },
  }),
  stat({
    title: 'Availability',
    description:
      'Share of client operations in the whole time range that succeeded within their deadline, retries included.',
    unit: 'percentunit',
    decimals: 3,
    query: { expr: AVAILABILITY_IN_ALL, legend: 'availability' },
  }),
  budgetUsed(),
  stat({
    title: 'Write p99',
    description: 'Write latency over the whole time range, as clients saw it.',
    unit: 's',
    query: { expr: operationQuantileInAll(0.99, 'write'), legend: 'write p99' },
  }),
  stat({
    title: 'Read p99',
    description: 'Read latency over the whole time range, as clients saw it.',
    unit: 's',
    query: { expr: operationQuantileInAll(0.99, 'read'), legend: 'read p99' },
  }),
  stat({
    title: 'Recovery',
    description:
      'The longest outage, or the longest time from the end of a fault to full recovery. 0 before the first fault.',
    unit: 's',
    query: {
      expr: orZeroInRun(`max(${RECOVERIES})`),
      legend: 'recovery',
    },
  }),
  ...violations(8),
  stat({
    title: 'Unfinished checkers',
    description: 'Checkers that have no result yet. A run cannot pass until all have finished.',
    unit: 'none',
    width: 8,
    query: { expr: `last_over_time((${PENDING})[$__range:1s])`, legend: 'checkers' },
    red: { above: 1 },
  }),
  timeseries({
    title: 'Availability over time',
    description: 'Share of client operations that succeed. A dip under the dashed objective spends error budget.',
    unit: 'percentunit',
    fromZero: false,
    max: 1,
    queries: [
      { expr: AVAILABILITY, legend: 'availability' },
      { expr: `max(gameday_objective_availability_ratio{${RUN}})`, legend: 'objective' },
    ],
  }),
  timeseries({
    title: 'Alerts',
    description: 'The number of firing and pending alerts. The red annotations in the charts show which alerts fired.',
    unit: 'none',
    steps: true,
    queries: [
      { expr: orNoAlerts(`count(${alertsIn('firing')})`), legend: 'firing' },
      { expr: orNoAlerts(`count(${alertsIn('pending')})`), legend: 'pending' },
    ],
  }),
];

const red = [
  timeseries({
    title: 'Operations',
    description: 'Completed client operations, by kind. At a fixed arrival rate, a dip means slow responses.',
    unit: 'ops',
    queries: [{ expr: `sum by (operation) (${loadRate('k6_operations_total')})`, legend: '{{operation}}' }],
  }),
  timeseries({
    title: 'Failed operations',
    description: 'Client operations that did not succeed within their deadline, retries included.',
    unit: 'ops',
    queries: [
      {
        expr: orZeroOf(
          `sum by (operation) (${loadRate('k6_operations_total', 'outcome="failed"')})`,
          `sum by (operation) (${loadRate('k6_operations_total')})`,
        ),
        legend: '{{operation}} failed',
      },
    ],
  }),
  timeseries({
    title: 'Write duration',
    description: 'Latency as clients saw it, retries included. An alert fires if p99 stays above the objective.',
    unit: 's',
    queries: [
      { expr: operationQuantile(0.99, 'write'), legend: 'p99' },
      { expr: operationQuantile(0.5, 'write'), legend: 'p50' },
      { expr: `max(gameday_objective_write_p99_seconds{${RUN}})`, legend: 'objective p99' },
    ],
  }),
  timeseries({
    title: 'Read duration',
    description: 'Latency as clients saw it, retries included. An alert fires if p99 stays above the objective.',
    unit: 's',
    queries: [
      { expr: operationQuantile(0.99, 'read'), legend: 'p99' },
      { expr: operationQuantile(0.5, 'read'), legend: 'p50' },
      { expr: `max(gameday_objective_read_p99_seconds{${RUN}})`, legend: 'objective p99' },
    ],
  }),
  ...requestPanels,
];

const k6 = [
  timeseries({
    title: 'Virtual users',
    description: 'Active and allocated virtual users. At a fixed arrival rate, k6 drops iterations when all are busy.',
    unit: 'none',
    queries: [
      { expr: eachSecond(`sum(k6_vus{${RUN}})`), legend: 'busy' },
      { expr: eachSecond(`sum(k6_vus_max{${RUN}})`), legend: 'allocated' },
    ],
  }),
  ...loadPanels(),
  timeseries({
    title: 'Stale reads',
    description: 'Acknowledged writes that a later linearizable read did not see, so far. Must stay 0.',
    unit: 'none',
    steps: true,
    queries: [
      {
        expr: orZeroOf(`sum(k6_stale_reads_total{${RUN}})`, `count(k6_operations_total{${RUN}})`),
        legend: 'stale reads',
      },
    ],
  }),
  timeseries({
    title: 'History completeness',
    description: 'The checkers need every iteration to end, and a history line for every successful operation.',
    unit: 'ops',
    queries: [
      { expr: `sum(${loadRate('k6_iterations_begun_total')})`, legend: 'iterations begun' },
      { expr: `sum(${loadRate('k6_iterations_ended_total')})`, legend: 'iterations ended' },
      { expr: `sum(${loadRate('k6_operations_succeeded_total')})`, legend: 'operations succeeded' },
      { expr: `sum(${loadRate('k6_history_lines_total')})`, legend: 'history lines' },
    ],
  }),
];

const telemetry = [
  ...scrapePanels(),
  timeseries({
    title: 'Host CPU',
    overStep: 'last',
    description:
      'CPU used by the run, by other programs, and stolen by the hypervisor. Near 100 %, the host adds latency.',
    unit: 'percentunit',
    stacked: true,
    queries: [{ expr: `gameday_machine_processors_ratio{${RUN}}`, legend: '{{by}}' }],
  }),
  timeseries({
    title: 'CPU wait',
    description: 'The largest share of a second that a node or k6 spent waiting for a CPU.',
    unit: 'percentunit',
    queries: [{ expr: `gameday_machine_waiting_ratio{${RUN}}`, legend: 'waiting' }],
  }),
  timeseries({
    title: 'Host delays',
    description:
      'The time of a 4 KB fsync, and how late timers fire, measured by Gameday. Spikes here slow the nodes too.',
    unit: 's',
    queries: [
      { expr: `gameday_machine_fsync_seconds{${RUN}}`, legend: 'fsync' },
      { expr: `gameday_machine_timer_delay_seconds{${RUN}}`, legend: 'timer' },
    ],
  }),
  timeseries({
    title: 'Versions',
    description: 'Processes by version, and the run that they belong to. It changes during an upgrade.',
    unit: 'none',
    queries: [
      { expr: `count by (system, version) (gameday_node_info{${TARGETS}})`, legend: '{{system}} {{version}}' },
      { expr: `max by (run_id) (gameday_run_info{${RUN}})`, legend: '{{run_id}}' },
    ],
  }),
  timeseries({
    title: 'Checker duration',
    description: 'How long each checker ran after the load.',
    unit: 's',
    queries: [{ expr: `max by (checker) (gameday_checker_seconds{${RUN}})`, legend: '{{checker}}' }],
  }),
];

export const overview: Dashboard = dashboard({
  uid: 'gameday-overview',
  title: 'Gameday / Overview',
  description: 'Does the system meet its objectives under load and during faults?',
  rows: { slo, red, own: nodePanels, use: resourcePanels, k6, telemetry },
});
