/** What the nodes of each system export when they are healthy, and under the fault of each exported alert. */
import type { Cluster, Fault, Series } from './replay.ts';

const ALL = [0, 1, 2];
const ONE = [2];
const BOUNDS = [0.000005, 0.0001, 0.001, 100, 200, Number.POSITIVE_INFINITY];

const rate = (perSecond: number) => ({ perSecond });
const fault = (alert: string, nodes: readonly number[], series: Series): Fault => ({ fires: [alert], nodes, series });

/** A histogram whose observations all take that long. */
function histogram(name: string, seconds: number, perSecond = 100): Series {
  const buckets = BOUNDS.map((bound) => [
    `${name}_bucket{le="${Number.isFinite(bound) ? bound : '+Inf'}"}`,
    rate(seconds <= bound ? perSecond : 0),
  ]);
  const totals = { [`${name}_count`]: rate(perSecond), [`${name}_sum`]: rate(perSecond * seconds) };
  return { ...Object.fromEntries(buckets), ...totals };
}
const quick = (name: string) => histogram(name, 0.0005);
const slow = (name: string) => histogram(name, 150);

/** Adds the faults that every system has: a node that is down or has vanished, and no node that answers. */
function cluster(job: string, own: Series, missing: string, faults: readonly Fault[]): Cluster {
  const ended = Object.fromEntries(Object.keys(own).map((series) => [series, null]));
  const common = [
    fault('ClusterNodeDown', ONE, { ...ended, up: 0 }),
    fault('ClusterNodeDown', ONE, { ...ended, up: null }),
    fault('ClusterNodeDown', ALL, { ...ended, up: null }),
    fault(missing, ALL, { ...ended, up: 0 }),
  ];
  return { job, healthy: { ...own, up: 1 }, faults: [...common, ...faults] };
}

const FSYNC = 'kv_wal_fsync_duration_seconds';
const WRITES = 'http_requests_total{route="/api/kv", method="POST", status="201"}';
const ERRORS = 'http_requests_total{route="/api/kv", method="POST", status="503"}';

const kv = cluster(
  'kv',
  {
    raft_term: 1,
    raft_has_leader: 1,
    // An election every 20 s is a third of the pace that counts as flapping.
    raft_leader_changes_total: rate(1 / 20),
    'raft_follower_lag_entries{peer="2"}': 10,
    'raft_proposals_total{outcome="committed"}': rate(100),
    kv_state_divergence_total: 0,
    kv_acknowledged_writes_total: rate(100),
    kv_state_checkpoints_compared_total: rate(1),
    ...quick(FSYNC),
    kv_wal_records_per_fsync_count: rate(100),
    kv_acknowledged_before_sync_total: 0,
    kv_disk_full: 0,
    [WRITES]: rate(100),
    [ERRORS]: rate(0),
  },
  'KvMetricsMissing',
  [
    fault('KvNoLeader', ALL, { raft_has_leader: 0 }),
    fault('KvLeaderFlapping', ALL, { raft_leader_changes_total: rate(1 / 5) }),
    fault('KvFollowerLagging', ONE, { 'raft_follower_lag_entries{peer="2"}': 5000 }),
    fault('KvDiverged', ONE, { kv_state_divergence_total: 1 }),
    fault('KvDivergenceUnchecked', ALL, { kv_state_checkpoints_compared_total: rate(0) }),
    fault('KvFsyncSlow', ONE, slow(FSYNC)),
    fault('KvFsyncMissing', [1, 2], histogram(FSYNC, 0, 0)),
    fault('KvFsyncSkipped', ONE, histogram(FSYNC, 0.0005, 99)),
    fault('KvFsyncImplausible', ONE, histogram(FSYNC, 0.000001)),
    fault('KvAcknowledgedBeforeSync', ONE, { kv_acknowledged_before_sync_total: 1 }),
    fault('KvAcknowledgedUnaudited', ONE, { [WRITES]: rate(101) }),
    fault('KvDiskFull', ONE, { kv_disk_full: 1 }),
    {
      fires: ['ErrorBudgetBurn1h', 'ErrorBudgetBurn6h', 'ErrorBudgetBurn1d', 'ErrorBudgetBurn3d'],
      nodes: ONE,
      series: { [ERRORS]: rate(10) },
      extraSeconds: 3 * 3600,
    },
  ],
);

/** The number of the checkpoint, of those that are taken at this interval. */
const checkpoint = (intervalSeconds: number) => (seconds: number) => Math.floor(seconds / intervalSeconds);
const otherHash = (intervalSeconds: number) => (seconds: number) => checkpoint(intervalSeconds)(seconds) + 0.5;

