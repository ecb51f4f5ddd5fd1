/** The counters over JetStream: do all nodes agree, how soon, and does the stream take what it is given. */

import type { Dashboard } from '@grafana/grafana-foundation-sdk/dashboard';
import { staleReads, writesLost } from './correctness.ts';
import { dashboard } from './dashboard.ts';
import { systemRows } from './every_system.ts';
import { heatmap, stat, timeseries } from './panels.ts';
import { atEnd, bucketQuantile, bucketQuantileInAll, countOfNodes, rateBy, result } from './queries.ts';
import { NODES } from './variables.ts';

const slo = [
  stat({
    title: 'Nodes with a stream',
    description: 'Nodes that can reach their stream in NATS at the end of the time range.',
    unit: 'none',
    query: { expr: countOfNodes(atEnd('counter_stream_available')), legend: 'nodes' },
    red: { below: 1 },
  }),
  stat({
    title: 'Convergence, p99',
    description: 'Time for a delta to get from the stream to the other nodes.',
    unit: 's',
    query: {
      expr: bucketQuantileInAll(0.99, 'counter_convergence_duration_seconds'),
      legend: 'p99',
    },
  }),
  stat({
    title: 'Publish, p95',
    description: 'Time from publishing a delta until JetStream confirms that it is on disk.',
    unit: 's',
    query: {
      expr: bucketQuantileInAll(0.95, 'counter_publish_duration_seconds'),
      legend: 'p95',
    },
  }),
  stat({
    title: 'In-memory increments',
    description: 'Increments per second on the slowest node, without the stream. Measured at startup.',
    unit: 'ops',
    query: { expr: `min(${atEnd('counter_core_operations_per_second')})`, legend: 'increments' },
  }),
  stat({
    title: 'Writes checked',
    description: 'Acknowledged operations that were checked against the final values.',
    unit: 'none',
    query: { expr: result('gameday_acknowledged_writes_checked'), legend: 'operations' },
    red: { below: 1 },
  }),
  stat({
    title: 'Distinct states',
    description: 'Distinct state hashes after all nodes applied the same message. Must be 1.',
    unit: 'none',
    query: { expr: result('gameday_state_hashes_distinct'), legend: 'hashes' },
    red: { above: 2 },
  }),
  stat({
    title: 'Impossible reads',
    description: 'Counter reads that the writes so far cannot explain. Empty until the checker has finished.',
    unit: 'none',
    query: { expr: result('gameday_impossible_reads'), legend: 'reads' },
    red: { above: 1 },
  }),
  writesLost(6),
  staleReads(),
  stat({
    title: 'Reads checked',
    description: 'Reads that were checked against the writes made by then.',
    unit: 'short',
    query: { expr: result('gameday_reads_checked'), legend: 'reads' },
  }),
];

const red = [
  timeseries({
    title: 'Operations by outcome',
    description: 'Increments and decrements. Refused: not applied. Timed out: possibly applied, and safe to retry.',
    unit: 'ops',
    stacked: true,
    queries: [{ expr: rateBy('outcome', 'counter_operations_total'), legend: '{{outcome}}' }],
  }),
  timeseries({
    title: 'Publish latency',
    description: 'Time until JetStream acknowledges a delta. It includes one fsync on the server.',
    unit: 's',
    queries: [
      { expr: bucketQuantile(0.99, 'counter_publish_duration_seconds', NODES), legend: 'p99' },
      { expr: bucketQuantile(0.95, 'counter_publish_duration_seconds', NODES), legend: 'p95' },
      { expr: bucketQuantile(0.5, 'counter_publish_duration_seconds', NODES), legend: 'p50' },
    ],
  }),
];

/** The difference of the hashes while all nodes show the same checkpoint. Rare scrapes agree only on a long one. */
function divergence(checkpoint: string): string {
  const across = (choice: 'max' | 'min', part: string) => `${choice} by (job) (${checkpoint}_${part}{${NODES}})`;
  const isCommon = `${across('max', 'sequence')} == ${across('min', 'sequence')}`;
  return `(${across('max', 'hash')} - ${across('min', 'hash')}) and on (job) (${isCommon})`;
}

