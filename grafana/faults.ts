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

const NO_FAULTS = 'No faults (needs a run that has some)';
const SUCCEEDED = `sum(${loadRate('k6_operations_total', 'outcome="ok"')})`;
const FAILED = `sum(${loadRate('k6_operations_total', 'outcome="failed"')})`;

const slo = [
  stat({
    title: 'Faults injected',
    description: 'Faults injected so far. A scenario that promises more than it injected is inconclusive.',
    unit: 'none',
    query: { expr: orZeroInRun(`sum(${highest(`gameday_faults_injected_total{${RUN}}`)})`), legend: 'faults' },
  }),
  stat({
    title: 'Faults active',
    description: 'Faults that have been injected and not healed at the end of the window.',
    unit: 'none',
    query: { expr: orZeroInRun(`sum(${last(`gameday_fault_active{${RUN}}`)})`), legend: 'active' },
    red: { above: 1 },
  }),
  stat({
    title: 'Longest outage of the service',
    description:
      'Longest time from a fault until a client succeeded again, through any node, or that it has taken so far.',
    unit: 's',
    width: 6,
    query: { expr: longest('gameday_recovery_service_seconds'), legend: 'service' },
  }),
  stat({
    title: 'Slowest full recovery',
    description: 'Longest time from the heal of a fault until every node was ready again, or that it has taken so far.',
    unit: 's',
    width: 6,
    query: { expr: longest('gameday_recovery_seconds'), legend: 'recovery' },
  }),
  stat({
    title: 'Recovery objective',
    description: 'Recovery may take this long; the limit is the same at every size and time scale.',
    unit: 's',
    noValue: 'None (needs a run with this objective)',
    query: { expr: `max(${last(`gameday_objective_recovery_seconds{${RUN}}`)})`, legend: 'objective' },
  }),
];

const red = [
  timeseries({
    title: 'Operations, succeeded and failed',
    description: 'What the faults did to the clients. Failures should end soon after each fault began.',
    unit: 'ops',
    stacked: true,
    queries: [
      { expr: SUCCEEDED, legend: 'ok' },
      { expr: orZeroOf(FAILED, SUCCEEDED), legend: 'failed' },
    ],
  }),
  timeseries({
    title: 'Write and read duration, p99',
    description: 'The stall that clients feel while the system finds a new leader.',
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
    description: '1 while a fault is in force.',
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
    title: 'Recovering for',
    description: 'Age of a recovery that is still going on, by fault. It must not pass the objective.',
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
    description: 'Which node was gone, and for how long.',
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
    title: 'What the faults broke for good',
    description:
      'Found by the checkers after the load: all of them have to be 0. A line begins when its checker concluded.',
    unit: 'none',
    queries: [
      { expr: `max(gameday_linearizability_violations{${RUN}})`, legend: 'entries not linearizable' },
      { expr: `max(gameday_acknowledged_writes_lost{${RUN}})`, legend: 'acknowledged writes lost, at least' },
      { expr: `max(gameday_state_hashes_distinct{${RUN}}) - 1`, legend: 'states too many' },
    ],
  }),
  timeseries({
    title: 'Faults inside nodes',
    description: 'Faults that nodes say they commit, because Gameday asked them to.',
    unit: 'none',
    queries: [{ expr: orNone(`sum by (kind) (gameday_node_fault_active{${NODES}} == 1)`, 'kind'), legend: '{{kind}}' }],
  }),
];

const k6 = [
  timeseries({
    title: 'Attempts that did not succeed',
    description: 'Single requests that were refused, retried or timed out, before retries hide them.',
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
    description: 'Which node answered. A node that is gone has none.',
    unit: 'ops',
    queries: [{ expr: `sum by (node) (${loadRate('k6_attempts_total')})`, legend: 'node {{node}}' }],
  }),
];

export const faults: Dashboard = dashboard({
  uid: 'gameday-faults',
  title: 'Gameday / Faults',
  description: 'What was broken on purpose, what clients felt, and how fast the system came back.',
  rows: { slo, red, own, k6 },
});