const counter = cluster(
  'counter',
  {
    counter_stream_available: 1,
    counter_publish_wait_seconds: 0,
    ...quick('counter_publish_duration_seconds'),
    ...quick('counter_convergence_duration_seconds'),
    counter_stream_last_sequence: rate(100),
    counter_applied_sequence: rate(100),
    counter_checkpoint_sequence: checkpoint(2),
    counter_checkpoint_hash: checkpoint(2),
    counter_long_checkpoint_sequence: checkpoint(300),
    counter_long_checkpoint_hash: checkpoint(300),
    'counter_messages_refused_total{reason="damaged"}': 0,
    counter_core_operations_per_second: 1_000_000,
  },
  'CounterMetricsMissing',
  [
    fault('CounterNatsAway', ALL, { counter_stream_available: 0 }),
    fault('CounterOperationsWaiting', ONE, { counter_publish_wait_seconds: 10 }),
    fault('CounterPublishSlow', ALL, slow('counter_publish_duration_seconds')),
    fault('CounterConvergenceSlow', ALL, slow('counter_convergence_duration_seconds')),
    fault('CounterLagging', ONE, { counter_stream_last_sequence: rate(0), counter_applied_sequence: rate(0) }),
    {
      ...fault('CounterDiverged', ONE, {
        counter_checkpoint_hash: otherHash(2),
        counter_long_checkpoint_hash: otherHash(300),
      }),
      seconds: 300,
    },
    fault('CounterMessageRefused', ONE, { 'counter_messages_refused_total{reason="damaged"}': 1 }),
    fault('CounterCoreSlow', ONE, { counter_core_operations_per_second: 10 }),
  ],
);

const graph = cluster(
  'graph',
  {
    graph_operations: 1,
    graph_relays_connected: 1,
    ...quick('graph_sync_duration_seconds'),
    graph_missing_seconds: 0,
    'graph_messages_refused_total{reason="damaged"}': 0,
    graph_clock_ahead_seconds: 0,
  },
  'GraphMetricsMissing',
  [
    fault('GraphRelayAway', ALL, { graph_relays_connected: 0 }),
    fault('GraphNodeIsolated', ONE, { graph_relays_connected: 0 }),
    {
      fires: ['GraphSyncMedianSlow', 'GraphSyncSlow', 'GraphSyncTailSlow'],
      nodes: ALL,
      series: slow('graph_sync_duration_seconds'),
    },
    fault('GraphOperationsMissing', ONE, { graph_missing_seconds: 20 }),
    fault('GraphMessageRefused', ONE, { 'graph_messages_refused_total{reason="damaged"}': 1 }),
    fault('GraphClockAhead', ALL, { graph_clock_ahead_seconds: 60 }),
  ],
);

const avalanche = cluster(
  'avalanche',
  {
    avalanche_hosted_nodes: 1,
    'avalanche_evidence_total{type="certificates"}': 0,
    'avalanche_evidence_total{type="ballots"}': 0,
    'avalanche_transactions_total{outcome="reversed"}': 0,
    avalanche_confirmed_reversed_total: 0,
    avalanche_corrupt_records_total: 0,
    avalanche_checkpoint_height: rate(4),
    avalanche_unfinal_age_seconds: 1,
    ...quick('avalanche_finality_seconds'),
    ...quick('avalanche_acceptance_seconds'),
    ...quick('avalanche_confirmation_seconds'),
    avalanche_peers: 2,
    avalanche_peers_connected: 2,
    'avalanche_message_refused_total{reason="signature"}': 0,
    'avalanche_refused_total{reason="overload"}': rate(0),
  },
  'AvalancheMetricsMissing',
  [
    fault('AvalancheConflictingFinality', ONE, { 'avalanche_evidence_total{type="certificates"}': 1 }),
    fault('AvalancheEquivocation', ONE, { 'avalanche_evidence_total{type="ballots"}': 1 }),
    fault('AvalancheAcceptedReversed', ONE, { 'avalanche_transactions_total{outcome="reversed"}': 1 }),
    fault('AvalancheConfirmedReversed', ONE, { avalanche_confirmed_reversed_total: 1 }),
    fault('AvalancheCorruptRecord', ONE, { avalanche_corrupt_records_total: 1 }),
    fault('AvalancheFinalityStalled', ALL, { avalanche_checkpoint_height: rate(0), avalanche_unfinal_age_seconds: 30 }),
    fault('AvalancheFinalitySlow', ALL, slow('avalanche_finality_seconds')),
    fault('AvalancheAcceptanceSlow', ALL, slow('avalanche_acceptance_seconds')),
    fault('AvalancheConfirmationSlow', ALL, slow('avalanche_confirmation_seconds')),
    fault('AvalanchePeersAway', ONE, { avalanche_peers_connected: 1 }),
    fault('AvalancheMessageRefused', ONE, { 'avalanche_message_refused_total{reason="signature"}': 1 }),
    fault('AvalancheLagging', ONE, { avalanche_checkpoint_height: rate(0) }),
    fault('AvalancheOverloaded', ONE, { 'avalanche_refused_total{reason="overload"}': rate(5) }),
  ],
);

const etcd = cluster(
  'etcd',
  {
    etcd_server_has_leader: 1,
    etcd_server_leader_changes_seen_total: rate(1 / 20),
    ...quick('etcd_disk_wal_fsync_duration_seconds'),
    etcd_mvcc_db_total_size_in_bytes: 10,
    etcd_server_quota_backend_bytes: 100,
  },
  'EtcdMetricsMissing',
  [
    fault('EtcdNoLeader', ALL, { etcd_server_has_leader: 0 }),
    fault('EtcdLeaderFlapping', ALL, { etcd_server_leader_changes_seen_total: rate(1 / 5) }),
    fault('EtcdFsyncSlow', ONE, slow('etcd_disk_wal_fsync_duration_seconds')),
    fault('EtcdBackendQuotaLow', ONE, { etcd_mvcc_db_total_size_in_bytes: 90 }),
  ],
);

export const CLUSTERS = { kv, counter, graph, avalanche, etcd };
