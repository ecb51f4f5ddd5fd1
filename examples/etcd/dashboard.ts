/** etcd from the inside, by the metrics that it exports itself: is there one leader, does the log move, what does the disk do. */
import type { Dashboard } from '@grafana/grafana-foundation-sdk/dashboard';
import { staleReads, violations } from '../../grafana/correctness.ts';
import { dashboard } from '../../grafana/dashboard.ts';
import { heatmap, stat, timeSinceStart, timeseries } from '../../grafana/panels.ts';
import {
  atEnd,
  bucketQuantile,
  countOfNodes,
  eachSecond,
  highest,
  last,
  nodeRate,
  orZeroOf,
  rateBy,
  result,
  SCRAPED,
} from '../../grafana/queries.ts';
import { NODES } from '../../grafana/variables.ts';

const slo = [
  stat({
    title: 'Leaders',
    description: 'Members that claim to be leader at the end of the time range. Must be 1.',
    unit: 'none',
    query: { expr: countOfNodes(atEnd('etcd_server_is_leader')), legend: 'leaders' },
    red: { below: 1 },
  }),
  stat({
    title: 'Leader changes',
    description: 'Leader changes in the time range: the highest count of any member.',
    unit: 'none',
    decimals: 0,
    query: { expr: `max(increase(etcd_server_leader_changes_seen_total{${NODES}}[$__range]))`, legend: 'changes' },
  }),
  staleReads(),
  stat({
    title: 'Distinct states',
    description: 'Distinct hashes of the members’ keys after all reached the same revision. Must be 1.',
    unit: 'none',
    query: { expr: result('gameday_state_hashes_distinct'), legend: 'hashes' },
    red: { above: 2 },
  }),
  stat({
    title: 'Database quota used',
    description: 'Share of the space quota that the largest database uses. At 100 % all members refuse writes.',
    unit: 'percentunit',
    query: {
      expr: `max(${highest(`etcd_mvcc_db_total_size_in_bytes{${NODES}}`)} / ${last(`etcd_server_quota_backend_bytes{${NODES}}`)})`,
      legend: 'quota',
    },
    red: { above: 0.8 },
  }),
  stat({
    title: 'Keys',
    description: 'Keys at the end of the time range: entries, and one marker for each client.',
    unit: 'short',
    query: { expr: `max(${atEnd('etcd_debugging_mvcc_keys_total')})`, legend: 'keys' },
  }),
  ...violations(12),
];

const red = [
  timeseries({
    title: 'Proposals',
    description: 'Writes that were committed to the log, and proposals that failed.',
    unit: 'ops',
    queries: [
      { expr: `max(rate(etcd_server_proposals_committed_total{${NODES}}[$__rate_interval]))`, legend: 'committed' },
      { expr: `sum(rate(etcd_server_proposals_failed_total{${NODES}}[$__rate_interval]))`, legend: 'failed' },
    ],
  }),
  timeseries({
    title: 'Calls by method and code',
    description:
      'gRPC calls, including those through the JSON gateway. Unavailable and DeadlineExceeded mean that no leader was available in time.',
    unit: 'ops',
    queries: [
      {
        expr: `sum by (grpc_method, grpc_code) (rate(grpc_server_handled_total{${NODES},grpc_service="etcdserverpb.KV"}[$__rate_interval]))`,
        legend: '{{grpc_method}} {{grpc_code}}',
      },
    ],
  }),
  timeseries({
    title: 'Apply duration, p99',
    description: 'Time to apply a committed entry to the store, by member.',
    unit: 's',
    queries: [
      {
        expr: bucketQuantile(0.99, 'etcd_server_apply_duration_seconds', NODES, ['node']),
        legend: 'p99 node {{node}}',
      },
    ],
  }),
  timeseries({
    title: 'Slow reads and failed read indices',
    description: 'Linearizable reads that a majority confirmed slowly, or not at all.',
    unit: 'ops',
    queries: [
      { expr: `sum(rate(etcd_server_slow_read_indexes_total{${NODES}}[$__rate_interval]))`, legend: 'slow' },
      { expr: `sum(rate(etcd_server_read_indexes_failed_total{${NODES}}[$__rate_interval]))`, legend: 'failed' },
    ],
  }),
];

const own = [
  timeseries({
    title: 'Current leader',
    description: '1 while a member claims to be leader.',
    unit: 'none',
    max: 1,
    steps: true,
    queries: [{ expr: `etcd_server_is_leader{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Members with a leader',
    description: 'Below a majority, writes and linearizable reads fail.',
    unit: 'none',
    steps: true,
    queries: [
      { expr: eachSecond(orZeroOf(`sum(etcd_server_has_leader{${NODES}})`, SCRAPED), 'min'), legend: 'members' },
    ],
  }),
  timeseries({
    title: 'Committed proposals',
    description: 'Should rise equally on all members. A flat line means that the member is cut off.',
    unit: 'short',
    fromZero: false,
    queries: [{ expr: `etcd_server_proposals_committed_total{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Committed and not yet applied',
    overStep: 'last',
    description: 'Entries waiting to be applied. Above 5,000, a member refuses writes.',
    unit: 'short',
    queries: [
      {
        expr: `etcd_server_proposals_committed_total{${NODES}} - etcd_server_proposals_applied_total{${NODES}}`,
        legend: 'node {{node}}',
      },
    ],
  }),
  timeseries({
    title: 'Round trips between members',
    description: 'p99 round-trip time of the probes between members. Empty while they are cut off from each other.',
    unit: 's',
    queries: [
      {
        expr: bucketQuantile(0.99, 'etcd_network_peer_round_trip_time_seconds', NODES, ['node']),
        legend: 'from node {{node}}',
      },
    ],
  }),
  timeseries({
    title: 'Messages that could not be sent',
    description: 'Raft messages that could not be sent because the peer is down or cut off.',
    unit: 'ops',
    queries: [
      {
        expr: orZeroOf(`sum(rate(etcd_network_peer_sent_failures_total{${NODES}}[$__rate_interval]))`, SCRAPED),
        legend: 'failures',
      },
    ],
  }),
];

const use = [
  timeseries({
    title: 'WAL fsync duration, p99',
    description: 'Time to sync the write-ahead log to disk.',
    unit: 's',
    queries: [
      { expr: bucketQuantile(0.99, 'etcd_disk_wal_fsync_duration_seconds', NODES, ['node']), legend: 'node {{node}}' },
    ],
  }),
  heatmap({
    title: 'Backend commit duration',
    description: 'How long bbolt takes to write a batch of changes and sync it.',
    unit: 's',
    expr: rateBy('le', 'etcd_disk_backend_commit_duration_seconds_bucket'),
  }),
  timeseries({
    title: 'CPU',
    description: 'Cores that each member uses.',
    unit: 'none',
    queries: [{ expr: nodeRate('process_cpu_seconds_total'), legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Memory',
    description: 'Resident memory of each member.',
    unit: 'bytes',
    queries: [{ expr: `process_resident_memory_bytes{${NODES}}`, legend: 'node {{node}}' }],
  }),
];

const telemetry = [timeSinceStart()];

export const etcd: Dashboard = dashboard({
  uid: 'gameday-etcd',
  title: 'Gameday / etcd',
  description: 'etcd internals, from its own metrics: consensus, disk and database.',
  system: 'etcd',
  rows: { slo, red, own, use, telemetry },
});
