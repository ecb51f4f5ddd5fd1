/** Tells lasting growth from a warm-up, a cache that fills, a single step, and the saw of a garbage collector. Pure. */

import { lowerMedian } from '../../../basics/median.ts';

const VALUES_MIN = 12;
/** Growth that keeps less than this share of its pace in one third, or the other share in both, is levelling off. */
const PACE_KEPT = { once: 0.55, twice: 0.8 };
/** The rise is cut into this many steps. None may take more than this share of the time, or be skipped with as many others. */
const STEPS = 10;
const STEP_SHARE_MAX = 0.45;

export interface Trend {
  /** The rise from one value to the next. */
  readonly slope: number;
  /** The rise over the later two thirds. */
  readonly rise: number;
}

/** Returns undefined unless the floor of the values rises through the later two thirds, and up to the end. */
export function trendOf(values: readonly number[]): Trend | undefined {
  const floor = floorOf(values);
  const [whole, sure] = [floor, floor.slice(0, lengthBeforeTooth(values, floor))].map(trendOfFloor);
  return whole && sure && (whole.slope < sure.slope ? whole : sure);
}

function trendOfFloor(floor: readonly number[]): Trend | undefined {
  if (floor.length < VALUES_MIN) return undefined;
  const third = Math.floor((floor.length - 1) / 3);
  const [first, second, last] = [3, 2, 1].map(
    (back) => floor.at(-1 - (back - 1) * third)! - floor.at(-1 - back * third)!,
  ) as [number, number, number];
  const isSlowing = last < PACE_KEPT.twice * second && second < PACE_KEPT.twice * first;
  if (second <= 0 || last < PACE_KEPT.once * second || isSlowing) return undefined;
  const later = floor.slice(-2 * third - 1);
  return isGradual(later) ? { slope: theilSen(later), rise: second + last } : undefined;
}

/** Returns for each time the lowest value from then on. */
function floorOf(values: readonly number[]): number[] {
  const floor = [...values];
  for (let place = floor.length - 2; place >= 0; place--) floor[place] = Math.min(floor[place]!, floor[place + 1]!);
  return floor;
}

/**
 * The values since the last deep fall may be one more tooth of a saw, so the growth has to show without them, too. That is not so
 * if they make up most of the time, and have risen above the tooth before.
 */
function lengthBeforeTooth(values: readonly number[], floor: readonly number[]): number {
  const tooth = Math.max(...values.map((value, place) => value - floor[place]!));
  const lastFall = values.findLastIndex((value, place) => tooth > 0 && values[place - 1]! - value > tooth / 2);
  const isTooth = lastFall > values.length / 2 || values.at(-1)! <= values[lastFall - 1]!;
  return isTooth ? lastFall + 1 : values.length;
}

/** Whether the floor rises in several steps, and its last pause is not much longer than the others. */
function isGradual(floor: readonly number[]): boolean {
  const rise = floor.at(-1)! - floor[0]!;
  const reached = Array.from({ length: STEPS }, (_, step) =>
    floor.findIndex((value) => value >= floor[0]! + (step * rise) / STEPS),
  );
  const pauses = reached.slice(1).map((place, step) => place - reached[step]!);
  const lastPause = floor.length - 1 - reached.at(-1)!;
  const largestJump = Math.max(...floor.slice(1).map((value, place) => value - floor[place]!));
  return (
    Math.max(...pauses) <= STEP_SHARE_MAX * floor.length &&
    largestJump <= STEP_SHARE_MAX * rise &&
    lastPause <= 2 * Math.max(...pauses)
  );
}

/** The median of the slopes between values that are far apart, which a few outliers or steps do not move. */
function theilSen(values: readonly number[]): number {
  const apart = Math.ceil(values.length / 3);
  return lowerMedian(
    values.flatMap((early, from) => values.slice(from + apart).map((late, place) => (late - early) / (apart + place))),
  );
}
