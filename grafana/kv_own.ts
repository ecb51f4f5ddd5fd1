/** The row "the system itself" of the kv dashboard. */
import { heatmap, timeseries } from './panels.ts';
import { bucketQuantile, eachSecond, nodeRate, orZeroOf, rateBy, SCRAPED } from './queries.ts';
import { NODES } from './variables.ts';

export const consensus = [
  timeseries({
    title: 'Current leader',
    description: '1 while a node claims to be leader. Two may overlap briefly, in different terms.',
    unit: 'none',
    max: 1,
    steps: true,
    queries: [{ expr: `raft_is_leader{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Term',
    description: 'Rises with each election. If it keeps rising, votes are split or heartbeats are late.',
    unit: 'none',
    fromZero: false,
    steps: true,
    queries: [{ expr: `raft_term{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Elections and step-downs',
    description: 'Elections started and leaders that stepped down, per rate interval. Pre-votes are harmless.',
    unit: 'none',
    queries: [
      {
        expr: `sum by (kind) (increase(raft_elections_started_total{${NODES}}[$__rate_interval]))`,
        legend: 'election: {{kind}}',
      },
      {
        expr: orZeroOf(`sum(increase(raft_step_downs_total{${NODES}}[$__rate_interval]))`, SCRAPED),
        legend: 'step-downs',
      },
    ],
  }),
  timeseries({
    title: 'Nodes without a leader',
    description: 'Nodes that have no leader, and the share of time without one.',
    unit: 'none',
    queries: [
      { expr: eachSecond(`sum(1 - raft_has_leader{${NODES}})`), legend: 'nodes' },
      { expr: `max(rate(raft_leaderless_seconds_total{${NODES}}[$__rate_interval]))`, legend: 'share of time, worst' },
    ],
  }),
  timeseries({
    title: 'Commit index',
    description:
      'Should rise equally on all nodes. A flat line means that the node is cut off or installing a snapshot.',
    unit: 'short',
    fromZero: false,
    queries: [{ expr: `raft_commit_index{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Committed and not yet applied',
    overStep: 'last',
    description: 'Entries waiting to be applied to the state machine. Should be near 0.',
    unit: 'short',
    queries: [{ expr: `raft_commit_index{${NODES}} - raft_applied_index{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Follower lag',
    description: 'Entries that a follower is behind, as the leader sees it.',
    unit: 'short',
    queries: [{ expr: `max by (peer) (raft_follower_lag_entries{${NODES}})`, legend: 'peer {{peer}}' }],
  }),
  timeseries({
    title: 'Last contact with followers',
    description: 'Time since the leader last heard from each follower. It keeps rising for an unreachable node.',
    unit: 's',
    queries: [{ expr: `max by (peer) (raft_follower_last_contact_seconds{${NODES}})`, legend: 'peer {{peer}}' }],
  }),
  timeseries({
    title: 'Log length',
    overStep: 'last',
    description: 'Entries in the Raft log. It drops when the log is compacted after a snapshot.',
    unit: 'short',
    queries: [{ expr: `raft_last_log_index{${NODES}} - raft_first_log_index{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Snapshots and members',
    description: 'Snapshots so far by outcome, and members by kind.',
    unit: 'none',
    steps: true,
    queries: [
      { expr: `sum by (event) (raft_snapshots_total{${NODES}})`, legend: 'snapshots {{event}}' },
      { expr: `max by (kind) (raft_members{${NODES}})`, legend: 'members: {{kind}}' },
    ],
  }),
];

export const storage = [
  timeseries({
    title: 'Fsync duration, p99',
    description: 'Every write waits for an fsync. If it rises on all nodes, suspect the disk.',
    unit: 's',
    queries: [
      { expr: bucketQuantile(0.99, 'kv_wal_fsync_duration_seconds', NODES, ['node']), legend: 'node {{node}}' },
    ],
  }),
  heatmap({
    title: 'Fsync duration',
    description: 'Distribution of fsync times on all nodes.',
    unit: 's',
    expr: rateBy('le', 'kv_wal_fsync_duration_seconds_bucket'),
  }),
  timeseries({
    title: 'Records per fsync',
    description: 'The mean batch size of group commit.',
    unit: 'short',
    queries: [
      {
        expr: `rate(kv_wal_records_per_fsync_sum{${NODES}}[$__rate_interval]) / rate(kv_wal_records_per_fsync_count{${NODES}}[$__rate_interval])`,
        legend: 'node {{node}}',
      },
    ],
  }),
  timeseries({
    title: 'Writes acknowledged',
    description:
      'Writes that each node acknowledged. A follower forwards a write to the leader, then responds to the client.',
    unit: 'ops',
    queries: [{ expr: nodeRate('kv_acknowledged_writes_total'), legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Entries by node',
    description: 'Entries in each state machine. A brief difference is lag; a lasting one is divergence.',
    unit: 'short',
    queries: [{ expr: `kv_entries{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'State size',
    description: 'Bytes that the state machine holds.',
    unit: 'bytes',
    queries: [{ expr: `kv_state_bytes{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Deduplicated retries',
    description: 'Writes with a known idempotency key, which were answered without being applied again.',
    unit: 'ops',
    queries: [{ expr: nodeRate('kv_idempotent_replays_total'), legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Disk full',
    description: '1 while a node refuses writes because its disk is full.',
    unit: 'none',
    max: 1,
    steps: true,
    queries: [{ expr: `kv_disk_full{${NODES}}`, legend: 'node {{node}}' }],
  }),
];
