import type { Prng } from '../basics/prng.ts';

/** For each limit, the small values that a seed may draw in place of the product's. */
export type SmallLimits<Limits> = { readonly [Name in keyof Limits]: readonly Limits[Name][] };

/**
 * Draws the limits of a run. A short run never reaches those of the product, so most seeds make some of them tiny, as
 * TigerBeetle's simulator does. One seed in four keeps them all.
 */
export function drawLimits<Limits extends object>(
  random: Prng,
  real: Limits,
  small: Partial<SmallLimits<Limits>>,
): Limits {
  const smallShare = random.pick([0, 0.3, 0.6, 1]);
  const drawn = { ...real };
  for (const name of Object.keys(small) as (keyof Limits)[])
    if (random.float() < smallShare) drawn[name] = random.pick(small[name]!);
  return drawn;
}
