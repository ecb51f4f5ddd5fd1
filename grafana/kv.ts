/** The Raft key-value store: is there one leader, does the log move, is what was promised on disk. */

import type { Dashboard } from '@grafana/grafana-foundation-sdk/dashboard';
import { staleReads, violations } from './correctness.ts';
import { dashboard } from './dashboard.ts';
import { systemRows } from './every_system.ts';
import { consensus, storage } from './kv_own.ts';
import { stat, timeseries } from './panels.ts';
import {
  atEnd,
  bucketQuantile,
  countOfNodes,
  eachSecond,
  highest,
  nodeRate,
  orZeroOf,
  rateBy,
  result,
} from './queries.ts';
import { NODES } from './variables.ts';

const slo = [
  stat({
    title: 'Leaders',
    description: 'Nodes that claim to be leader at the end of the time range. Must be 1.',
    unit: 'none',
    query: { expr: countOfNodes(atEnd('raft_is_leader')), legend: 'leaders' },
    red: { below: 1 },
  }),
  stat({
    title: 'State divergence',
    description:
      'Checkpoints at which two nodes had different state. Must be 0: anything else means lost or corrupted data.',
    unit: 'none',
    query: { expr: `sum(${highest(`kv_state_divergence_total{${NODES}}`)})`, legend: 'divergences' },
    red: { above: 1 },
  }),
  stat({
    title: 'Acknowledged before fsync',
    description: 'Writes acknowledged before a majority had them on disk. Must be 0.',
    unit: 'none',
    query: { expr: `sum(${highest(`kv_acknowledged_before_sync_total{${NODES}}`)})`, legend: 'writes' },
    red: { above: 1 },
  }),
  staleReads(),
  stat({
    title: 'Leader changes',
    description: 'Leader changes in the time range. Expect one per killed leader; more indicates flapping.',
    unit: 'none',
    decimals: 0,
    query: { expr: `max(increase(raft_leader_changes_total{${NODES}}[$__range]))`, legend: 'changes' },
  }),
  stat({
    title: 'Entries',
    description: 'Entries in the state machine at the end of the time range.',
    unit: 'short',
    query: { expr: `max(${atEnd('kv_entries')})`, legend: 'entries' },
  }),
  ...violations(6),
  stat({
    title: 'Distinct states',
    description: 'Distinct state hashes after all nodes applied the same index. Must be 1.',
    unit: 'none',
    width: 6,
    query: { expr: result('gameday_state_hashes_distinct'), legend: 'hashes' },
    red: { above: 2 },
  }),
  stat({
    title: 'Operations checked',
    description: 'Operations that were checked for linearizability.',
    unit: 'short',
    width: 6,
    query: { expr: result('gameday_linearizability_operations_checked'), legend: 'operations' },
    red: { below: 1 },
  }),
];

const red = [
  timeseries({
    title: 'Proposals by outcome',
    description: 'Writes at the leader. Refused: not applied. Timed out: possibly applied, and safe to retry.',
    unit: 'ops',
    stacked: true,
    queries: [{ expr: rateBy('outcome', 'raft_proposals_total'), legend: '{{outcome}}' }],
  }),
  timeseries({
    title: 'Errors by route',
    description: 'Responses with a 5xx status. 503 NO_QUORUM while there is no leader; 507 when the disk is full.',
    unit: 'ops',
    queries: [
      {
        expr: orZeroOf(
          `sum by (route) (rate(http_requests_total{${NODES},status=~"5.."}[$__rate_interval]))`,
          rateBy('route', 'http_requests_total'),
        ),
        legend: '{{route}}',
      },
    ],
  }),
  timeseries({
    title: 'Commit duration',
    description: 'From proposal to apply. It includes one fsync on the leader and one on a follower.',
    unit: 's',
    queries: [
      { expr: bucketQuantile(0.99, 'raft_commit_duration_seconds', NODES), legend: 'p99' },
      { expr: bucketQuantile(0.5, 'raft_commit_duration_seconds', NODES), legend: 'p50' },
    ],
  }),
  timeseries({
    title: 'ReadIndex duration',
    description: 'The cost of a linearizable read: one round of heartbeats, then waiting until the index is applied.',
    unit: 's',
    queries: [
      { expr: bucketQuantile(0.99, 'raft_read_index_duration_seconds', NODES), legend: 'p99' },
      { expr: bucketQuantile(0.5, 'raft_read_index_duration_seconds', NODES), legend: 'p50' },
    ],
  }),
];

const use = [
  timeseries({
    title: 'Bytes written to the log',
    description: 'Bytes per second that each node writes to its write-ahead log.',
    unit: 'Bps',
    queries: [{ expr: nodeRate('kv_wal_bytes_written_total'), legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Disk space left',
    overStep: 'min',
    description: 'Free space on the disk of the data directory. At 0, the node refuses writes but keeps its data.',
    unit: 'bytes',
    queries: [{ expr: `kv_disk_free_bytes{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Peer traffic',
    description: 'Bytes that each node sends to its peers; the leader sends the most.',
    unit: 'Bps',
    queries: [{ expr: nodeRate('raft_message_bytes_sent_total'), legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Peer messages by type',
    description: 'Raft messages sent by all nodes. Many votes and few appends mean that no node can win an election.',
    unit: 'ops',
    queries: [{ expr: rateBy('type', 'raft_messages_sent_total'), legend: '{{type}}' }],
  }),
  timeseries({
    title: 'Nodes by role',
    description: 'A healthy cluster has one leader and no candidates.',
    unit: 'none',
    queries: [{ expr: eachSecond(`sum by (role) (raft_role{${NODES}})`), legend: '{{role}}' }],
  }),
  timeseries({
    title: 'Messages received',
    description: 'Messages received from peers. 0 means that the node is cut off.',
    unit: 'ops',
    queries: [{ expr: rateBy('node', 'raft_messages_received_total'), legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Snapshot traffic',
    description: 'Snapshot bytes per second. The leader sends a snapshot to a follower that is far behind.',
    unit: 'Bps',
    queries: [{ expr: rateBy('direction', 'raft_snapshot_bytes_total'), legend: 'snapshots {{direction}}' }],
  }),
  timeseries({
    title: 'Newest state hash',
    description: 'The log index of the newest hash. If it stalls under load, divergence goes undetected.',
    unit: 'short',
    queries: [{ expr: `kv_state_checkpoint_index{${NODES}}`, legend: 'node {{node}}' }],
  }),
];

const telemetry = [
  timeseries({
    title: 'Checkpoints compared',
    description: 'How often nodes compare their state hashes. At 0, divergence goes undetected.',
    unit: 'ops',
    queries: [{ expr: nodeRate('kv_state_checkpoints_compared_total'), legend: 'node {{node}}' }],
  }),
];

export const kv: Dashboard = dashboard({
  uid: 'gameday-kv',
  title: 'Gameday / kv',
  description: 'Internals of the Raft key-value store: consensus, storage and correctness.',
  system: 'kv',
  rows: systemRows({ slo, red, own: [...consensus, ...storage], use, telemetry }),
});
