/** The graph over GUN: do all nodes hear of each other, how soon, and of everything. */

import type { Dashboard } from '@grafana/grafana-foundation-sdk/dashboard';
import { staleReads, writesLost } from './correctness.ts';
import { dashboard } from './dashboard.ts';
import { systemRows } from './every_system.ts';
import { heatmap, stat, timeseries } from './panels.ts';
import {
  atEnd,
  bucketQuantile,
  bucketQuantileInAll,
  countOfNodes,
  perSecondOfLoad,
  rateBy,
  result,
} from './queries.ts';
import { NODES } from './variables.ts';

/** A panel with one quantile of the sync latency, over all changes in the window. */
function syncOf(quantile: number, description: string) {
  const name = `p${quantile * 100}`;
  return stat({
    title: `Sync latency, ${name}`,
    description,
    unit: 's',
    query: {
      expr: bucketQuantileInAll(quantile, 'graph_sync_duration_seconds'),
      legend: name,
    },
  });
}

const slo = [
  stat({
    title: 'Nodes with a relay',
    description: 'Nodes connected to a relay at the end of the time range.',
    unit: 'none',
    query: { expr: countOfNodes(`${atEnd('graph_relays_connected')} > bool 0`), legend: 'nodes' },
    red: { below: 1 },
  }),
  syncOf(0.5, 'Median time for a change to reach another node.'),
  syncOf(0.95, '95 % of changes reach another node within this time.'),
  syncOf(0.99, '99 % of changes reach another node within this time.'),
  stat({
    title: 'Changes per second',
    description: 'Successful changes on all nodes, per second of load.',
    unit: 'ops',
    query: {
      expr: perSecondOfLoad(`graph_changes_total{${NODES}, outcome=~"changed|repeated"}`),
      legend: 'changes',
    },
  }),
  stat({
    title: 'Missing operations',
    description: 'Changes that a node knows about but could not fetch, at the end of the time range. Must be 0.',
    unit: 'none',
    query: { expr: `max(${atEnd('graph_missing_operations')})`, legend: 'operations' },
    red: { above: 1 },
  }),
  stat({
    title: 'Distinct graphs',
    description: 'Distinct state hashes after all nodes received the same operations. Must be 1.',
    unit: 'none',
    query: { expr: result('gameday_state_hashes_distinct'), legend: 'hashes' },
    red: { above: 2 },
  }),
  writesLost(6),
  staleReads(),
];

const red = [
  timeseries({
    title: 'Changes by outcome',
    description:
      'Changes requested by clients. A refused change was not applied. A timeout means that the disk was too slow.',
    unit: 'ops',
    stacked: true,
    queries: [{ expr: rateBy('outcome', 'graph_changes_total'), legend: '{{outcome}}' }],
  }),
  timeseries({
    title: 'Sync latency',
    description: 'Time from a write on one node until another node applies it.',
    unit: 's',
    queries: [
      { expr: bucketQuantile(0.99, 'graph_sync_duration_seconds', NODES), legend: 'p99' },
      { expr: bucketQuantile(0.95, 'graph_sync_duration_seconds', NODES), legend: 'p95' },
      { expr: bucketQuantile(0.5, 'graph_sync_duration_seconds', NODES), legend: 'p50' },
    ],
  }),
];

const own = [
  timeseries({
    title: 'Sync latency by node, p99',
    description: 'Measured at the receiving node. An outlier is a node that is slow or was cut off.',
    unit: 's',
    queries: [{ expr: bucketQuantile(0.99, 'graph_sync_duration_seconds', NODES, ['node']), legend: 'node {{node}}' }],
  }),
  heatmap({
    title: 'Sync time',
    description: 'Distribution of the time for a change to reach the other nodes.',
    unit: 's',
    expr: rateBy('le', 'graph_sync_duration_seconds_bucket'),
  }),
  timeseries({
    title: 'Nodes and edges',
    description: 'Graph size on each node. A line that differs means that the node is behind.',
    unit: 'short',
    queries: [
      { expr: `graph_nodes{${NODES}}`, legend: 'nodes at {{node}}' },
      { expr: `graph_edges{${NODES}}`, legend: 'edges at {{node}}' },
    ],
  }),
  timeseries({
    title: 'Missing operations by node',
    description: 'Changes that a node knows about but has not received. A short spike after a partition is normal.',
    unit: 'short',
    queries: [{ expr: `graph_missing_operations{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Changes received',
    description: 'New changes from other nodes. A superseded change had already been overwritten.',
    unit: 'ops',
    queries: [{ expr: rateBy('outcome', 'graph_operations_heard_total'), legend: '{{outcome}}' }],
  }),
  timeseries({
    title: 'Dangling edges',
    description: 'Edge endpoints that are not in the graph, or have not arrived yet.',
    unit: 'short',
    queries: [{ expr: `graph_missing_ends{${NODES}}`, legend: 'node {{node}}' }],
  }),
];

const use = [
  timeseries({
    title: 'Relays and peers',
    overStep: 'min',
    description: 'Relay connections, and peers seen in the last five seconds.',
    unit: 'none',
    steps: true,
    queries: [
      { expr: `graph_relays_connected{${NODES}}`, legend: 'relays of {{node}}' },
      { expr: `graph_peers{${NODES}}`, legend: 'peers of {{node}}' },
    ],
  }),
  timeseries({
    title: 'Dropped messages',
    description: 'Unreadable messages from the relay, by reason. Must be 0.',
    unit: 'none',
    steps: true,
    queries: [{ expr: `sum by (reason) (graph_messages_refused_total{${NODES}})`, legend: '{{reason}}' }],
  }),
  timeseries({
    title: 'Clock ahead',
    description: 'How far the newest timestamp is ahead of the wall clock. Above 0, one of the nodes has a fast clock.',
    unit: 's',
    queries: [{ expr: `graph_clock_ahead_seconds{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Kept in memory',
    description: 'Operations that are still needed, and changes kept for /history.',
    unit: 'short',
    queries: [
      { expr: `graph_operations{${NODES}}`, legend: 'operations at {{node}}' },
      { expr: `graph_history_changes{${NODES}}`, legend: 'history at {{node}}' },
    ],
  }),
  timeseries({
    title: 'Waiting for the disk',
    description: 'Operations from other nodes that are not stored yet. A rising line means a slow disk.',
    unit: 'short',
    queries: [{ expr: `graph_unsaved_operations{${NODES}}`, legend: 'node {{node}}' }],
  }),
];

export const graph: Dashboard = dashboard({
  uid: 'gameday-graph',
  title: 'Gameday / graph',
  description: 'Internals of the GUN graph: sync latency and convergence.',
  system: 'graph',
  rows: systemRows({ slo, red, own, use }),
});
