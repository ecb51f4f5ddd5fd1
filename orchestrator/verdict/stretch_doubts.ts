/**
 * Decides what the firings and the silence of a rule in stretched time prove. Stretching assumes that each second of
 * the run goes on for minutes. Where the result rests on that assumption alone, it is a doubt, which makes the
 * criterion inconclusive. Pure.
 */
import { groupBy } from '../../basics/group_by.ts';
import type { Traits } from '../inputs/index.ts';
import type { Interval, Span } from '../model/index.ts';
import { lengthOf } from '../model/index.ts';
import type { AlertLife } from './alert_state.ts';
import type { Doubt, RuleData, RunFacts } from './inputs.ts';
import { at } from './sentence.ts';

export interface Readings {
  readonly traits: Traits;
  /** The results in stretched time, assuming that counts keep growing at the run's pace. */
  readonly paced: Pick<RuleData, 'life' | 'grid'>;
  /**
   * The results in stretched time, assuming that only the steady part of each count continues. Absent for a rule
   * without counts.
   */
  readonly steady?: AlertLife;
  /** The rule as it is written, in real time, but evaluated at each step. */
  readonly written: Pick<RuleData, 'life' | 'grid'>;
  /** The selectors within `absent` that matched nothing in the whole run. */
  readonly neverSeen: readonly string[];
  /** How far back the shortened rule looks. */
  readonly spanMs: number;
  readonly run: Pick<RunFacts, 'loading' | 'faults'>;
}

const WAIVE = 'or say `not_judged`';

/** Separates the firings that count from the doubts. */
export function weigh(readings: Readings): { readonly firing: Interval[]; readonly doubts: Doubt[] } {
  const firing: Interval[] = [];
  const doubts: Doubt[] = [];
  for (const fired of readings.paced.life.firing) {
    const reason = neverSeen(fired, readings) ?? rareEvent(fired, readings) ?? unconfirmedCount(fired, readings);
    if (reason === undefined) firing.push(fired);
    else doubts.push({ from: fired.from, to: fired.to, reason });
  }
  const late = afterLoad(readings);
  return {
    firing: [...firing, ...late.firing],
    doubts: [...doubts, ...hiddenByPace(readings), ...recurring(readings), ...late.doubts],
  };
}

function overlaps(one: Span, others: readonly Span[]): boolean {
  return others.some((other) => one.from < other.to && other.from < one.to);
}

function active({ pending, firing }: AlertLife): Interval[] {
  return [...pending, ...firing];
}

function keyOf({ labels }: Interval): string {
  return JSON.stringify(labels);
}

/** When the condition of a firing began to hold. */
export function beginOf(fired: Interval, { pending }: AlertLife): number {
  return pending.find((before) => before.to === fired.from && keyOf(before) === keyOf(fired))?.from ?? fired.from;
}

/**
 * Doubts a firing of `absent` on a series that never existed, since it may be about a job that the run does not have.
 */
function neverSeen(fired: Interval, { neverSeen: [selector], paced }: Readings): string | undefined {
  if (selector === undefined || beginOf(fired, paced.life) > paced.grid.fromMs) return undefined;
  return `it would fire, because no series ever matched \`${selector}\`: check the labels, let the nodes export it, ${WAIVE}`;
}

/**
 * Doubts a firing on missing events: a few seconds without one do not show that an hour would have none. It counts if
 * the events came regularly before, or stopped with a fault.
 */
function rareEvent(fired: Interval, { traits, paced, spanMs, run }: Readings): string | undefined {
  if (!traits.readsEvents || traits.isRising || fired.peak !== 0) return undefined;
  const from = beginOf(fired, paced.life);
  const earlier = active(paced.life).filter((each) => each.to <= from && keyOf(each) === keyOf(fired));
  const quietMs = from - Math.max(paced.grid.fromMs, ...earlier.map(({ to }) => to));
  const isByFault = quietMs > 0 && overlaps({ from: from - spanMs, to: fired.from }, run.faults);
  if (quietMs > spanMs || isByFault) return undefined;
  return `it would fire, because what it waits for did not happen from ${at(from - spanMs, run.loading)} to ${at(fired.to, run.loading)}, but that may only be rare: let the load cause it, ${WAIVE}`;
}

/**
 * Doubts a firing that needs a count to keep its pace. One restart in a short run does not imply a restart every few
 * seconds.
 */
function unconfirmedCount(fired: Interval, { steady, written, run }: Readings): string | undefined {
  if (steady === undefined || overlaps(fired, [...steady.firing, ...active(written.life)])) return undefined;
  return `it would fire at ${at(fired.from, run.loading)} only if what it counts went on at that pace, and the run has too few events to tell: make the run longer, ${WAIVE}`;
}

/**
 * Doubts the silence of a rule that fires on the steady part of its count and is active as written, but not at the
 * run's pace.
 */
function hiddenByPace({ steady, paced, written, run }: Readings): Doubt[] {
  return (steady?.firing ?? [])
    .filter((fired) => !overlaps(fired, active(paced.life)) && overlaps(fired, active(written.life)))
    .map(({ from, to }) => ({
      from,
      to,
      reason: `it would fire at ${at(from, run.loading)} unless what it counts went on at that pace, and the run has too few events to tell: make the run longer, ${WAIVE}`,
    }));
}

/**
 * Doubts the silence of a rule whose condition came in short bursts. Each gap resets the shortened `for`, but the
 * written range would span the gaps.
 */
function recurring({ paced, written, spanMs, run }: Readings): Doubt[] {
  const { toMs, stepMs } = paced.grid;
  const holdsAsWritten = overlaps({ from: toMs, to: run.loading.to + stepMs }, active(written.life));
  if (spanMs === 0 || !holdsAsWritten) return [];
  const shadows = run.faults.map(({ from, to }) => ({ from, to: to + spanMs }));
  const bursts = paced.life.pending.filter((burst) => !overlaps(burst, shadows));
  return [...groupBy(bursts, keyOf).values()]
    .filter((own) => own.length > 1 && !paced.life.firing.some((fired) => keyOf(fired) === keyOf(own[0]!)))
    .map((own) => ({
      from: own[0]!.from,
      to: own.at(-1)!.to,
      reason: `its condition came and went ${own.length} times, and holds over the whole load: if that goes on, the rule as it is written fires`,
    }));
}

/**
 * Judges the time after the load by the rule as it is written. That time is not stretched, since minutes without
 * requests are not part of the test.
 */
function afterLoad(readings: Readings): { readonly firing: Interval[]; readonly doubts: Doubt[] } {
  const { traits, paced, written, run } = readings;
  // A rule that asks for enough traffic holds on a healthy system once the load is over.
  if (traits.readsEvents && !traits.isRising) return { firing: [], doubts: [] };
  const { life, grid } = written;
  const isLate = (from: number) => from > paced.grid.toMs;
  const pending = life.pending.filter((each) => isLate(each.from) && each.to > grid.toMs && lengthOf(each) > 0);
  return {
    firing: life.firing.filter((fired) => isLate(beginOf(fired, life))),
    doubts: pending.map(({ from, to }) => ({
      from,
      to,
      reason: `its condition began at ${at(from, run.loading)}, as the load ended, and held to the end: make the run longer, ${WAIVE}`,
    })),
  };
}
