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
    description: 'Nodes that hear of the others, at the end of the window.',
    unit: 'none',
    query: { expr: countOfNodes(`${atEnd('graph_relays_connected')} > bool 0`), legend: 'nodes' },
    red: { below: 1 },
  }),
  syncOf(0.5, 'From one node to another, for half of all changes of the window.'),
  syncOf(0.95, 'The same for 95 of 100 changes.'),
  syncOf(0.99, 'The same for 99 of 100 changes.'),
  stat({
    title: 'Changes a second',
    description: 'Changes that clients asked for and that were made, at all nodes, for each second of the load.',
    unit: 'ops',
    query: {
      expr: perSecondOfLoad(`graph_changes_total{${NODES}, outcome=~"changed|repeated"}`),
      legend: 'changes',
    },
  }),
  stat({
    title: 'Missing operations',
    description: 'Changes that a node knows of and could not get, at the end of the window. Must be 0.',
    unit: 'none',
    query: { expr: `max(${atEnd('graph_missing_operations')})`, legend: 'operations' },
    red: { above: 1 },
  }),
  stat({
    title: 'Different graphs',
    description: 'State hashes of the nodes once all had the same operations. Must be 1.',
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
    description: 'What clients asked for. Refused: not made for certain. Timed out: the disk did not answer in time.',
    unit: 'ops',
    stacked: true,
    queries: [{ expr: rateBy('outcome', 'graph_changes_total'), legend: '{{outcome}}' }],
  }),
  timeseries({
    title: 'Sync latency',
    description: 'From the writing of a change at one node to its effect at another.',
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
    description: 'Of the changes that a node hears of. One line apart is one slow node, or one that was cut off.',
    unit: 's',
    queries: [{ expr: bucketQuantile(0.99, 'graph_sync_duration_seconds', NODES, ['node']), legend: 'node {{node}}' }],
  }),
  heatmap({
    title: 'Sync time',
    description: 'Changes a second by how long they took to the other nodes.',
    unit: 's',
    expr: rateBy('le', 'graph_sync_duration_seconds_bucket'),
  }),
  timeseries({
    title: 'Nodes and edges',
    description: 'How large the graph is, as each node sees it. Lines that part show who is behind.',
    unit: 'short',
    queries: [
      { expr: `graph_nodes{${NODES}}`, legend: 'nodes at {{node}}' },
      { expr: `graph_edges{${NODES}}`, legend: 'edges at {{node}}' },
    ],
  }),
  timeseries({
    title: 'Missing operations by node',
    description: 'Changes that others are known to have and a node lacks. A moment is normal after a partition.',
    unit: 'short',
    queries: [{ expr: `graph_missing_operations{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Heard of others',
    description: 'Changes of other nodes that were new. Superseded: something later had replaced them already.',
    unit: 'ops',
    queries: [{ expr: rateBy('outcome', 'graph_operations_heard_total'), legend: '{{outcome}}' }],
  }),
  timeseries({
    title: 'Edges without an end',
    description: 'Ends of edges that are not in the graph, or have not arrived yet.',
    unit: 'short',
    queries: [{ expr: `graph_missing_ends{${NODES}}`, legend: 'node {{node}}' }],
  }),
];

const use = [
  timeseries({
    title: 'Relays and peers',
    overStep: 'min',
    description: 'Connections to relays, and other nodes that were heard of in the last five seconds.',
    unit: 'none',
    steps: true,
    queries: [
      { expr: `graph_relays_connected{${NODES}}`, legend: 'relays of {{node}}' },
      { expr: `graph_peers{${NODES}}`, legend: 'peers of {{node}}' },
    ],
  }),
  timeseries({
    title: 'Messages left out',
    description: 'What came through the relay and could not be read, by what was wrong with it. Must be 0.',
    unit: 'none',
    steps: true,
    queries: [{ expr: `sum by (reason) (graph_messages_refused_total{${NODES}})`, legend: '{{reason}}' }],
  }),
  timeseries({
    title: 'Clock ahead',
    description: 'How far the last change is ahead of the wall clock: by as much the clock of some node is.',
    unit: 's',
    queries: [{ expr: `graph_clock_ahead_seconds{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Kept in memory',
    description: 'Operations that still tell something, and changes that /history has.',
    unit: 'short',
    queries: [
      { expr: `graph_operations{${NODES}}`, legend: 'operations at {{node}}' },
      { expr: `graph_history_changes{${NODES}}`, legend: 'history at {{node}}' },
    ],
  }),
  timeseries({
    title: 'Not on the disk yet',
    description: 'Operations of other nodes that wait for the disk. A line that climbs is a slow disk.',
    unit: 'short',
    queries: [{ expr: `graph_unsaved_operations{${NODES}}`, legend: 'node {{node}}' }],
  }),
];

export const graph: Dashboard = dashboard({
  uid: 'gameday-graph',
  title: 'Gameday / graph',
  description: 'The graph over GUN from the inside: how soon nodes hear of each other, and of everything.',
  system: 'graph',
  rows: systemRows({ slo, red, own, use }),
});
