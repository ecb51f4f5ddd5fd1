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
    description: 'Nodes that reach NATS and find their stream there, at the end of the window.',
    unit: 'none',
    query: { expr: countOfNodes(atEnd('counter_stream_available')), legend: 'nodes' },
    red: { below: 1 },
  }),
  stat({
    title: 'Convergence, p99',
    description: 'From the stream to the values of the other nodes, for 99 of 100 deltas of the whole window.',
    unit: 's',
    query: {
      expr: bucketQuantileInAll(0.99, 'counter_convergence_duration_seconds'),
      legend: 'p99',
    },
  }),
  stat({
    title: 'Publish, p95',
    description: 'From publishing to the word of JetStream that it is on disk, for 95 of 100 deltas of the window.',
    unit: 's',
    query: {
      expr: bucketQuantileInAll(0.95, 'counter_publish_duration_seconds'),
      legend: 'p95',
    },
  }),
  stat({
    title: 'In memory',
    description: 'Increments a second that the slowest node makes without the stream, measured when it started.',
    unit: 'ops',
    query: { expr: `min(${atEnd('counter_core_operations_per_second')})`, legend: 'increments' },
  }),
  stat({
    title: 'Operations that count once',
    description: 'Acknowledged operations whose sums were compared with the final values. 0 would prove nothing.',
    unit: 'none',
    query: { expr: result('gameday_acknowledged_writes_checked'), legend: 'operations' },
    red: { below: 1 },
  }),
  stat({
    title: 'Different states',
    description: 'State hashes of the nodes once all had applied the same message. Must be 1.',
    unit: 'none',
    query: { expr: result('gameday_state_hashes_distinct'), legend: 'hashes' },
    red: { above: 2 },
  }),
  stat({
    title: 'Impossible reads',
    description: 'Impossible reads of counters. Empty until the checker has finished.',
    unit: 'none',
    query: { expr: result('gameday_impossible_reads'), legend: 'reads' },
    red: { above: 1 },
  }),
  writesLost(6),
  staleReads(),
  stat({
    title: 'Reads checked',
    description: 'Reads that were compared with what had been counted by then.',
    unit: 'short',
    query: { expr: result('gameday_reads_checked'), legend: 'reads' },
  }),
];

const red = [
  timeseries({
    title: 'Operations by outcome',
    description: 'Increments and decrements. Refused: not counted for certain. Timed out: a repetition settles it.',
    unit: 'ops',
    stacked: true,
    queries: [{ expr: rateBy('outcome', 'counter_operations_total'), legend: '{{outcome}}' }],
  }),
  timeseries({
    title: 'Publish latency',
    description: "From publishing a delta to JetStream's acknowledgement: it holds one fsync of the server.",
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
    description: "From the stream to a node's values, for deltas of other nodes. One line apart is one slow node.",
    unit: 's',
    queries: [
      { expr: bucketQuantile(0.99, 'counter_convergence_duration_seconds', NODES, ['node']), legend: 'node {{node}}' },
    ],
  }),
  heatmap({
    title: 'Convergence time',
    description: 'Deltas a second by how long they took to the other nodes.',
    unit: 's',
    expr: rateBy('le', 'counter_convergence_duration_seconds_bucket'),
  }),
  timeseries({
    title: 'Replay lag',
    overStep: 'last',
    description:
      'Messages that a node lacks of what all together know, and those that came between two scrapes. A ramp is a node that is cut off.',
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
    description: 'Operations that wait for the stream. It grows while NATS is away and the journal keeps them.',
    unit: 'short',
    queries: [{ expr: `counter_buffered_operations{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Waiting for an answer',
    description: 'How long the delta under way has been published without an answer. Seconds mean trouble with NATS.',
    unit: 's',
    queries: [{ expr: `counter_publish_wait_seconds{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Operations for each delta',
    description: 'How many operations share one message, and one sync of the server.',
    unit: 'short',
    queries: [
      {
        expr: `rate(counter_delta_operations_sum{${NODES}}[$__rate_interval]) / rate(counter_delta_operations_count{${NODES}}[$__rate_interval])`,
        legend: 'node {{node}}',
      },
    ],
  }),
  timeseries({
    title: 'Catching up',
    description: 'How long a node took last until it knew the whole stream, after its start or after NATS was back.',
    unit: 's',
    steps: true,
    queries: [{ expr: `counter_catch_up_seconds{${NODES}}`, legend: 'node {{node}}' }],
  }),
];

const use = [
  timeseries({
    title: 'Connections to NATS',
    overStep: 'min',
    description: '1 while a node is connected. Reconnections are counted beside it.',
    unit: 'none',
    steps: true,
    queries: [
      { expr: `counter_nats_connected{${NODES}}`, legend: 'node {{node}}' },
      { expr: `sum(counter_nats_reconnects_total{${NODES}})`, legend: 'reconnections' },
    ],
  }),
  timeseries({
    title: 'Messages left out',
    description: 'Messages of the stream that a node did not apply, by reason. Damaged and newer ones must not be.',
    unit: 'none',
    steps: true,
    queries: [{ expr: `sum by (reason) (counter_messages_refused_total{${NODES}})`, legend: '{{reason}}' }],
  }),
  timeseries({
    title: 'Counters and actors',
    description: 'How many counters there are, and how many nodes whose parts are kept apart in each.',
    unit: 'short',
    queries: [
      { expr: `max(counter_counters{${NODES}})`, legend: 'counters' },
      { expr: `max(counter_actors{${NODES}})`, legend: 'actors' },
    ],
  }),
  timeseries({
    title: 'Snapshots',
    description: 'Snapshots so far, by what became of them. Refused ones could not be read.',
    unit: 'none',
    steps: true,
    queries: [{ expr: `sum by (event) (counter_snapshots_total{${NODES}})`, legend: '{{event}}' }],
  }),
  timeseries({
    title: 'Acknowledged by node',
    description: 'Operations that each node confirmed to clients.',
    unit: 'ops',
    queries: [{ expr: rateBy('node', 'counter_acknowledged_total'), legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Messages to replay',
    description: 'What a node knows of and has not applied. It falls to 0 after a start.',
    unit: 'short',
    queries: [{ expr: `counter_replay_lag_messages{${NODES}}`, legend: 'node {{node}}' }],
  }),
];

export const counter: Dashboard = dashboard({
  uid: 'gameday-counter',
  title: 'Gameday / counter',
  description: 'The counters over JetStream from the inside: convergence, the stream, what waits for it.',
  system: 'counter',
  rows: systemRows({ slo, red, own, use }),
});
