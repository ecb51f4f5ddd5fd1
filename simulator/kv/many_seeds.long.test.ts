// @needs time one-piece

import { testManySeeds } from '../testing/seeds.ts';

testManySeeds('kv', { 'checked.writes': 80, 'checked.reads': 80 }, [
  'rare.earlierTermNotCounted',
  'rare.suffixTruncated',
  'rare.suffixReplacedBySnapshot',
  'rare.snapshotConfirmsLog',
  'rare.jointLeaderCrash',
  'rare.leaderRemoved',
  'rare.staleLeaderAsked',
  'rare.oneWayLeaderAsked',
  'rare.skewedLeaderAsked',
  'rare.tornTail',
  'rare.fullDiskOfFollower',
  'rare.fullDiskOfLeader',
  'rare.appendDuringSnapshot',
  'rare.transferDuringPartition',
  'rare.damagedLogRefused',
  'rare.retryRemembered',
  'raft.snapshotsInstalled',
  'raft.transfers',
  'raft.quorumLost',
  'operator.replaced',
  'clients.unknown',
  'network.lost',
  'network.duplicated',
]);
