import type { Prng } from '../../../kit/prng.ts';

/** Decisions on which safety rests, apart from the rest so that a test can replace one and see that it is noticed. */
export interface Rules {
  /** Whether so much stake decides. */
  isQuorum(stake: number, total: number): boolean;
  /** Whether a node may finalize what it saw notarized in a view that it has, or has not, skipped. */
  mayFinalize(hasSkipped: boolean): boolean;
  /**
   * What the vote of each node counts in a poll, as a new list. It is the stake of every node: whoever sees a sample can show a transaction
   * to that sample alone, and many names must not count for more than their stake.
   */
  weightsInPoll(stakes: readonly number[], random: Prng): number[];
  /** Whether a stored transaction is issued again when its vertices have become void. */
  readonly adoptsOrphans: boolean;
}

export const consensusRules: Rules = {
  isQuorum: (stake, total) => 3 * stake > 2 * total,
  mayFinalize: (hasSkipped) => !hasSkipped,
  weightsInPoll: (stakes) => stakes.slice(),
  adoptsOrphans: true,
};
