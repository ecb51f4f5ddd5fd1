/**
 * Lists the ways in which a measured stretch may go on. Each reading repeats one window of it, the same for all series of
 * a rule, so that a histogram stays whole and a ratio keeps its value. A rule is decided if all readings agree. Pure.
 */

import { lowerMedian } from '../../../basics/median.ts';
import { mean } from '../../model/statistics.ts';
import { growthIn } from './growth.ts';
import { commonPeriod, isAbrupt, levelChanges, meanBounds, type Slice, unevenness } from './shapes.ts';
import { familyOf, increments, type Track, type Window } from './tracks.ts';

export interface Reading {
  /**
   * `whole` repeats all that was measured, and `period` its whole periods. `phase` scrapes these at other moments. `bound`
   * takes the lowest or highest pace that fits. `once` leaves out what happened only once, and `last` keeps the state
   * that came last. `peak` keeps the one between two ramps, and `streak` a value that noise may keep by chance.
   * `trend` lets gauges go on rising or falling, and `warm-up` the memory of a new process, too.
   */
  readonly kind: 'whole' | 'period' | 'phase' | 'bound' | 'once' | 'last' | 'peak' | 'streak' | 'trend' | 'warm-up';
  readonly window: Window;
  /** A tick of the window that the team's Prometheus scrapes. */
  readonly scrapedAt: number;
  /** The gauges that do not repeat: each goes on from its last value, with this change in a tick. */
  readonly slopes: ReadonlyMap<Track, number>;
  /** Whether the window holds whole periods of a behaviour that was seen to repeat. */
  readonly isPeriodic?: boolean;
  /** The metric whose shape gave the reading. */
  readonly metric?: string;
  /** For `last`: whether the state held for half of the stretch or more, so that it does not look like a burst. */
  readonly isSettled?: boolean;
  /** For `last`: the ticks before the state, if it came at once. They are the past that a rule may compare it with. */
  readonly before?: Window;
  /** For `streak`: a reading that must give the same answer, or this one does not count. */
  readonly confirmedBy?: Reading;
}

/** What one series did in each tick of the window. */
interface Signal {
  readonly metric: string;
  readonly numbers: readonly number[];
  readonly isLevel: boolean;
  readonly unevenness: number;
}

/** The increments of a counter that vary by less than this are the jitter of a steady load. */
const JITTER_MAX = 0.1;
/** A mean that differs by less than this needs no reading of its own. */
const DISTANCE_MIN = 0.005;
/** The most series that each give readings of their own, which bounds the time for a rule. */
const SIGNALS_MAX = 3;
/** The fewest ticks that show a state. */
const STATE_TICKS_MIN = 2;

/** How a rule looks at its series. */
export interface Look {
  readonly tickMs: number;
  /** The ticks after which the team's scrapes and evaluations repeat. */
  readonly cycleTicks: number;
  /** Whether trends go on in every reading, as they must for a rule that asks about them. */
  readonly keepsTrends: boolean;
  /** For a rule without ranges: the samples in a row that make it fire. */
  readonly streak?: number;
}

/** Returns the readings, the likeliest first. */
export function listReadings(tracks: readonly Track[], window: Window, look: Look): [Reading, ...Reading[]] {
  const { tickMs, cycleTicks, keepsTrends, streak } = look;
  const { assumed: slopes, possible, warmingUp } = growthIn(tracks, window, tickMs, keepsTrends);
  const whole: Reading = { kind: 'whole', window, scrapedAt: window.to, slopes };
  const signals = signalsIn(tracks, window, slopes);
  const uneven = signals.filter(({ isLevel, unevenness }) => isLevel || unevenness > JITTER_MAX);
  const period = commonPeriod(uneven.map(({ numbers }) => numbers));
  const [first, ...more] =
    period === undefined ? [whole, ...bounds(signals, whole)] : periodic(uneven, period, whole, cycleTicks);
  const single = period === undefined ? signals : signals.filter((signal) => !uneven.includes(signal));
  // A few events may fit a long period by chance.
  const mayBeNoise = period === undefined || 2 * period > window.to - window.from;
  const byChance = mayBeNoise && streak !== undefined ? streaks(signals, whole, streak) : [];
  const others = [...episodes(single, whole), ...more, ...byChance];
  const key = ({ window: { from, to }, scrapedAt }: Reading) => `${from} ${to} ${scrapedAt}`;
  const distinct = [...Map.groupBy([first!, ...others], key).values()].map(([reading]) => reading!).slice(1);
  const growing = (kind: Reading['kind'], trends: Reading['slopes']): Reading[] =>
    [...trends.keys()]
      .slice(0, 1)
      .map(({ labels }) => ({ ...first!, kind, slopes: new Map([...slopes, ...trends]), metric: labels.__name__ }));
  return [first!, ...distinct, ...growing('trend', possible), ...growing('warm-up', warmingUp)];
}

