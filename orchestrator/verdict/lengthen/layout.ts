/** Lays a situation out in time for one rule: its past, what was measured, and how long that has to go on. Pure. */

import { selectorsOf } from '../../inputs/rules/expression.ts';
import { type AlertingRule, dependencies, type RuleSet, recordingLag, ruleSpan } from '../../inputs/rules/rule_set.ts';
import type { Situation } from '../../inputs/rules/stretch/plan.ts';
import type { Traits } from '../../inputs/rules/stretch/traits.ts';
import type { Span } from '../../model/verdict.ts';
import { hasTrends, type Look, listReadings, type Reading } from './readings.ts';
import type { Segment, Timeline } from './timeline.ts';
import type { Ticks, Track, Window } from './tracks.ts';

/** A gauge with a trend, and a counter that a rule reads without a range, go on for at least this long. */
export const GROWTH_MS = 3_600_000;
/** The most time that is added so that scrapes see each moment of a repeating window. */
const MOMENTS_MS_MAX = 1_800_000;
/** Rules over hours and days get about this many samples and evaluations. */
const STEPS = 1000;
/** Prometheus shows the last sample of a series without a stale marker for this long. */
const LOOKBACK_MS = 300_000;
/** A series must have a sample within the look-back. */
const INTERVAL_MS_MAX = 240_000;
const SAMPLES_IN_RANGE = 4;
const DAY_MS = 86_400_000;

/** A rule with the team's intervals, and the series that the run has for it. */
export interface Subject {
  readonly rule: AlertingRule;
  readonly rules: RuleSet;
  readonly traits: Traits;
  readonly tracks: readonly Track[];
  readonly ticks: Ticks;
  /** The longest time between two scrapes of its series at home. */
  readonly scrapeMs: number;
  /** Whether it reads a counter without a range, so that its value grows for as long as the load lasts. */
  readonly readsTotals: boolean;
}

/** A timeline and its landmarks, in stored time. */
export interface Layout extends Timeline {
  /** From the beginning of the situation to where it stops going on. */
  readonly lasting: Span;
  /** The end of `lasting`, in which the rule's ranges hold nothing but the repeated window. */
  readonly steady: Span;
  /** A firing that ends before this time may come from a range that is not full yet. */
  readonly countsFromMs: number;
  /** Whether the ranges are full when the situation begins, so that any firing that begins later counts. */
  readonly hasPast: boolean;
  readonly endMs: number;
  /** The time between two samples or evaluations that is dense enough for the rule's ranges. */
  readonly enoughMs: number;
  /** The same for the evaluations of the alert itself, which nothing reads. */
  readonly enoughForAlertMs: number;
}

export function windowOf({ from, to }: Span, ticks: Ticks): Window {
  return { from: ticks.at(from), to: ticks.at(to) };
}

export function lookOf({ rule, rules, traits, scrapeMs, ticks }: Subject): Look {
  const cycleMs = Math.max(scrapeMs, rule.group.intervalMs);
  return {
    tickMs: ticks.grid.stepMs,
    cycleTicks: Math.max(1, Math.round(cycleMs / ticks.grid.stepMs)),
    keepsTrends: traits.followsTrend,
    streak: ruleSpan(rule, rules) === 0 ? Math.ceil(rule.forMs / cycleMs) + 1 : undefined,
  };
}

/**
 * Returns the timeline. It is stored in the past, since Prometheus rejects samples of the future.
 * @param reading how the situation goes on; without one it is only played
 */
