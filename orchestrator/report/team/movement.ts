/** Tells whether a series moved during a fault, by the scatter that it had before. Pure. */

import { lowerMedian } from '../../../basics/median.ts';
import { compare } from '../../model/comparison.ts';

type Values = readonly (number | null)[];

/** The places of a series' values in healthy times before and after a fault, and in the time of the fault. */
export interface Places {
  readonly before: readonly number[];
  readonly during: readonly number[];
  readonly after: readonly number[];
}

export type Movement = {
  /** From 0 to 1: how far it moved, and for how much of the fault's time. */
  readonly weight: number;
} & (
  | { readonly kind: 'vanished' | 'appeared' }
  | { readonly kind: 'rose' | 'fell'; readonly from: number; readonly to: number }
);

export const BEFORE_POINTS_MIN = 3;
/** How far beyond all healthy values a series has to go: as a factor, and in multiples of their scatter. */
const FACTOR = 1.25;
const SCATTERS = 2;
const OUTLIERS = 0.15;
/** A series that keeps rising or falling may change its pace. */
const FACTOR_OF_TRENDS = 2;
/** A share that has been exactly 1 or 100 has moved long before it has lost a quarter. */
const FACTOR_OF_WHOLES = 1.01;
/** All series of a killed node vanish, which tells less than a large change of a value. */
const WEIGHT_OF_PRESENCE = 0.3;

function known(values: Values, places: readonly number[]): number[] {
  return places.flatMap((place) => values[place] ?? []);
}

/** Returns the movements of the series of one query, in their order. */
export function movementsOf(lines: readonly Values[], places: Places): (Movement | undefined)[] {
  // The series of `topk` or of a rare route come and go without a fault.
  const isRestless = lines.some((values) => hasGaps(values, places.before));
  return lines.map(
    (values) =>
      shiftOf(values, places, 0) ?? shiftOf(values, places, OUTLIERS) ?? presenceOf(values, places, isRestless),
  );
}

/** A rate may lack its first two points. */
function hasGaps(values: Values, places: readonly number[]): boolean {
  const isThere = places.map((place) => values[place] !== null);
  return isThere.includes(true) && isThere.lastIndexOf(false) > 1;
}

function presenceOf(values: Values, { before, during, after }: Places, isRestless: boolean): Movement | undefined {
  const seen = known(values, during).length;
  const weightOf = (points: number) => (WEIGHT_OF_PRESENCE * points) / during.length;
  if (known(values, before).length === 0)
    return seen === 0 || isRestless ? undefined : { kind: 'appeared', weight: weightOf(seen) };
  const isSteady = !hasGaps(values, before) && known(values, after).length > 0 && !hasGaps(values, after);
  // One scrape may be missed at any time.
  const missed = during.length - seen;
  return missed < 2 || (isRestless && !isSteady) ? undefined : { kind: 'vanished', weight: weightOf(missed) };
}

/** @param outliers the share of the highest and of the lowest healthy values to ignore; the change then has to last */
function shiftOf(values: Values, { before, during, after }: Places, outliers: number): Movement | undefined {
  const usual = known(values, before).filter(Number.isFinite);
  if (usual.length < BEFORE_POINTS_MIN) return undefined;
  const expected = expectation(usual, known(values, after), outliers);
  const beyond = during.flatMap((place) => {
    const value = values[place] ?? null;
    if (value === null) return [];
    const [low, high] = expected.rangeAfter(place - before.at(-1)!);
    const edge = Math.min(Math.max(value, low), high);
    const sign = edge <= 0 && value <= 0 ? -1 : 1;
    const pair = [
      { amount: sign * edge, units: 1 },
      { amount: sign * Math.min(value, Number.MAX_VALUE), units: 1 },
    ] as const;
    const size = Math.min(1, Math.abs(value - edge) / Math.max(Math.abs(value), Math.abs(edge)) || 1);
    return compare([pair], expected).hasChanged ? [{ value, size, away: Math.abs(value - edge) }] : [];
  });
  const pointsMin = outliers > 0 ? Math.max(BEFORE_POINTS_MIN, during.length / 2) : expected.least === 0 ? 1 : 2;
  if (beyond.length < pointsMin) return undefined;
  const { value: to } = beyond.reduce((one, other) => (other.away > one.away ? other : one));
  const weight = beyond.reduce((sum, { size }) => sum + size, 0) / during.length;
  return { kind: to > expected.level ? 'rose' : 'fell', from: expected.level, to, weight };
}

/** What a series would have done without the fault, and the yardstick for a value outside of that. */
function expectation(usual: readonly number[], later: readonly number[], outliers: number) {
  const steps = usual.slice(1).map((value, place) => value - usual[place]!);
  const [down, up] = [Math.min(...steps, 0), Math.max(...steps, 0)];
  const [low, high] = [Math.min(...usual), Math.max(...usual)];
  // A counter, an uptime or a long range that is still filling may go on as fast as it ever did.
  if (low < high && (down === 0 || up === 0)) {
    const last = usual.at(-1)!;
    const rangeAfter = (points: number) => [last + down * points, last + up * points] as const;
    return { level: last, rangeAfter, factor: FACTOR_OF_TRENDS, least: up - down };
  }
  // A series that is back at its level after the fault shows there, too, what it does by itself.
  const level = later.length > 0 ? lowerMedian(later) : Number.NaN;
  const healthy = [...usual, ...(level >= low && level <= high ? later : [])].sort((one, other) => one - other);
  const ignored = Math.floor(outliers * healthy.length);
  const range = [healthy[ignored]!, healthy.at(-1 - ignored)!] as const;
  const isWhole = range[0] === range[1] && (low === 1 || low === 100);
  const factor = isWhole ? FACTOR_OF_WHOLES : FACTOR;
  return { level: lowerMedian(usual), rangeAfter: () => range, factor, least: SCATTERS * (range[1] - range[0]) };
}
