/** QR-Avalanche: how soon are transactions accepted and final, who misbehaves, and what do the processes work on. */

import type { Dashboard } from '@grafana/grafana-foundation-sdk/dashboard';
import { dashboard } from './dashboard.ts';
import { systemRows } from './every_system.ts';
import { heatmap, stat, timeseries } from './panels.ts';
import {
  bucketQuantile,
  bucketQuantileInAll,
  countedByClients,
  highest,
  nodeRate,
  perSecondOfLoad,
  rateBy,
} from './queries.ts';
import { NODES, RUN } from './variables.ts';

const slo = [
  stat({
    title: 'Final transactions',
    description: 'Transactions that became final, for each second of the load (TPS).',
    unit: 'ops',
    query: {
      expr: perSecondOfLoad(`avalanche_transactions_total{${NODES},outcome="final"}`),
      legend: 'final',
    },
  }),
  stat({
    title: 'Accepted, p95',
    description: 'From the submission to the promise of the polls, for 95 of 100 transactions of the whole window.',
    unit: 's',
    query: { expr: bucketQuantileInAll(0.95, 'avalanche_acceptance_seconds'), legend: 'p95' },
  }),
  stat({
    title: 'Confirmed, p95',
    description:
      'From the submission to the stronger promise of the polls, for 95 of 100 transactions of the whole window.',
    unit: 's',
    query: { expr: bucketQuantileInAll(0.95, 'avalanche_confirmation_seconds'), legend: 'p95' },
  }),
  stat({
    title: 'Final, p95',
    description: 'From the submission to the certificate, for 95 of 100 transactions of the whole window.',
    unit: 's',
    query: { expr: bucketQuantileInAll(0.95, 'avalanche_finality_seconds'), legend: 'p95' },
  }),
  stat({
    title: 'Double spends',
    description: 'Inputs of which clients were told twice that they are spent, by different transactions. Must be 0.',
    unit: 'none',
    query: { expr: countedByClients('k6_double_spends_total'), legend: 'inputs' },
    red: { above: 1 },
  }),
  stat({
    title: 'Conflicting certificates',
    description: 'Pairs of certificates for different checkpoints of one height. Must be 0.',
    unit: 'none',
    query: { expr: `sum(${highest(`avalanche_evidence_total{${NODES},type="certificates"}`)})`, legend: 'pairs' },
    red: { above: 1 },
  }),
  stat({
    title: 'Accepted and reversed',
    description:
      'Transactions that were accepted, and whose rivals became final. That takes more than 15 % of hostile stake.',
    unit: 'none',
    query: {
      expr: `sum(${highest(`avalanche_transactions_total{${NODES},outcome="reversed"}`)})`,
      legend: 'transactions',
    },
    red: { above: 1 },
  }),
  stat({
    title: 'Confirmed and reversed',
    description: 'Those of them that were confirmed, too. That takes more than 30 % of hostile stake.',
    unit: 'none',
    query: { expr: `sum(${highest(`avalanche_confirmed_reversed_total{${NODES}}`)})`, legend: 'transactions' },
    red: { above: 1 },
  }),
];

