/** Finds the shape of a few evenly spaced numbers: a period, a single episode, a trend, the bounds of a mean. Pure. */
import { lowerMedian } from '../../../basics/median.ts';
import { mean } from '../../model/statistics.ts';

/** The places from `from` up to, but without, `to`. */
export interface Slice {
  readonly from: number;
  readonly to: number;
}

/** How far the numbers are from their median, as a share of their size: 0 if they are equal, 1 for rare events. */
export function unevenness(numbers: readonly number[]): number {
  const usual = lowerMedian(numbers);
  return mean(numbers.map((each) => Math.abs(each - usual))) / mean(numbers.map(Math.abs)) || 0;
}

/** The places at which the numbers go from the lowest third of their range to the highest, or back. */
export function levelChanges(numbers: readonly number[]): number[] {
  const low = numbers.reduce((a, b) => Math.min(a, b));
  const third = (numbers.reduce((a, b) => Math.max(a, b)) - low) / 3;
  const places: number[] = [];
  let level: 'low' | 'high' | undefined;
  for (const [place, each] of numbers.entries()) {
    const now = each <= low + third ? 'low' : each >= low + 2 * third ? 'high' : level;
    if (level !== undefined && now !== level) places.push(place);
    level = now;
  }
  return places;
}

/** Whether the numbers change their level at this place within two steps, and not in a ramp. */
export function isAbrupt(numbers: readonly number[], place: number): boolean {
  const change = mean(numbers.slice(place)) - mean(numbers.slice(0, place));
  return (numbers[place]! - numbers[Math.max(0, place - 2)]!) / change > 2 / 3;
}

/** The share of their variation in which numbers may differ from those a period before. */
const MISMATCH_MAX = 0.1;
/** Longer periods are not looked for. A load that holds them cuts off little at its ends. */
const PERIOD_MAX = 300;

/** The period with which all rows, of one length, repeat; undefined if there is none or it was seen only once. */
export function commonPeriod(rows: readonly (readonly number[])[]): number | undefined {
  const length = rows[0]?.length ?? 0;
  const fewestChanges = Math.min(...rows.map((row) => levelChanges(row).length));
  if (fewestChanges < 2) return undefined;
  const usual = rows.map(lowerMedian);
  let best: { period?: number; mismatch: number } = { mismatch: MISMATCH_MAX };
  // One long burst differs little from itself a moment later, so a period must also fit the number of changes.
  const shortest = Math.max(2, Math.ceil(length / (fewestChanges + 1)));
  for (let period = shortest; period <= Math.min(PERIOD_MAX, 0.8 * length); period++) {
    let worst = 0;
    for (let i = 0; i < rows.length && worst < best.mismatch; i++)
      worst = Math.max(worst, mismatch(rows[i]!, usual[i]!, period));
    if (worst < best.mismatch - 1e-9) best = { period, mismatch: worst };
  }
  return best.period;
}

function mismatch(numbers: readonly number[], usual: number, period: number): number {
  let difference = 0;
  let variation = 0;
  for (let place = period; place < numbers.length; place++) {
    const [now, before] = [numbers[place]!, numbers[place - period]!];
    difference += Math.abs(now - before);
    variation += Math.abs(now - usual) + Math.abs(before - usual);
  }
  return variation === 0 ? 1 : difference / variation;
}

export interface Bound extends Slice {
  /** How far its mean is from that of all numbers, as a share of their size. */
  readonly distance: number;
}

/**
 * Returns the slices with the lowest and the highest mean that a repeating behaviour can have. If its period is no longer
 * than the numbers, a multiple of it is longer than half of them. Over that length the first numbers and the last ones
 * have the same mean, which is the true one.
 */
export function meanBounds(numbers: readonly number[]): [low: Bound, high: Bound] {
  const { length } = numbers;
  const sums = [0];
  for (const each of numbers) sums.push(sums.at(-1)! + each);
  const [whole, size] = [mean(numbers), mean(numbers.map(Math.abs))];
  const bound = (from: number, to: number) => ({
    from,
    to,
    distance: ((sums[to]! - sums[from]!) / (to - from) - whole) / size || 0,
  });
  let [low, high] = [bound(0, length), bound(0, length)];
  for (let size = Math.floor(length / 2) + 1; size < length; size++) {
    const [lower, higher] = [bound(0, size), bound(length - size, length)].sort((a, b) => a.distance - b.distance);
    if (higher!.distance < low.distance) low = higher!;
    if (lower!.distance > high.distance) high = lower!;
  }
  return [{ ...low, distance: -low.distance }, high];
}

/** Fewer changes than this are steps, and no drift. */
const DRIFT_CHANGES_MIN = 3;

/** Whether the numbers changed several times, and always in one direction. */
export function isDrifting(numbers: readonly number[]): boolean {
  const signs = numbers.slice(1).flatMap((each, i) => Math.sign(each - numbers[i]!) || []);
  return signs.length >= DRIFT_CHANGES_MIN && signs.every((sign) => sign === signs[0]);
}

