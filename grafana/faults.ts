/** The dashboard of injected faults, their effect on clients, and the system's recovery time. */
import type { Dashboard } from '@grafana/grafana-foundation-sdk/dashboard';
import { dashboard } from './dashboard.ts';
import { stat, timeseries } from './panels.ts';
import {
  highest,
  last,
  loadRate,
  operationQuantile,
  orNone,
  orZeroInRun,
  orZeroOf,
  overStep,
  untilRunEnds,
} from './queries.ts';
import { NODES, RUN } from './variables.ts';

/** The longest recovery of a kind. One that has not ended counts with its age. */
function longest(metric: string): string {
  return orZeroInRun(`max(${highest(`${metric}{${RUN}}`)} or ${last(`gameday_recovering_seconds{${RUN}}`)})`);
}

const NO_FAULTS = 'No faults (needs a run with faults)';
const SUCCEEDED = `sum(${loadRate('k6_operations_total', 'outcome="ok"')})`;
const FAILED = `sum(${loadRate('k6_operations_total', 'outcome="failed"')})`;

const slo = [
  stat({
    title: 'Faults injected',
    description: 'Faults injected so far. A run that skips a planned fault is inconclusive.',
    unit: 'none',
    query: { expr: orZeroInRun(`sum(${highest(`gameday_faults_injected_total{${RUN}}`)})`), legend: 'faults' },
  }),
  stat({
    title: 'Faults active',
    description: 'Faults that have been injected and not healed at the end of the time range.',
    unit: 'none',
    query: { expr: orZeroInRun(`sum(${last(`gameday_fault_active{${RUN}}`)})`), legend: 'active' },
    red: { above: 1 },
  }),
  stat({
    title: 'Longest outage or wait',
    description: 'The longest time for which a fault made all requests fail or wait, including an ongoing outage.',
    unit: 's',
    width: 6,
    query: { expr: longest('gameday_recovery_service_seconds'), legend: 'service' },
  }),
  stat({
    title: 'Slowest full recovery',
    description: 'The longest time from the end of a fault to full recovery, including an ongoing recovery.',
    unit: 's',
    width: 6,
    query: { expr: longest('gameday_recovery_seconds'), legend: 'recovery' },
  }),
  stat({
    title: 'Recovery objective',
    description: 'The longest recovery that the scenario allows.',
    unit: 's',
    noValue: 'None (needs a run with this objective)',
    query: { expr: `max(${last(`gameday_objective_recovery_seconds{${RUN}}`)})`, legend: 'objective' },
  }),
];

const red = [
  timeseries({
    title: 'Operations, succeeded and failed',
    description: 'The effect of the faults on clients. Failures should stop soon after each fault begins.',
    unit: 'ops',
    stacked: true,
    queries: [
      { expr: SUCCEEDED, legend: 'ok' },
      { expr: orZeroOf(FAILED, SUCCEEDED), legend: 'failed' },
    ],
  }),
  timeseries({
    title: 'Write and read duration, p99',
    description: 'Latency as clients see it. It rises while the system elects a new leader.',
    unit: 's',
    queries: [
      { expr: operationQuantile(0.99, 'write'), legend: 'write p99' },
      { expr: operationQuantile(0.99, 'read'), legend: 'read p99' },
    ],
  }),
];

const own = [
  timeseries({
    title: 'Active faults',
    description: '1 while a fault is active.',
    unit: 'none',
    max: 1,
    steps: true,
    noValue: NO_FAULTS,
    queries: [
      {
        expr: untilRunEnds(`max by (fault, kind) (${overStep(`gameday_fault_active{${RUN}}`)})`),
        legend: '{{fault}} ({{kind}})',
      },
    ],
  }),
  timeseries({
    title: 'Recovery in progress',
    description: 'Time spent recovering so far, by fault. It must stay below the objective.',
    unit: 's',
    noValue: NO_FAULTS,
    queries: [
      { expr: `max by (fault) (gameday_recovering_seconds{${RUN}})`, legend: '{{fault}}' },
      { expr: `max(gameday_objective_recovery_seconds{${RUN}})`, legend: 'objective' },
    ],
  }),
  timeseries({
    title: 'Nodes up',
    overStep: 'min',
    description: 'Which node was down, and for how long.',
    unit: 'none',
    max: 1,
    steps: true,
    queries: [{ expr: `up{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Phase of the run',
    description: '1 for the current phase: starting, loading, settling.',
    unit: 'none',
    max: 1,
    steps: true,
    queries: [{ expr: untilRunEnds(`max by (phase) (${overStep(`gameday_phase{${RUN}}`)})`), legend: '{{phase}}' }],
  }),
  timeseries({
    title: 'Correctness violations',
    description: 'What the checkers found after the load. All must be 0. Each line begins when its checker finishes.',
    unit: 'none',
    queries: [
      { expr: `max(gameday_linearizability_violations{${RUN}})`, legend: 'entries not linearizable' },
      { expr: `max(gameday_acknowledged_writes_lost{${RUN}})`, legend: 'acknowledged writes lost' },
      { expr: `max(gameday_state_hashes_distinct{${RUN}}) - 1`, legend: 'diverged states' },
    ],
  }),
  timeseries({
    title: 'Faults inside nodes',
    description: 'Faults that the nodes simulate because Gameday told them to.',
    unit: 'none',
    queries: [{ expr: orNone(`sum by (kind) (gameday_node_fault_active{${NODES}} == 1)`, 'kind'), legend: '{{kind}}' }],
  }),
];

const k6 = [
  timeseries({
    title: 'Failed attempts',
    description: 'Requests that failed, including those for which a retry succeeded.',
    unit: 'ops',
    queries: [
      {
        expr: `sum by (outcome) (${loadRate('k6_attempts_total', 'outcome!="ok"')})`,
        legend: '{{outcome}}',
      },
    ],
  }),
  timeseries({
    title: 'Attempts by node',
    description: 'Requests by the node that they were sent to.',
    unit: 'ops',
    queries: [{ expr: `sum by (node) (${loadRate('k6_attempts_total')})`, legend: 'node {{node}}' }],
  }),
];

export const faults: Dashboard = dashboard({
  uid: 'gameday-faults',
  title: 'Gameday / Faults',
  description: 'The injected faults, their effect on clients, and how fast the system recovered.',
  rows: { slo, red, own, k6 },
});
