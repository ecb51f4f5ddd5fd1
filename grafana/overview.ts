/** The first page to open: does the system keep its promise, and if not, since when and where. */

import type { Dashboard } from '@grafana/grafana-foundation-sdk/dashboard';
import { violations } from './correctness.ts';
import { dashboard } from './dashboard.ts';
import { budgetLeft, loadPanels, scrapePanels } from './every_system.ts';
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
    description:
      'Different alerts that fired in the whole window, once the load had begun; one that was expected counts too.',
    unit: 'none',
    query: {
      expr: orNoAlerts(`count(count by (alertname) (max_over_time((${alertsNow('firing')})[$__range:1s])))`),
      legend: 'alerts',
    },
  }),
  stat({
    title: 'Availability',
    description:
      'Share of client operations in the whole window that succeeded within their deadline, retries included.',
    unit: 'percentunit',
    decimals: 3,
    query: { expr: AVAILABILITY_IN_ALL, legend: 'availability' },
  }),
  budgetLeft(),
  stat({
    title: 'Write p99',
    description: '99 % of the writes in the whole window took at most this long, as the client saw it.',
    unit: 's',
    query: { expr: operationQuantileInAll(0.99, 'write'), legend: 'write p99' },
  }),
  stat({
    title: 'Read p99',
    description: '99 % of the reads in the whole window took at most this long, as the client saw it.',
    unit: 's',
    query: { expr: operationQuantileInAll(0.99, 'read'), legend: 'read p99' },
  }),
  stat({
    title: 'Recovery',
    description:
      'Longest time from a fault until the service was back, or from its heal until every node was ready; 0 before the first fault.',
    unit: 's',
    query: {
      expr: orZeroInRun(`max(${RECOVERIES})`),
      legend: 'recovery',
    },
  }),
  ...violations(8),
  stat({
    title: 'Checkers without a result',
    description:
      'Checkers whose result is still to come, or will not come. Above 0 at the end, silence proves nothing.',
    unit: 'none',
    width: 8,
    query: { expr: `last_over_time((${PENDING})[$__range:1s])`, legend: 'checkers' },
    red: { above: 1 },
  }),
  timeseries({
    title: 'Availability against its objective',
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
    description: 'How many alerts fire or are pending. Which ones: the red marks above each chart, and the verdict.',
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
    description:
      'Client operations that ended, by kind. The load is an open model: a drop means that answers are late.',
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
    description: 'As the client saw it, retries included. p99 over its objective for long is an alert.',
    unit: 's',
    queries: [
      { expr: operationQuantile(0.99, 'write'), legend: 'p99' },
      { expr: operationQuantile(0.5, 'write'), legend: 'p50' },
      { expr: `max(gameday_objective_write_p99_seconds{${RUN}})`, legend: 'objective p99' },
    ],
  }),
  timeseries({
    title: 'Read duration',
    description: 'As the client saw it, retries included. p99 over its objective for long is an alert.',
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
    description: 'Users that k6 holds busy to keep the arrival rate; at the maximum it starts to drop iterations.',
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
    title: 'Completeness of the history',
    description:
      'Iterations that begin and never end, or fewer lines than successes, leave the checkers without a result.',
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
    title: 'Processors of the machine',
    overStep: 'last',
    description:
      'Who used them: the run, other programs, or other machines on the same host. At 1 nothing is left, and latencies come from the machine.',
    unit: 'percentunit',
    stacked: true,
    queries: [{ expr: `gameday_machine_processors_ratio{${RUN}}`, legend: '{{by}}' }],
  }),
  timeseries({
    title: 'Waiting for a processor',
    description: 'Longest share of a second in which a node or k6 was ready to run and had to wait.',
    unit: 'percentunit',
    queries: [{ expr: `gameday_machine_waiting_ratio{${RUN}}`, legend: 'waiting' }],
  }),
  timeseries({
    title: 'Delays of the machine',
    description: "The orchestrator's own fsync of 4 KB, and its latest timer. No answer can be faster than these.",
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
    title: 'Time of the checkers',
    description: 'How long each took after the load.',
    unit: 's',
    queries: [{ expr: `max by (checker) (gameday_checker_seconds{${RUN}})`, legend: '{{checker}}' }],
  }),
];

export const overview: Dashboard = dashboard({
  uid: 'gameday-overview',
  title: 'Gameday / Overview',
  description: 'Does the system keep its promise under load and under fault?',
  rows: { slo, red, own: nodePanels, use: resourcePanels, k6, telemetry },
});
