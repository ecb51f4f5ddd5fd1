import type { Metrics } from '../../basics/metrics.ts';
import { PnCounter } from './core/pn_counter.ts';

const MEASURED = 100_000;
const SECONDS = [
  0.000_1, 0.000_2, 0.000_3, 0.000_5, 0.000_75, 0.001, 0.001_5, 0.002, 0.003, 0.005, 0.01, 0.02, 0.05, 0.1, 0.25, 0.5,
  1, 2, 5, 10,
];
const SIZES = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000];

export type CounterMetrics = ReturnType<typeof createCounterMetrics>;

/** Every metric of a node that is not one of the kit's. */
export function createCounterMetrics({ counter, gauge, histogram }: Metrics) {
  const metrics = {
    operations: counter({
      name: 'counter_operations_total',
      help: 'Increments and decrements requested from this node, by outcome.',
      labels: ['outcome'],
    }),
    acknowledged: counter({
      name: 'counter_acknowledged_total',
      help: 'Operations that this node acknowledged to a client.',
    }),
    publishDuration: histogram({
      name: 'counter_publish_duration_seconds',
      help: 'Time from publishing a delta until JetStream acknowledges it.',
      buckets: SECONDS,
    }),
    convergenceDuration: histogram({
      name: 'counter_convergence_duration_seconds',
      help: "Time from when the stream stored another node's delta until this node applied it.",
      buckets: SECONDS,
    }),
    batchSize: histogram({
      name: 'counter_delta_operations',
      help: 'Operations per delta.',
      buckets: SIZES,
    }),
    natsConnected: gauge({ name: 'counter_nats_connected', help: '1 while this node is connected to NATS.' }),
    natsReconnects: counter({
      name: 'counter_nats_reconnects_total',
      help: 'Reconnections to NATS.',
    }),
    streamAvailable: gauge({
      name: 'counter_stream_available',
      help: '1 while JetStream has the stream that this node follows.',
    }),
    lastSequence: gauge({
      name: 'counter_stream_last_sequence',
      help: 'Last message of the stream, when this node last checked.',
    }),
    appliedSequence: gauge({
      name: 'counter_applied_sequence',
      help: 'The last message of the stream that this node has applied.',
    }),
    lag: gauge({
      name: 'counter_replay_lag_messages',
      help: 'Messages of the stream that this node has not applied yet.',
    }),
    buffered: gauge({ name: 'counter_buffered_operations', help: 'Operations waiting for the stream.' }),
    waitSeconds: gauge({
      name: 'counter_publish_wait_seconds',
      help: 'How long the delta in flight has been waiting for an acknowledgement; 0 if there is none.',
    }),
    coreSpeed: gauge({
      name: 'counter_core_operations_per_second',
      help: 'In-memory increments per second, measured with 100,000 increments at startup.',
    }),
    catchUpSeconds: gauge({
      name: 'counter_catch_up_seconds',
      help: 'Duration of the last catch-up with the stream, after a start or a NATS outage.',
    }),
    refused: counter({
      name: 'counter_messages_refused_total',
      help: 'Skipped stream messages: damaged, in a newer format, or from a node that is gone.',
      labels: ['reason'],
    }),
    snapshots: counter({
      name: 'counter_snapshots_total',
      help: 'Snapshots, by result.',
      labels: ['event'],
    }),
    checkpointSequence: gauge({
      name: 'counter_checkpoint_sequence',
      help: 'Sequence number of the message after which the state was last hashed.',
    }),
    checkpointHash: gauge({
      name: 'counter_checkpoint_hash',
      help: 'State hash at counter_checkpoint_sequence, as a number; must be the same on every node.',
    }),
    longCheckpointSequence: gauge({
      name: 'counter_long_checkpoint_sequence',
      help: 'Like counter_checkpoint_sequence, but changes only every five minutes.',
    }),
    longCheckpointHash: gauge({
      name: 'counter_long_checkpoint_hash',
      help: 'State hash at counter_long_checkpoint_sequence.',
    }),
    counters: gauge({ name: 'counter_counters', help: 'Number of counters.' }),
    actors: gauge({ name: 'counter_actors', help: 'Nodes whose counts have not been merged.' }),
  };
  // A series that is not there yet would be no data for the rules.
  for (const outcome of ['counted', 'repeated', 'refused', 'timed_out']) metrics.operations.inc({ outcome }, 0);
  for (const reason of ['damaged', 'newer', 'retired']) metrics.refused.inc({ reason }, 0);
  for (const event of ['stored', 'restored', 'refused']) metrics.snapshots.inc({ event }, 0);
  metrics.coreSpeed.set(coreSpeed());
  metrics.natsConnected.set(0);
  metrics.streamAvailable.set(0);
  return metrics;
}

/** One node, one actor, 100,000 operations. */
function coreSpeed(): number {
  const counter = new PnCounter();
  const begin = performance.now();
  for (let operation = 0; operation < MEASURED; operation++) counter.increment(1, 1);
  return (MEASURED * 1000) / (performance.now() - begin);
}
