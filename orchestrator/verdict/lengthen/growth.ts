/** Finds the gauges that rise or fall in a window, and says how sure it is that they go on. Pure. */

import { changesByThird, isDrifting, lateTrendSlope, stepSlope, trendSlope } from './shapes.ts';
import { increments, type Track, type Window } from './tracks.ts';

/** Each map has the change of a gauge in one tick. */
export interface Growth {
  /** The gauges that do not repeat their values: with 0 they keep the last one. */
  readonly assumed: ReadonlyMap<Track, number>;
  /** The gauges that may go on rising or falling, or may level off. */
  readonly possible: ReadonlyMap<Track, number>;
  /** The memory that grew a little and in jumps, as it does in every new process. */
  readonly warmingUp: ReadonlyMap<Track, number>;
}

/** Most processes have stopped growing after this time. */
export const WARM_UP_MS = 120_000;
/** Memory that grows by more than this share in the later half of a window is not only warming up. */
const WARM_UP_SHARE_MAX = 0.2;

const MEMORY = /^(process_.*(memory|heap|working_set)|nodejs_(heap|external)|(go|jvm|dotnet|container)_.*mem)/;
/** The pool of a heap that each collection empties. */
const GARBAGE = /eden|nursery|young|^new$/i;
/** The highest value so far rises in steps on any system. */
const EXTREME = /_(max|peak)(_|$)/;

/** @param keepsTrends whether the rule asks about trends, so that a steady one goes on */
export function growthIn(tracks: readonly Track[], window: Window, tickMs: number, keepsTrends: boolean): Growth {
  const [assumed, possible, warmingUp] = [new Map<Track, number>(), new Map<Track, number>(), new Map<Track, number>()];
  for (const track of tracks.filter(({ kind }) => kind === 'gauge')) {
    const { __name__: name = '', quantile } = track.labels;
    const levels = [...track.values.subarray(window.from + 1, window.to + 1)];
    const mayWarmUp = MEMORY.test(name) && levels.length * tickMs < WARM_UP_MS;
    const lasting = (slope: number) => (isGarbage(track) || hasFallenBack(track, slope, window) ? 0 : slope);
    const steady = lasting(trendSlope(levels));
    const smooth = steady || lasting(lateTrendSlope(levels));
    const stepwise = stepSlope(levels) || (keepsTrends ? driftSlope(levels) : 0);
    const slope = smooth || (EXTREME.test(name) || quantile !== undefined ? 0 : lasting(stepwise));
    const goesOn = steady !== 0 && ((keepsTrends && !mayWarmUp) || isIndependent(track, steady, tickMs));
    if (slope !== 0 || isDrifting(levels)) assumed.set(track, goesOn ? steady : 0);
    if (slope === 0 || goesOn) continue;
    const isSlight = levels.at(-1)! < (1 + WARM_UP_SHARE_MAX) * levels[Math.floor(levels.length / 2)]!;
    // The few samples that cAdvisor takes in that time have no shape, and the first is from before the load.
    const isCoarse = track.isOfCluster && name.startsWith('container_');
    (mayWarmUp && (isCoarse || (smooth === 0 && isSlight)) ? warmingUp : possible).set(track, slope);
  }
  return { assumed, possible, warmingUp };
}

function isGarbage({ labels: { __name__: name = '', id, pool, space } }: Track): boolean {
  return MEMORY.test(name) && GARBAGE.test(id ?? pool ?? space ?? '');
}

/** A gauge whose change falls to less than this share from one part of a window to the next is levelling off. */
const CHANGE_KEPT_MIN = 0.5;

/** Returns the slopes of the gauges that moved one way to the end, in too few or too uneven steps for a trend. */
export function driftsIn(tracks: readonly Track[], window: Window): Map<Track, number> {
  const drifts = tracks.filter(mayKeepMoving).flatMap((track) => {
    const levels = [...track.values.subarray(window.from + 1, window.to + 1)];
    const [first, middle, last] = [levels[0]!, levels[Math.floor(levels.length / 2)]!, levels.at(-1)!];
    const slope = (last - first) / (levels.length - 1);
    const goesOn = isDrifting(levels) && Math.abs(last - middle) >= CHANGE_KEPT_MIN * Math.abs(middle - first);
    return goesOn && !hasFallenBack(track, slope, window) ? [[track, slope] as const] : [];
  });
  return new Map(drifts);
}

function mayKeepMoving(track: Track): boolean {
  return track.kind === 'gauge' && !isGarbage(track) && !EXTREME.test(track.labels.__name__ ?? '');
}

/**
 * Whether a gauge, or the pace of the counters, changes clearly from each third of the window to the next. A rising latency
 * moves one bucket after the other, so the two changes may be those of different counters.
 */
export function keepsMoving(tracks: readonly Track[], { from, to }: Window): boolean {
  const paces = tracks
    .filter(({ kind }) => kind === 'counter')
    .map((each) => changesByThird(increments(each, from, to)));
  const levels = tracks
    .filter(mayKeepMoving)
    .map(({ values }) => changesByThird([...values.subarray(from + 1, to + 1)]));
  return (
    (paces.some(([early]) => early !== 0) && paces.some(([, late]) => late !== 0)) ||
    levels.some(([early, late]) => early !== 0 && late / early >= CHANGE_KEPT_MIN)
  );
}

/** A window may be too short to show steps. A gauge that moved one way, also in its later half, may still go on. */
function driftSlope(levels: readonly number[]): number {
  const [first, middle, last] = [levels[0]!, levels[Math.floor(levels.length / 2) - 1], levels.at(-1)!];
  const isOneWay = levels.every((level, place) => (level - (levels[place - 1] ?? level)) * (last - first) >= 0);
  return isOneWay && last !== first && last !== middle ? (last - first) / levels.length : 0;
}

/** A gauge that fell back earlier in the run, as a heap does at each collection, has no trend in a few seconds. */
function hasFallenBack({ values }: Track, slope: number, { from, to }: Window): boolean {
  return values.some((value, tick) => tick > 0 && tick <= to && (values[tick - 1]! - value) / slope > (to - from) / 2);
}

/**
 * Whether the gauge kept its pace in each tick before, in and after the load. A queue, a pool or a cache that the load
 * fills does not. An age does, but some job may renew it.
 */
function isIndependent({ values, bornAt }: Track, slope: number, tickMs: number): boolean {
  const isNear = (change: number, usual: number) => Math.abs(change / usual - 1) < 0.25;
  const isAge = [tickMs / 60_000, tickMs / 1000, tickMs].some((tick) => isNear(Math.abs(slope), tick));
  return !isAge && values.every((value, tick) => tick <= bornAt || isNear(value - values[tick - 1]!, slope));
}
