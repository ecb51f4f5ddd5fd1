import type { Prng } from '../../../../basics/prng.ts';
import type { ConsensusNode, Digest, NodeIndex } from '../types.ts';
import { type CheckpointAttack, Equivocator, Withholder } from './checkpoints.ts';
import { LyingVoter, type VoteAttack } from './votes.ts';

export type { CheckpointAttack } from './checkpoints.ts';
export type { VoteAttack } from './votes.ts';

/** Left out means: honest in that. */
export interface Attacks {
  readonly votes?: VoteAttack;
  readonly checkpoints?: CheckpointAttack;
}

/**
 * A node with a core of its own that misbehaves; `accomplices.ts` has those that share one.
 * It wraps an honest one, which follows everything, so that it can be switched at run time.
 * @param nodes how many validators there are
 */
export function misbehave(
  honest: ConsensusNode,
  index: NodeIndex,
  { votes, checkpoints }: Attacks,
  random: Prng,
  digest: Digest,
  nodes: number,
): ConsensusNode {
  const voter = votes === undefined ? honest : new LyingVoter(honest, votes, random);
  if (checkpoints === undefined) return voter;
  return checkpoints === 'withhold' ? new Withholder(voter) : new Equivocator(voter, index, nodes, digest);
}
