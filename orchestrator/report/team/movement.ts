/** Tells whether a series moved during a fault, by the scatter that it had before. Pure. */

import { compareLevel, knownAt, type Places, type Values } from '../../model/comparison.ts';

export type Movement = {
  /** From 0 to 1: how far it moved, and for how much of the fault's time. */
  readonly weight: number;
} & (
  | { readonly kind: 'vanished' | 'appeared' }
  | { readonly kind: 'rose' | 'fell'; readonly from: number; readonly to: number }
);

/** A person sees a smaller change on a panel than the verdict reports. */
const VISIBLE = { factor: 1.25, least: 0 };
/** All series of a killed node vanish, which tells less than a large change of a value. */
const WEIGHT_OF_PRESENCE = 0.3;

/** Returns the movements of the series of one query, in their order. */
export function movementsOf(lines: readonly Values[], places: Places): (Movement | undefined)[] {
  // The series of `topk` or of a rare route come and go without a fault.
  const isRestless = lines.some((values) => hasGaps(values, places.before));
  return lines.map((values) => {
    const moved = compareLevel(values, places, VISIBLE);
    return moved ? { ...moved, kind: moved.to > moved.from ? 'rose' : 'fell' } : presenceOf(values, places, isRestless);
  });
}

/** A rate may lack its first two points. */
function hasGaps(values: Values, places: readonly number[]): boolean {
  const isThere = places.map((place) => values[place] !== null);
  return isThere.includes(true) && isThere.lastIndexOf(false) > 1;
}

function presenceOf(values: Values, { before, during, after }: Places, isRestless: boolean): Movement | undefined {
  const seen = knownAt(values, during).length;
  const weightOf = (points: number) => (WEIGHT_OF_PRESENCE * points) / during.length;
  if (knownAt(values, before).length === 0)
    return seen === 0 || isRestless ? undefined : { kind: 'appeared', weight: weightOf(seen) };
  const isSteady = !hasGaps(values, before) && knownAt(values, after).length > 0 && !hasGaps(values, after);
  // One scrape may be missed at any time.
  const missed = during.length - seen;
  return missed < 2 || (isRestless && !isSteady) ? undefined : { kind: 'vanished', weight: weightOf(missed) };
}
