import { acknowledgedBeforeFsync } from './acknowledged_before_fsync.ts';
import { committedSuffixTruncated } from './committed_suffix_truncated.ts';
import { disjointMajorities } from './disjoint_majorities.ts';
import { disturbingPrevote } from './disturbing_prevote.ts';
import { earlierTermCounted } from './earlier_term_counted.ts';
import { leaseRead } from './lease_read.ts';
import { retryAppliedTwice } from './retry_applied_twice.ts';
import { snapshotOverNewerLog } from './snapshot_over_newer_log.ts';
import { staleRead } from './stale_read.ts';
import { termNotPersisted } from './term_not_persisted.ts';
import type { PlantedBug } from './types.ts';
import { voteNotPersisted } from './vote_not_persisted.ts';
import { wipedNodeVotes } from './wiped_node_votes.ts';

/** All planted bugs, in the order of the README's table. */
export const plantedBugs: readonly PlantedBug[] = [
  voteNotPersisted,
  termNotPersisted,
  earlierTermCounted,
  committedSuffixTruncated,
  staleRead,
  leaseRead,
  snapshotOverNewerLog,
  disjointMajorities,
  wipedNodeVotes,
  acknowledgedBeforeFsync,
  retryAppliedTwice,
  disturbingPrevote,
];
