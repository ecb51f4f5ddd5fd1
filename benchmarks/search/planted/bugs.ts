/** The bugs that are planted in `../store/`. */
import type { Bug, Symptom } from '../bug.ts';

/** Once a node has lost or changed an entry, any checker of keys may be the first to notice. */
export const WRONG_DATA: readonly Symptom[] = ['durability', 'linearizability', 'reads', 'states', 'convergence'].map(
  (checker) => ({ checker }),
);
const STUCK_REPLICA: readonly Symptom[] = [{ checker: 'convergence' }];
/** Raft panics when the leader commits an entry that the node has acknowledged and no longer has. */
const LOST_LOG: readonly Symptom[] = [{ crash: /out of range/ }, ...WRONG_DATA];
const GAP_BEFORE_LOG: readonly Symptom[] = [{ crash: /the log begins after index/ }];

type Planted = Pick<Bug, 'id' | 'half' | 'title' | 'link' | 'symptoms'>;

/** Neighbours are pairs of like difficulty. A seeded shuffle has ordered the pairs, and chosen the half of each bug. */
const BUGS: readonly Planted[] = [
  {
    id: 'p01',
    half: 'tuning',
    title: 'A write is acknowledged when its index is applied, although another entry has taken its place',
    link: 'https://github.com/redpanda-data/redpanda/pull/3003',
    symptoms: WRONG_DATA,
  },
  {
    id: 'p02',
    half: 'unseen',
    title: 'A snapshot is renamed without a sync of its content',
    link: 'https://github.com/etcd-io/etcd/issues/3498',
    symptoms: [{ crash: /cannot load the snapshot/ }],
  },
  {
    id: 'p03',
    half: 'tuning',
    title: 'The directory is not synced after the rename of a snapshot',
    link: 'https://github.com/etcd-io/etcd/pull/22314',
    symptoms: [...LOST_LOG, ...GAP_BEFORE_LOG],
  },
  {
    id: 'p04',
    half: 'unseen',
    title: 'The term and the vote are stored only with the next entries',
    link: 'https://github.com/vesoft-inc/nebula/pull/3415',
    symptoms: [...LOST_LOG, { crash: /conflict with committed entry/ }],
  },
  {
    id: 'p05',
    half: 'tuning',
    title: 'A node does not start if its last segment is still empty',
    link: 'https://github.com/rabbitmq/ra/issues/165',
    symptoms: [{ crash: /does not begin with/ }],
  },
  {
    id: 'p06',
    half: 'unseen',
    title: 'Segments are deleted before the snapshot that covers them is saved',
    link: 'https://github.com/nats-io/nats-server/issues/8425',
    symptoms: [...GAP_BEFORE_LOG, ...LOST_LOG],
  },
  {
    id: 'p07',
    half: 'tuning',
    title: 'The leader waits for ever for a follower that has lost its snapshot',
    link: 'https://github.com/etcd-io/etcd/issues/10225',
    symptoms: STUCK_REPLICA,
  },
  {
    id: 'p08',
    half: 'unseen',
    title: "A follower resets its log before it has saved the leader's snapshot",
    link: 'https://github.com/etcd-io/etcd/issues/10219',
    symptoms: GAP_BEFORE_LOG,
  },
  {
    id: 'p09',
    half: 'tuning',
    title: 'A write that fails half-way is repeated, which leaves a torn record in the middle of the log',
    link: 'https://github.com/prometheus/prometheus/issues/13027',
    symptoms: [{ crash: /is damaged at byte|cannot replay/ }, ...LOST_LOG],
  },
  {
    id: 'p10',
    half: 'unseen',
    title: 'The log is compacted although the snapshot could not be synced',
    link: 'https://github.com/apache/hugegraph/pull/3164',
    symptoms: [...GAP_BEFORE_LOG, ...LOST_LOG],
  },
  {
    id: 'p11',
    half: 'tuning',
    title: 'Conflicting entries are replaced in memory only, and come back after a restart',
    link: 'https://github.com/qdrant/qdrant/pull/1329',
    symptoms: [...LOST_LOG, { crash: /conflict with committed entry/ }],
  },
  {
    id: 'p12',
    half: 'unseen',
    title: "The leader's snapshot is merged into the state, so deleted keys stay",
    link: 'https://github.com/jgroups-extras/jgroups-raft/issues/301',
    symptoms: WRONG_DATA,
  },
  {
    id: 'p13',
    half: 'tuning',
    title: 'The leader reads under a lease that is counted in ticks, and so outlasts a pause',
    link: 'https://github.com/tikv/tikv/issues/964',
    symptoms: [{ checker: 'linearizability' }, { checker: 'reads' }],
  },
  {
    id: 'p14',
    half: 'unseen',
    title: 'Waiting writes are proposed again to a new leader, and may be applied twice',
    link: 'https://github.com/cockroachdb/cockroach/pull/10703',
    symptoms: WRONG_DATA,
  },
  {
    id: 'p15',
    half: 'tuning',
    title: 'Membership changes are skipped when the log is replayed',
    link: 'https://github.com/hyperledger-labs/orion-server/issues/392',
    symptoms: LOST_LOG,
  },
  {
    id: 'p16',
    half: 'unseen',
    title: 'Recovery empties the last segment and writes it again, so a second crash loses it',
    link: 'https://github.com/Log2n-io/Typhon/issues/715',
    symptoms: LOST_LOG,
  },
];

export const PLANTED: readonly Bug[] = BUGS.map((bug) => ({
  ...bug,
  manifest: 'benchmarks/search/store/system.ts',
  affected: { bug: bug.id },
  mended: { bug: 'none' },
  scenario: `benchmarks/search/planted/${bug.id}.yaml`,
}));