const own = [
  timeseries({
    title: 'Convergence time, p99',
    description: 'Time until a node applies the deltas of other nodes. An outlier is a slow node.',
    unit: 's',
    queries: [
      { expr: bucketQuantile(0.99, 'counter_convergence_duration_seconds', NODES, ['node']), legend: 'node {{node}}' },
    ],
  }),
  heatmap({
    title: 'Convergence time',
    description: 'Distribution of the time for a delta to reach the other nodes.',
    unit: 's',
    expr: rateBy('le', 'counter_convergence_duration_seconds_bucket'),
  }),
  timeseries({
    title: 'Replay lag',
    overStep: 'last',
    description:
      'Messages that each node is behind, including those that arrived between two scrapes. A rising line means that the node is cut off.',
    unit: 'short',
    queries: [
      {
        expr: `max by (job) (counter_stream_last_sequence{${NODES}}) - on (job) group_right () counter_applied_sequence{${NODES}}`,
        legend: 'node {{node}}',
      },
    ],
  }),
  timeseries({
    title: 'Divergence',
    overStep: 'last',
    description: 'Difference of the state hashes at the last common checkpoint. Must be 0 wherever there is a line.',
    unit: 'none',
    queries: [
      { expr: divergence('counter_checkpoint'), legend: 'difference' },
      { expr: divergence('counter_long_checkpoint'), legend: 'difference, every 5 min' },
    ],
  }),
  timeseries({
    title: 'Buffer depth',
    description: 'Operations waiting for the stream. The number grows while NATS is down; the journal keeps them.',
    unit: 'short',
    queries: [{ expr: `counter_buffered_operations{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Pending publish',
    description:
      'How long the current delta has waited for its acknowledgement. Waits of several seconds indicate a NATS problem.',
    unit: 's',
    queries: [{ expr: `counter_publish_wait_seconds{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Operations per delta',
    description: 'How many operations share one message, and so one fsync on the server.',
    unit: 'short',
    queries: [
      {
        expr: `rate(counter_delta_operations_sum{${NODES}}[$__rate_interval]) / rate(counter_delta_operations_count{${NODES}}[$__rate_interval])`,
        legend: 'node {{node}}',
      },
    ],
  }),
  timeseries({
    title: 'Catch-up time',
    description: 'How long the last replay of the stream took, after a start or a reconnect.',
    unit: 's',
    steps: true,
    queries: [{ expr: `counter_catch_up_seconds{${NODES}}`, legend: 'node {{node}}' }],
  }),
];

const use = [
  timeseries({
    title: 'Connections to NATS',
    overStep: 'min',
    description: '1 while a node is connected. A separate line counts reconnections.',
    unit: 'none',
    steps: true,
    queries: [
      { expr: `counter_nats_connected{${NODES}}`, legend: 'node {{node}}' },
      { expr: `sum(counter_nats_reconnects_total{${NODES}})`, legend: 'reconnections' },
    ],
  }),
  timeseries({
    title: 'Skipped messages',
    description:
      'Stream messages that a node did not apply, by reason. None should be damaged or from a newer version.',
    unit: 'none',
    steps: true,
    queries: [{ expr: `sum by (reason) (counter_messages_refused_total{${NODES}})`, legend: '{{reason}}' }],
  }),
  timeseries({
    title: 'Counters and actors',
    description: 'The number of counters, and of actors: nodes whose counts have not been merged.',
    unit: 'short',
    queries: [
      { expr: `max(counter_counters{${NODES}})`, legend: 'counters' },
      { expr: `max(counter_actors{${NODES}})`, legend: 'actors' },
    ],
  }),
  timeseries({
    title: 'Snapshots',
    description: 'Snapshots so far, by outcome. Refused ones could not be read.',
    unit: 'none',
    steps: true,
    queries: [{ expr: `sum by (event) (counter_snapshots_total{${NODES}})`, legend: '{{event}}' }],
  }),
  timeseries({
    title: 'Acknowledged by node',
    description: 'Operations that each node acknowledged to clients.',
    unit: 'ops',
    queries: [{ expr: rateBy('node', 'counter_acknowledged_total'), legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Messages to replay',
    description: 'Known messages that a node has not applied yet. It falls to 0 after a start.',
    unit: 'short',
    queries: [{ expr: `counter_replay_lag_messages{${NODES}}`, legend: 'node {{node}}' }],
  }),
];

export const counter: Dashboard = dashboard({
  uid: 'gameday-counter',
  title: 'Gameday / counter',
  description: 'Internals of the JetStream counters: convergence, the stream and its backlog.',
  system: 'counter',
  rows: systemRows({ slo, red, own, use }),
});