/** Whether a gauge goes on rising or falling in the reading. */
export function hasTrends(reading: Reading | undefined): boolean {
  return [...(reading?.slopes.values() ?? [])].some((slope) => slope !== 0);
}

/** Returns the signals that vary, the most uneven first. */
function signalsIn(tracks: readonly Track[], { from, to }: Window, held: Reading['slopes']): Signal[] {
  const infinite = new Map(tracks.filter(({ labels }) => labels.le === '+Inf').map((all) => [familyOf(all), all]));
  const ticks = Array.from({ length: to - from }, (_, i) => from + i + 1);
  const numbersOf = (track: Track): number[] => {
    if (track.kind === 'gauge') return held.has(track) ? [] : ticks.map((tick) => finite(track.values[tick]!));
    if (track.kind === 'clock') return ticks.map((tick) => Number(track.lastSetAt[tick] === tick));
    const own = increments(track, from, to);
    const all = track.labels.le === undefined ? undefined : infinite.get(familyOf(track));
    // A slow request shows best as an observation above a bucket.
    return all === undefined || all === track ? own : increments(all, from, to).map((each, i) => each - own[i]!);
  };
  const signals = tracks.flatMap((track) => {
    const metric = track.labels.__name__ ?? '';
    const presence = ticks.map((tick) => (tick < track.bornAt ? 1 : track.isPresent[tick]!));
    const resets = track.kind === 'counter' ? ticks.map((tick) => Number(track.lastSetAt[tick] === tick)) : [];
    return [
      { metric, numbers: numbersOf(track).map(rounded), isLevel: track.kind === 'gauge' },
      { metric, numbers: presence, isLevel: true },
      { metric, numbers: resets, isLevel: false },
    ].filter(({ numbers }) => numbers.some((each) => each !== numbers[0]));
  });
  return [...Map.groupBy(signals, ({ numbers }) => numbers.join()).values()]
    .map(([signal]) => ({ ...signal!, unevenness: unevenness(signal!.numbers) }))
    .sort((a, b) => b.unevenness - a.unevenness);
}

function finite(value: number): number {
  return Number.isFinite(value) ? value : 0;
}

/** Drops the digits in which differences of equal increments vary. */
function rounded(value: number): number {
  if (Number.isInteger(value) && Math.abs(value) < 1e8) return value || 0;
  return Math.abs(value) < 1e-9 ? 0 : Number(value.toPrecision(8));
}

function within(whole: Reading, { from, to }: Slice, more: Partial<Reading>): Reading {
  const window = { from: whole.window.from + from, to: whole.window.from + to };
  return { ...whole, window, scrapedAt: window.to, ...more };
}

/** Repeats whole periods. Scrapes that keep in step with them see only some moments, so the extreme ones are tried. */
function periodic(signals: readonly Signal[], period: number, whole: Reading, cycleTicks: number): Reading[] {
  const length = whole.window.to - whole.window.from;
  const skipped = length % period;
  const { metric } = signals[0]!;
  const repeated = within(whole, { from: skipped, to: length }, { kind: 'period', isPeriodic: true, metric });
  const phases = greatestCommonDivisor(period, cycleTicks);
  const extremes = signals.slice(0, SIGNALS_MAX).flatMap(({ numbers, metric }) => {
    const seen = Array.from({ length: phases }, (_, phase) =>
      mean(numbers.slice(skipped).filter((_, place) => place % phases === phase)),
    );
    return [Math.min(...seen), Math.max(...seen)].map(
      (extreme): Reading => ({
        ...repeated,
        kind: 'phase',
        scrapedAt: repeated.window.from + 1 + seen.indexOf(extreme),
        metric,
      }),
    );
  });
  // Any two events fit a period that is longer than half of the window.
  const unproven = 2 * period > length ? [{ ...whole, metric }] : [];
  return [repeated, ...(phases > 1 ? extremes : []), ...unproven];
}