const red = [
  timeseries({
    title: 'Transactions by outcome',
    description: 'What became of the transactions that clients submitted, a second. A valid one is accepted and final.',
    unit: 'ops',
    queries: [
      { expr: `sum(rate(avalanche_submitted_total{${NODES}}[$__rate_interval]))`, legend: 'submitted' },
      { expr: rateBy('outcome', 'avalanche_transactions_total'), legend: '{{outcome}}' },
    ],
  }),
  timeseries({
    title: 'Refused',
    description: 'Transactions and vertices that were not taken, by what was wrong with them. An attack shows here.',
    unit: 'ops',
    queries: [{ expr: rateBy('reason', 'avalanche_refused_total'), legend: '{{reason}}' }],
  }),
  timeseries({
    title: 'Time to accepted',
    description:
      'From the submission to the promise of the polls. With more than 18 % of the stake away or rejecting, it is the time to final.',
    unit: 's',
    queries: [
      { expr: `max(gameday_objective_acceptance_p95_seconds{${RUN}})`, legend: 'objective p95' },
      { expr: bucketQuantile(0.95, 'avalanche_acceptance_seconds', NODES), legend: 'p95' },
      { expr: bucketQuantile(0.5, 'avalanche_acceptance_seconds', NODES), legend: 'p50' },
    ],
  }),
  timeseries({
    title: 'Time to confirmed',
    description:
      'From the submission to the stronger promise of the polls. With more than 3 % of the stake away or rejecting, it is the time to final.',
    unit: 's',
    queries: [
      { expr: `max(gameday_objective_confirmation_p95_seconds{${RUN}})`, legend: 'objective p95' },
      { expr: bucketQuantile(0.95, 'avalanche_confirmation_seconds', NODES), legend: 'p95' },
      { expr: bucketQuantile(0.5, 'avalanche_confirmation_seconds', NODES), legend: 'p50' },
    ],
  }),
  timeseries({
    title: 'Time to final',
    description: 'From the submission to the certificate. Each leader that is away costs a view.',
    unit: 's',
    queries: [
      { expr: `max(gameday_objective_finality_p95_seconds{${RUN}})`, legend: 'objective p95' },
      { expr: bucketQuantile(0.95, 'avalanche_finality_seconds', NODES), legend: 'p95' },
      { expr: bucketQuantile(0.5, 'avalanche_finality_seconds', NODES), legend: 'p50' },
    ],
  }),
];

const own = [
  timeseries({
    title: 'Checkpoints',
    description: 'The last final checkpoint of each process. Flat while transactions wait: finality has stalled.',
    unit: 'none',
    fromZero: false,
    steps: true,
    queries: [{ expr: `avalanche_checkpoint_height{${NODES}}`, legend: 'process {{node}}' }],
  }),
  timeseries({
    title: 'Views',
    description:
      'Views that the next checkpoint has needed so far. More than 0 is a leader that was too slow, or away.',
    unit: 'none',
    steps: true,
    queries: [{ expr: `avalanche_checkpoint_view{${NODES}}`, legend: 'process {{node}}' }],
  }),
  timeseries({
    title: 'Waiting for finality',
    description: 'Transactions that are neither final nor rejected, at the processes that took them.',
    unit: 'short',
    queries: [{ expr: `avalanche_unfinal_transactions{${NODES}}`, legend: 'process {{node}}' }],
  }),
  timeseries({
    title: 'Oldest that waits',
    description: 'Age of the oldest transaction that is neither final nor rejected. A ramp is one that is stuck.',
    unit: 's',
    queries: [{ expr: `avalanche_unfinal_age_seconds{${NODES}}`, legend: 'process {{node}}' }],
  }),
  timeseries({
    title: 'Byzantine nodes',
    description: 'Nodes that misbehave by order of the game day, of all that answer.',
    unit: 'none',
    steps: true,
    queries: [
      { expr: `sum(avalanche_byzantine_nodes{${NODES}})`, legend: 'misbehave' },
      { expr: `sum(avalanche_hosted_nodes{${NODES}})`, legend: 'all' },
    ],
  }),
  timeseries({
    title: 'Evidence',
    description:
      'Pairs of signed statements that no honest node signs both, by what they are. Any is an attack, or a node that has forgotten.',
    unit: 'none',
    steps: true,
    queries: [{ expr: `sum by (type) (avalanche_evidence_total{${NODES}})`, legend: '{{type}}' }],
  }),
  timeseries({
    title: 'Polls',
    description: 'Polls that ended, a second. Those that time out count what is missing as "no".',
    unit: 'ops',
    stacked: true,
    queries: [{ expr: rateBy('outcome', 'avalanche_polls_total'), legend: '{{outcome}}' }],
  }),
  heatmap({
    title: 'Time for a checkpoint',
    description: 'Checkpoints a second by how long they took from the first report to the certificate.',
    unit: 's',
    expr: rateBy('le', 'avalanche_checkpoint_seconds_bucket'),
  }),
];

