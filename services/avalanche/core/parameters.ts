/** The threshold of tier one, and what it promises. `parameters.md` has the argument. */
import type { ConsensusConfig } from './types.ts';

/** The share of the stake that may be hostile, see everything and order all messages, without reversing an accepted transaction. */
export const HOSTILE_SHARE_MAX = 0.15;

export type PollParameters = Pick<ConsensusConfig, 'sampleSize' | 'alphaPreference' | 'alphaConfidence' | 'beta'>;

/**
 * One poll of all stake. It accepts when honest nodes with more than two thirds of the stake must be among the votes.
 * @param stake of all nodes together
 * @param hostileShare below a third
 */
export function pollParameters(stake: number, hostileShare = HOSTILE_SHARE_MAX): PollParameters {
  // Whole units: of 7 nodes with one unit each, 15 % are one node.
  const alpha = Math.floor((2 * stake) / 3) + Math.floor(hostileShare * stake + 1e-9) + 1;
  return { sampleSize: stake, alphaPreference: alpha, alphaConfidence: alpha, beta: 1 };
}

/** The most stake that a threshold tolerates: hostile without a reversal, and silent or rejecting without a delay. */
export function toleratedBy(alpha: number, stake: number): { readonly hostile: number; readonly silent: number } {
  return { hostile: alpha - Math.floor((2 * stake) / 3) - 1, silent: stake - alpha };
}
