/** The time of a run, and the removals that were made long before it. */

import { hash64, hashToHex } from '../../basics/hash.ts';
import { type Entry, seal } from '../../services/graph/core/operation.ts';
import { SHARED_IDS } from './requests.ts';

/** The runs begin long after 1970, so that no clock shows a time before it. */
export const EPOCH_US = 1_800_000_000_000_000;
/** Longer than any outage or skew of a run. */
export const RETENTION_US = 86_400_000_000;
/** The author of the old removals. */
export const PAST = 'past';
const TEN_MINUTES_US = 600_000_000;

export function hashText(text: string): string {
  return hashToHex(hash64(text, 1)) + hashToHex(hash64(text, 2));
}

/** Removals of the shared nodes, a little older than twice the retention. A node whose clock is behind keeps some. */
export function pastRemovals(): Entry[] {
  return SHARED_IDS.map((id, place) => {
    const time = EPOCH_US - 2 * RETENTION_US - (place + 1) * TEN_MINUTES_US;
    return seal({ element: 'node', id, life: '', time, written: time / 1000, by: PAST, action: 'remove' }, hashText);
  });
}
