/** The row "the system itself" of the kv dashboard. */
import { heatmap, timeseries } from './panels.ts';
import { bucketQuantile, eachSecond, nodeRate, orZeroOf, rateBy, SCRAPED } from './queries.ts';
import { NODES } from './variables.ts';

export const consensus = [
  timeseries({
    title: 'Who leads',
    description:
      '1 where a node holds itself for the leader. Two at once are possible for a moment, in different terms.',
    unit: 'none',
    max: 1,
    steps: true,
    queries: [{ expr: `raft_is_leader{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Term',
    description:
      'Rises by one with each election. A staircase without an end: votes are split or heartbeats come late.',
    unit: 'none',
    fromZero: false,
    steps: true,
    queries: [{ expr: `raft_term{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Elections and step-downs',
    description: 'Elections started and leaderships given up, in each scrape window. Pre-votes disturb nobody.',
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
    description: 'Nodes that know of no leader, and the share of the time that they spend so.',
    unit: 'none',
    queries: [
      { expr: eachSecond(`sum(1 - raft_has_leader{${NODES}})`), legend: 'nodes' },
      { expr: `max(rate(raft_leaderless_seconds_total{${NODES}}[$__rate_interval]))`, legend: 'share of time, worst' },
    ],
  }),
  timeseries({
    title: 'Commit index',
    description: 'Grows at all nodes alike. One that stands still is cut off or catching up by snapshot.',
    unit: 'short',
    fromZero: false,
    queries: [{ expr: `raft_commit_index{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Committed and not yet applied',
    overStep: 'last',
    description: 'Entries that wait for the state machine. Should be near 0.',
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
    description: 'Time since the leader last heard of a follower. A ramp is a node that is gone.',
    unit: 's',
    queries: [{ expr: `max by (peer) (raft_follower_last_contact_seconds{${NODES}})`, legend: 'peer {{peer}}' }],
  }),
  timeseries({
    title: 'Log length',
    overStep: 'last',
    description:
      'Entries between the first and the last of the log. It falls when a snapshot lets the log be compacted.',
    unit: 'short',
    queries: [{ expr: `raft_last_log_index{${NODES}} - raft_first_log_index{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Snapshots and members',
    description: 'Snapshots so far, by what happened to them, and members by kind.',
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
    description: 'The floor under every write. When it climbs on all nodes, look at the disk and not at Raft.',
    unit: 's',
    queries: [
      { expr: bucketQuantile(0.99, 'kv_wal_fsync_duration_seconds', NODES, ['node']), legend: 'node {{node}}' },
    ],
  }),
  heatmap({
    title: 'Fsync duration',
    description: 'Fsyncs a second by how long they took, all nodes.',
    unit: 's',
    expr: rateBy('le', 'kv_wal_fsync_duration_seconds_bucket'),
  }),
  timeseries({
    title: 'Records for each fsync',
    description: 'Group commit at work: the mean number of log records that one fsync makes durable.',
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
    description: 'Writes that each node answered with success. Followers forward to the leader and answer themselves.',
    unit: 'ops',
    queries: [{ expr: nodeRate('kv_acknowledged_writes_total'), legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Entries by node',
    description: 'Size of the state machine. Lines apart are nodes that are behind; apart and still is divergence.',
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
    title: 'Retries answered from the table',
    description:
      'Writes with an idempotency key that had already been done, so that they were answered and not done again.',
    unit: 'ops',
    queries: [{ expr: nodeRate('kv_idempotent_replays_total'), legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Disk full',
    description: '1 where a node refuses writes for want of space. It takes them again when space returns.',
    unit: 'none',
    max: 1,
    steps: true,
    queries: [{ expr: `kv_disk_full{${NODES}}`, legend: 'node {{node}}' }],
  }),
];
