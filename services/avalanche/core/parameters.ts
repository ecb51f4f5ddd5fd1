/** The thresholds of polls, and what they promise. `parameters.md` has the argument. */
import type { ConsensusConfig } from './types.ts';

/** The share of the stake that may be hostile, see everything and order all messages, without reversing an accepted transaction. */
export const HOSTILE_SHARE_MAX = 0.15;
/** The same for a confirmed transaction. */
export const CONFIRMED_HOSTILE_SHARE_MAX = 0.3;

export type Thresholds = Pick<ConsensusConfig, 'alphaAccepted' | 'alphaConfirmed'>;

/**
 * The votes with which honest nodes that have more than two thirds of the stake must be among the voters.
 * @param stake of all nodes together
 * @param hostileShare below a third
 */
function thresholdFor(stake: number, hostileShare: number): number {
  // Whole units: of 7 nodes with one unit each, 15 % are one node.
  return Math.floor((2 * stake) / 3) + Math.floor(hostileShare * stake + 1e-9) + 1;
}

/** @param hostileShare that an accepted transaction is safe against */
export function pollParameters(stake: number, hostileShare = HOSTILE_SHARE_MAX): Thresholds {
  return {
    alphaAccepted: thresholdFor(stake, hostileShare),
    alphaConfirmed: thresholdFor(stake, Math.max(hostileShare, CONFIRMED_HOSTILE_SHARE_MAX)),
  };
}

/** The most stake that a threshold tolerates: hostile without a reversal, and silent or rejecting without a delay. */
export function toleratedBy(alpha: number, stake: number): { readonly hostile: number; readonly silent: number } {
  return { hostile: alpha - Math.floor((2 * stake) / 3) - 1, silent: stake - alpha };
}