function greatestCommonDivisor(a: number, b: number): number {
  return b === 0 ? a : greatestCommonDivisor(b, a % b);
}

function bounds(signals: readonly Signal[], whole: Reading): Reading[] {
  return signals
    .map(({ numbers, metric }) => ({ metric, both: meanBounds(numbers) }))
    .sort((a, b) => b.both[0].distance + b.both[1].distance - a.both[0].distance - a.both[1].distance)
    .slice(0, SIGNALS_MAX)
    .flatMap(({ metric, both }) =>
      both
        .filter(({ distance }) => distance > DISTANCE_MIN)
        .map((slice) => within(whole, slice, { kind: 'bound', metric })),
    );
}

/** A streak counts if an evaluation begins one with this probability. Every 15 s, that is about one in two or three days. */
const STREAK_CHANCE = 7e-5;

/** Holds the highest and the lowest value that a noisy gauge may keep for so many samples in a row. */
function streaks(signals: readonly Signal[], whole: Reading, samples: number): Reading[] {
  const noisy = signals.filter(({ isLevel, numbers }) => isLevel && levelChanges(numbers).length > 2);
  return noisy.slice(0, SIGNALS_MAX).flatMap(({ numbers, metric }) => {
    const sorted = numbers.toSorted((a, b) => a - b);
    const rank = Math.ceil(STREAK_CHANCE ** (1 / samples) * numbers.length) - 1;
    const [one, other] = [sorted[rank]!, sorted.at(-1 - rank)!]
      .map((value) => numbers.lastIndexOf(value))
      .map((from) => within(whole, { from, to: from + 1 }, { kind: 'streak', metric })) as [Reading, Reading];
    // A long streak needs a condition that holds for most values, and so for both of these.
    return 2 * rank >= numbers.length ? [{ ...one, confirmedBy: other }] : [one, other];
  });
}

/** Whether every series is at its usual level as the window begins, so that no fault still shows in it. */
export function beginsCalmly(tracks: readonly Track[], window: Window): boolean {
  return signalsIn(tracks, window, new Map())
    .filter(({ isLevel, unevenness }) => isLevel || unevenness > JITTER_MAX)
    .every(({ numbers }) => numbers[0] === lowerMedian(numbers));
}

/** Returns the readings of the signals that left their level once: for a burst, for a warm-up, or for good. */
function episodes(signals: readonly Signal[], whole: Reading): Reading[] {
  const length = whole.window.to - whole.window.from;
  return signals
    .map((signal) => ({ ...signal, changes: levelChanges(signal.numbers) }))
    .filter(({ changes }) => changes.length <= 2)
    .slice(0, SIGNALS_MAX)
    .flatMap(({ metric, numbers, isLevel, changes: [begin = 0, end] }) => {
      const before = { from: 0, to: begin };
      const after = { from: end ?? begin, to: length };
      const afterTicks = length - after.from;
      const once = within(whole, begin > afterTicks ? before : after, { kind: 'once', metric });
      if (end !== undefined && 2 * (end - begin) > length)
        return [within(whole, { from: begin, to: end }, { kind: 'peak', metric })];
      if (end !== undefined) return Math.max(begin, afterTicks) < STATE_TICKS_MIN ? [] : [once];
      if (!isLevel && begin <= STATE_TICKS_MIN && afterTicks >= begin) return [once];
      const past = isAbrupt(numbers, begin) ? { before: within(whole, before, {}).window } : {};
      const last = within(whole, after, { kind: 'last', metric, isSettled: afterTicks >= begin, ...past });
      return [...(3 * afterTicks < length ? [once] : []), ...(afterTicks >= STATE_TICKS_MIN ? [last] : [])];
    });
}