/** A rise counts if it is this many times the standard error that the noise gives it. */
const TREND_ERRORS_MIN = 4;
/** A rise that slows down to less than this share is a warm-up. */
const TREND_KEPT_MIN = 0.7;
/** The share of a rise that one step may be. */
const JUMP_SHARE_MAX = 0.2;

/** The change from one number to the next, if they rise or fall clearly and do not level off; otherwise 0. */
export function trendSlope(numbers: readonly number[]): number {
  const third = Math.floor(numbers.length / 3);
  if (third < 2) return 0;
  const recent = numbers.slice(-3 * third);
  const [first, second, last] = [0, 1, 2].map((i) => mean(recent.slice(i * third, (i + 1) * third))) as [
    number,
    number,
    number,
  ];
  const slope = (last - first) / (2 * third);
  const middle = mean(recent);
  const noise = Math.sqrt(mean(recent.map((each, i) => (each - middle - slope * (i - (recent.length - 1) / 2)) ** 2)));
  const [early, late] = [(second - first) * Math.sign(slope), (last - second) * Math.sign(slope)];
  const isClear = Math.min(early, late) > TREND_ERRORS_MIN * noise * Math.sqrt(2 / third);
  const steps = recent.slice(1).map((each, i) => (each - recent[i]!) * Math.sign(slope));
  // Memory grows in jumps of any size as a process warms up. Noise also jumps back, and a staircase repeats.
  const jump = steps.reduce((a, b) => Math.max(a, b)) + steps.reduce((a, b) => Math.min(a, b));
  const isJumpy = jump > Math.max(3, JUMP_SHARE_MAX * recent.length) * Math.abs(slope) && !commonPeriod([steps]);
  return isClear && !isJumpy && late >= TREND_KEPT_MIN * early ? slope : 0;
}

/** Returns three slices of one length that end with the whole. */
export function thirdsOf({ from, to }: Slice): Slice[] {
  const length = Math.floor((to - from) / 3);
  return [3, 2, 1].map((left) => ({ from: to - left * length, to: to - (left - 1) * length }));
}

/** Fewer numbers in a third say nothing about its noise. */
const THIRD_LENGTH_MIN = 4;

/** The changes of the mean from the first third to the second, and on to the last. One that noise explains is 0. */
export function changesByThird(numbers: readonly number[]): [early: number, late: number] {
  const thirds = thirdsOf({ from: 0, to: numbers.length }).map(({ from, to }) => numbers.slice(from, to));
  const { length } = thirds[0]!;
  if (length < THIRD_LENGTH_MIN) return [0, 0];
  // The steps between neighbours show the noise, and little of a trend.
  const error = Math.sqrt(mean(numbers.slice(1).map((each, i) => (each - numbers[i]!) ** 2)) / length);
  const [first, second, last] = thirds.map(mean) as [number, number, number];
  const clear = (change: number) => (Math.abs(change) > TREND_ERRORS_MIN * error + 1e-9 * Math.abs(last) ? change : 0);
  return [clear(second - first), clear(last - second)];
}

/** Like `trendSlope`, for numbers that were about level and then began to rise or fall. */
export function lateTrendSlope(numbers: readonly number[]): number {
  const spread = (some: readonly number[]) =>
    some.reduce((a, b) => Math.max(a, b)) - some.reduce((a, b) => Math.min(a, b));
  for (const share of [1 / 2, 1 / 3, 1 / 5]) {
    const begin = Math.round(numbers.length * (1 - share));
    const slope = trendSlope(numbers.slice(begin));
    if (slope !== 0 && spread(numbers.slice(begin)) > spread(numbers.slice(0, begin))) return slope;
  }
  return 0;
}

/** Fewer numbers do not show that steps go on. */
const STEPS_LENGTH_MIN = 15;

/** Like `trendSlope`, for numbers that move one way in steps of any size, from their first half to their end. */
export function stepSlope(numbers: readonly number[]): number {
  const { length } = numbers;
  const [first, middle, last] = [numbers[0]!, numbers[Math.floor(length / 2) - 1]!, numbers.at(-1)!];
  const rise = last - first;
  const steps = numbers.map((each, place) => (place === 0 ? 0 : (each - numbers[place - 1]!) / rise));
  // Beside the steps, the numbers may waver.
  const places = [...steps.keys()].filter((place) => steps[place]! > 0.05);
  const longestPause = Math.max(0, ...places.slice(1).map((place, i) => place - places[i]!));
  const goesOn = length - 1 - places.at(-1)! < longestPause && (last - middle) / rise >= 1 / 5;
  const isOneWay = steps.every((step) => step > -0.1) && (middle - first) / rise > 0.05;
  return length >= STEPS_LENGTH_MIN && goesOn && isOneWay ? rise / length : 0;
}
