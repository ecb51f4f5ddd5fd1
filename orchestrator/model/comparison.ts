/**
 * The one answer to "did it move?": before and after a fault, before and during an incident, on a dashboard, and between the base
 * and the head of a gate. Pure.
 */
import { lowerMedian } from '../../basics/median.ts';
import { mean } from './statistics.ts';

/** An amount, and the number of units that share it, such as requests or seconds. A level has one unit. */
export interface Measurement {
  /** Undefined if it was not measured. */
  readonly amount: number | undefined;
  readonly units: number;
}

/** Among thousands of signals some always differ by chance, so a change has to be large. */
export interface Yardstick {
  readonly factor: number;
  /** The least difference over all units. */
  readonly least: number;
  /** For a level: whether it has to be away for half of the time, and not only for a moment. */
  readonly mustLast?: boolean;
  /** For a level: set if a steady rise is not what it does when all is well, as for a queue. */
  readonly isFlat?: boolean;
}

export interface Comparison {
  /** The amount for each unit; absent if there is none. */
  readonly before?: number | undefined;
  readonly after?: number | undefined;
  /** Whether the change is large, and has the same direction in every pair. */
  readonly hasChanged: boolean;
}

export type Pair = readonly [before: Measurement, after: Measurement];

export function compare(pairs: readonly Pair[], { factor, least }: Yardstick): Comparison {
  const before = perUnit(pairs.map(([first]) => first));
  const after = perUnit(pairs.map(([, second]) => second));
  if (before === undefined || after === undefined) return { before, after, hasChanged: false };
  const used = pairs.filter((pair) => pair.every(({ units }) => units > 0));
  const hasChanged =
    Math.max(before, after) >= factor * Math.min(before, after) &&
    Math.abs(after - before) * used.reduce((sum, [, { units }]) => sum + units, 0) >= least &&
    used.every(([first, second]) => (perUnit([second])! - perUnit([first])!) * (after - before) > 0);
  return { before, after, hasChanged };
}

function perUnit(measurements: readonly Measurement[]): number | undefined {
  const value = mean(measurements.flatMap(({ amount }) => amount ?? [])) / mean(measurements.map(({ units }) => units));
  return Number.isFinite(value) ? value : undefined;
}

/** A series over time. It is null or NaN where it has no value. */
export type Values = readonly (number | null)[];

/** The places of a series' values in the healthy times, and in the time that is held against them. */
export interface Places {
  readonly before: readonly number[];
  readonly during: readonly number[];
  readonly after: readonly number[];
  /** The time of each place, unless they are evenly spaced. */
  readonly times?: readonly number[];
}

export const BEFORE_POINTS_MIN = 3;
/** A level has to go beyond all healthy values by this multiple of their scatter. */
const SCATTERS = 2;
/** A change that lasts is held against the healthy values without this share of the highest and of the lowest. */
const OUTLIERS = 0.15;
/** A series that keeps rising or falling may change its pace. */
const FACTOR_OF_TRENDS = 2;
/** A share that has been exactly 1 or 100 has moved long before it has lost a quarter. */
const FACTOR_OF_WHOLES = 1.01;

export function knownAt(values: Values, places: readonly number[]): number[] {
  return places.flatMap((place) => values[place] ?? []).filter((value) => !Number.isNaN(value));
}

/**
 * Compares each value of a level with what its healthy values let one expect.
 * @returns its usual and its farthest value, and from 0 to 1 how far it moved for how much of the time; undefined if it did not
 */
export function compareLevel(values: Values, places: Places, yardstick: Yardstick) {
  const { before, during, after, times } = places;
  const usual = knownAt(values, before).filter(Number.isFinite);
  if (usual.length < BEFORE_POINTS_MIN) return undefined;
  const [first, last] = [before[0]!, before.at(-1)!];
  const stepsTo = (place: number) =>
    times ? ((times[place]! - times[last]!) * (last - first)) / (times[last]! - times[first]!) : place - last;
  const movement = (outliers: number) => {
    const expected = expectation(usual, knownAt(values, after), outliers, yardstick);
    const beyond = during.flatMap((place) =>
      knownAt(values, [place]).flatMap((value) => {
        const [low, high] = expected.rangeAfter(stepsTo(place));
        const edge = Math.min(Math.max(value, low), high);
        const sign = edge <= 0 && value <= 0 ? -1 : 1;
        const measure = (amount: number) => ({ amount: sign * Math.min(amount, Number.MAX_VALUE), units: 1 });
        const away = Math.abs(value - edge);
        const size = Math.min(1, away / Math.max(Math.abs(value), Math.abs(edge)) || 1);
        return compare([[measure(edge), measure(value)]], expected).hasChanged ? { value, size, away } : [];
      }),
    );
    const pointsMin = outliers > 0 ? Math.max(BEFORE_POINTS_MIN, during.length / 2) : expected.least === 0 ? 1 : 2;
    if (beyond.length < pointsMin) return undefined;
    const { value: to } = beyond.reduce((one, other) => (other.away > one.away ? other : one));
    return { from: expected.level, to, weight: beyond.reduce((sum, { size }) => sum + size, 0) / during.length };
  };
  return (yardstick.mustLast ? undefined : movement(0)) ?? movement(OUTLIERS);
}

/** What a series would have done if all had stayed well, and the yardstick for a value outside of that. */
function expectation(
  usual: readonly number[],
  later: readonly number[],
  outliers: number,
  { factor, least, isFlat }: Yardstick,
) {
  const steps = usual.slice(1).map((value, place) => value - usual[place]!);
  const [down, up] = [Math.min(...steps, 0), Math.max(...steps, 0)];
  const [low, high] = [Math.min(...usual), Math.max(...usual)];
  // A counter, an uptime or a long range that is still filling may go on as fast as it ever did.
  if (!isFlat && low < high && (down === 0 || up === 0)) {
    const level = usual.at(-1)!;
    const rangeAfter = (points: number) => [level + down * points, level + up * points] as const;
    return { level, rangeAfter, factor: Math.max(factor, FACTOR_OF_TRENDS), least: Math.max(least, up - down) };
  }
  // A series that is back at its level afterwards shows there, too, what it does by itself.
  const level = later.length > 0 ? lowerMedian(later) : Number.NaN;
  const healthy = [...usual, ...(level >= low && level <= high ? later : [])].sort((one, other) => one - other);
  const ignored = Math.floor(outliers * healthy.length);
  const range = [healthy[ignored]!, healthy.at(-1 - ignored)!] as const;
  const isWhole = range[0] === range[1] && (low === 1 || low === 100);
  return {
    level: lowerMedian(usual),
    rangeAfter: () => range,
    factor: isWhole ? FACTOR_OF_WHOLES : factor,
    least: Math.max(least, SCATTERS * (range[1] - range[0])),
  };
}

/** Matches what client libraries say about the runtime. The CPU time and the memory of a member stand for that. */
export const RUNTIME_METRIC = /^(process|go|nodejs|python|jvm|dotnet|promhttp)_/;