export function layOut(subject: Subject, situation: Situation, reading: Reading | undefined): Layout {
  const { rule, rules, traits, ticks, scrapeMs } = subject;
  const tickMs = ticks.grid.stepMs;
  const inTicks = (ms: number) => Math.ceil(ms / tickMs);
  const lagMs = recordingLag(rule, rules) + 2 * (rule.group.intervalMs + scrapeMs);
  const ageMs = traits.age === undefined ? 0 : Number.isFinite(traits.age.limitMs) ? traits.age.limitMs : GROWTH_MS;
  const lingersMs = subject.tracks.some(lingers) ? LOOKBACK_MS : 0;
  const memoryMs = ruleSpan(rule, rules) + ageMs + rule.keepFiringForMs + lagMs + lingersMs;
  // Sparse evaluations of a long rule notice its condition later.
  const reactionMs = (memoryMs + rule.forMs) * (1 + 20 / STEPS);
  const played = windowOf(situation.played, ticks);
  const isFault = situation.fault !== undefined;
  const before = isFault ? situation.before && windowOf(situation.before, ticks) : reading?.before;
  const hasPast = isFault || (before !== undefined && !traits.isRising);
  const past = calmly(subject, hasPast ? before : undefined, played.from, hasPast ? inTicks(reactionMs) : 1);
  const lengthTicks = reading === undefined ? 0 : reading.window.to - reading.window.from;
  const momentsMs =
    Math.min(MOMENTS_MS_MAX, lengthTicks * lookOf(subject).cycleTicks * tickMs) + 2 * lengthTicks * tickMs;
  const hasTrend = hasTrends(reading);
  const growthMs = hasTrend || subject.readsTotals ? GROWTH_MS : 0;
  // A disk that is full within a minute has no trend any more when the range has filled.
  const fillingMs = hasTrend && traits.followsTrend ? memoryMs / 2 : memoryMs;
  const lasting: Segment[] = [
    once(played),
    ...(reading ? [{ window: reading.window, reading, ticks: inTicks(reactionMs + momentsMs + growthMs) }] : []),
  ];
  const recovery = situation.after && [
    once({ from: played.to, to: ticks.at(situation.after.to) }),
    calmly(subject, windowOf(situation.after, ticks), played.to, inTicks(reactionMs)),
  ];
  const segments = [past, ...lasting, ...(recovery ?? [])];
  const lengthMs = (some: readonly Segment[]) => tickMs * some.reduce((sum, each) => sum + each.ticks, 0);
  // Scrapes and evaluations fall on midnight, so the tick that they must see is put there.
  const scrapedAtMs = Math.floor((ticks.grid.fromMs - lengthMs(segments)) / DAY_MS) * DAY_MS;
  const scrapedTick = reading ? played.to + reading.scrapedAt - reading.window.from : played.to;
  const from = scrapedAtMs - (scrapedTick - played.from) * tickMs;
  const startMs = from - lengthMs([past]);
  return {
    segments,
    tickMs,
    startMs,
    clockAt: past.window.from,
    scrapedAtMs,
    lasting: { from, to: from + lengthMs(lasting) },
    steady: { from: from + lengthMs(lasting) - momentsMs - growthMs, to: from + lengthMs(lasting) },
    countsFromMs: isFault || traits.isRising ? from : from + fillingMs,
    hasPast,
    endMs: startMs + lengthMs(segments),
    enoughMs: Math.min(reactionMs / STEPS, densestNeedMs(subject)),
    enoughForAlertMs: reactionMs / STEPS,
  };
}

function lingers({ pushedAtHomeMs, isPresent, bornAt }: Track): boolean {
  return pushedAtHomeMs !== undefined && isPresent.includes(0, bornAt);
}

function once(window: Window): Segment {
  return { window, ticks: window.to - window.from };
}

/** Repeats a healthy time without what happened only once in it. If there is none, nothing changes. */
function calmly(subject: Subject, window: Window | undefined, otherwise: number, ticks: number): Segment {
  if (window === undefined || window.to === window.from) return { window: { from: otherwise, to: otherwise }, ticks };
  const readings = listReadings(subject.tracks, window, lookOf(subject));
  const reading = readings.find(({ kind }) => kind === 'once' || kind === 'last') ?? readings[0];
  return { window: reading.window, reading, ticks };
}

/** The longest time between two samples with which every selector of the rule keeps its value. */
function densestNeedMs({ rule, rules, traits }: Subject): number {
  if (traits.countsSamples) return 0;
  const selectors = [rule, ...dependencies(rule, rules)].flatMap(({ expression }) => selectorsOf(expression));
  return Math.min(...selectors.map(({ rangeMs }) => (rangeMs === null ? INTERVAL_MS_MAX : rangeMs / SAMPLES_IN_RANGE)));
}

/** The largest multiple of the interval that is no longer than `enoughMs`, but at least the interval. */
export function thinned(intervalMs: number, enoughMs: number): number {
  return intervalMs * Math.max(1, Math.floor(enoughMs / intervalMs));
}