const use = [
  timeseries({
    title: 'Backlog',
    description: 'How long what a process works on now has waited. Seconds: it is given more than it can do.',
    unit: 's',
    queries: [{ expr: `avalanche_backlog_seconds{${NODES}}`, legend: 'process {{node}}' }],
  }),
  timeseries({
    title: 'Processor',
    description: 'Cores that each process uses, its threads for signatures included.',
    unit: 'none',
    queries: [{ expr: nodeRate('process_cpu_seconds_total'), legend: 'process {{node}}' }],
  }),
  timeseries({
    title: 'Memory for each node',
    description: 'Resident memory of a process by the nodes that it hosts.',
    unit: 'bytes',
    queries: [
      {
        expr: `process_resident_memory_bytes{${NODES}} / avalanche_hosted_nodes{${NODES}}`,
        legend: 'process {{node}}',
      },
    ],
  }),
  timeseries({
    title: 'Signatures',
    description: 'ML-DSA-65, a second: made, verified, and known already because the process had verified them.',
    unit: 'ops',
    queries: [{ expr: rateBy('operation', 'avalanche_signatures_total'), legend: '{{operation}}' }],
  }),
  timeseries({
    title: 'Vertices',
    description: 'Issued since the processes started. Under a high load each holds more transactions.',
    unit: 'short',
    queries: [{ expr: `sum(avalanche_vertices_total{${NODES}})`, legend: 'vertices' }],
  }),
  timeseries({
    title: 'Between processes',
    description: 'Sent by each process to the others, before encryption.',
    unit: 'Bps',
    queries: [{ expr: nodeRate('avalanche_sent_bytes_total'), legend: 'process {{node}}' }],
  }),
  timeseries({
    title: 'Peers away',
    overStep: 'min',
    description: 'Processes that each one is not connected to. Their nodes are missing in polls and checkpoints.',
    unit: 'none',
    steps: true,
    queries: [{ expr: `avalanche_peers{${NODES}} - avalanche_peers_connected{${NODES}}`, legend: 'process {{node}}' }],
  }),
  timeseries({
    title: 'Messages left out',
    description:
      'What came from other processes and was not taken, by what was wrong, and frames that could not be sent.',
    unit: 'ops',
    queries: [
      { expr: rateBy('reason', 'avalanche_message_refused_total'), legend: '{{reason}}' },
      { expr: `sum(rate(avalanche_dropped_frames_total{${NODES}}[$__rate_interval]))`, legend: 'not sent' },
    ],
  }),
  timeseries({
    title: 'Flushes, p99',
    description: 'How long the archive takes to make what waits durable. Everything that is signed waits for it.',
    unit: 's',
    queries: [{ expr: bucketQuantile(0.99, 'avalanche_flush_seconds', NODES, ['node']), legend: 'process {{node}}' }],
  }),
  timeseries({
    title: 'Queries sent',
    description: 'By the nodes of each process. More queries for the same load mean repeated polls.',
    unit: 'ops',
    queries: [{ expr: rateBy('node', 'avalanche_queries_total'), legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Bytes received',
    description: 'From other processes. At 0 a process is cut off.',
    unit: 'Bps',
    queries: [{ expr: rateBy('node', 'avalanche_received_bytes_total'), legend: 'node {{node}}' }],
  }),
];

export const avalanche: Dashboard = dashboard({
  uid: 'gameday-avalanche',
  title: 'Gameday / avalanche',
  description:
    'QR-Avalanche from the inside: accepted, confirmed and final, checkpoints, Byzantine nodes, the processes.',
  system: 'avalanche',
  rows: systemRows({ slo, red, own, use }),
});
