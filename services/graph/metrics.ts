import type { Metrics } from '../../basics/metrics.ts';

/** Seconds. The edges are the objectives (0.5, 1, 2 s) and of the benchmark (50 ms); wall clocks have milliseconds. */
const SYNC_SECONDS = [
  0.001, 0.002, 0.003, 0.005, 0.0075, 0.01, 0.015, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2, 5, 10, 20, 30, 60,
];

export type GraphMetrics = ReturnType<typeof createGraphMetrics>;

/** Every metric of a node that is not one of the kit's. */
export function createGraphMetrics({ counter, gauge, histogram }: Metrics) {
  const metrics = {
    changes: counter({
      name: 'graph_changes_total',
      help: 'Changes requested by clients of this node, by outcome.',
      labels: ['outcome'],
    }),
    syncDuration: histogram({
      name: 'graph_sync_duration_seconds',
      help: 'Time from a change at another node to its effect here, measured with the clocks of both nodes. Covers only changes made while this node was running.',
      buckets: SYNC_SECONDS,
      exemplars: true,
    }),
    heard: counter({
      name: 'graph_operations_heard_total',
      help: 'New operations from other nodes, by outcome: superseded ones had already been replaced.',
      labels: ['outcome'],
    }),
    refused: counter({
      name: 'graph_messages_refused_total',
      help: 'Refused messages from the relay, by reason: the GUN frame, the message in it, an operation, or a node that was offline for too long.',
      labels: ['reason'],
    }),
    relaysConnected: gauge({ name: 'graph_relays_connected', help: 'Relays to which this node has a connection.' }),
    peers: gauge({ name: 'graph_peers', help: 'Other nodes that sent something in the last five seconds.' }),
    missing: gauge({
      name: 'graph_missing_operations',
      help: 'Operations that other nodes have and this one does not.',
    }),
    missingSeconds: gauge({
      name: 'graph_missing_seconds',
      help: 'Age of the oldest missing operation; 0 when none is missing.',
    }),
    unsaved: gauge({
      name: 'graph_unsaved_operations',
      help: 'Operations from other nodes that are not on disk yet.',
    }),
    clockAhead: gauge({
      name: 'graph_clock_ahead_seconds',
      help: 'How far the latest operation is ahead of the clock of this node; above 0 when the clock of another node is ahead.',
    }),
    nodes: gauge({ name: 'graph_nodes', help: 'Nodes in the graph.' }),
    edges: gauge({ name: 'graph_edges', help: 'Edges in the graph.' }),
    missingEnds: gauge({
      name: 'graph_missing_ends',
      help: 'Edge endpoints that are not in the graph, or have not arrived yet.',
    }),
    operations: gauge({ name: 'graph_operations', help: 'Operations that this node keeps.' }),
    history: gauge({ name: 'graph_history_changes', help: 'Changes kept for /history.' }),
  };
  // A series that is not there yet would be no data for the rules.
  for (const outcome of ['changed', 'repeated', 'refused', 'timed_out']) metrics.changes.inc({ outcome }, 0);
  for (const outcome of ['applied', 'superseded']) metrics.heard.inc({ outcome }, 0);
  for (const reason of ['frame', 'letter', 'operation', 'parted']) metrics.refused.inc({ reason }, 0);
  return metrics;
}
