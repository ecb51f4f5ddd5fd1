/**
 * Chooses the parts of a run that `stretch: auto` continues. `check` does so with the planned times, the judge with the
 * real ones.
 */

import { type Criterion, isExcused } from '../../../model/scenario.ts';
import { lengthOf, longest, subtract } from '../../../model/spans.ts';
import type { Span } from '../../../model/verdict.ts';

/** The times of a run, on any one clock. */
export interface Schedule {
  /** The time in which requests are sent. */
  readonly loading: Span;
  /** Each injection lasts until the system has recovered, which may be after `healedAt`. */
  readonly faults: readonly (Span & { readonly name: string; readonly healedAt?: number })[];
  readonly pauses?: readonly Span[];
  readonly scrapeMs: number;
}

/** A state of the system that could have lasted: one fault, or a time without any. */
export interface Situation {
  /** The name of the fault; absent for a healthy time. */
  readonly fault?: string;
  /** The time that is played once, as it was. */
  readonly played: Span;
  /** The end of `played` that goes on. It is absent if the situation was too short to extrapolate from it. */
  readonly measured?: Span;
  /** For a healthy time that follows a fault: when the system had recovered. */
  readonly settlingFrom?: number;
  /** For a fault: the healthy time that stands for its past, and the one that follows it. */
  readonly before?: Span;
  readonly after?: Span;
}

/** The fewest scrapes in a situation that can be continued. */
export const SCRAPES_MIN = 4;
/** Of these, so many are continued. */
const MEASURED_SCRAPES_MIN = 3;
/** A shorter time before or between faults is mostly warm-up or recovery, and is continued only if there is no other. */
const AMPLE_SCRAPES_MIN = 10;

/** Returns the situations that a criterion looks at, in the order of time within each kind. */
export function listSituations({ expect, during, outside }: Criterion, schedule: Schedule): Situation[] {
  const isAsked = (fault: Schedule['faults'][number]) =>
    expect === 'firing' || (during === undefined ? !isExcused(outside, fault) : fault.name === during);
  const faults = schedule.faults.filter(isAsked).map((fault) => faultSituation(fault, schedule));
  return expect === 'silent' && during !== undefined ? faults : [...healthySituations(schedule), ...faults];
}

/** What happens at an injection, such as the loss of open requests, happens once: only the last two thirds go on. */
export function faultSituation(fault: Schedule['faults'][number], schedule: Schedule): Situation {
  const { name, from, to, healedAt = to } = fault;
  const played = { from, to: Math.max(from, Math.min(healedAt, schedule.loading.to)) };
  const pieces = healthyPieces(schedule);
  const before = pieces.findLast((piece) => piece.to <= from);
  const after = pieces.find((piece) => piece.from >= played.to);
  return {
    fault: name,
    played,
    measured: lengthOf(played) < SCRAPES_MIN * schedule.scrapeMs ? undefined : laterPart(played, 1 / 3, schedule),
    before: before && settled(before, schedule),
    after: after && settled(after, schedule),
  };
}

function healthySituations(schedule: Schedule): Situation[] {
  const pieces = healthyPieces(schedule);
  const scrapes = (piece: Span) => lengthOf(piece) / schedule.scrapeMs;
  const isLast = (piece: Span) => piece.to === schedule.loading.to;
  const ample = pieces.filter((piece) => scrapes(piece) >= (isLast(piece) ? SCRAPES_MIN : AMPLE_SCRAPES_MIN));
  return (ample.length > 0 ? ample : [longest(pieces)]).map((piece) => {
    if (scrapes(piece) < SCRAPES_MIN) return { played: piece };
    const measured = settled(piece, schedule);
    return { played: measured, measured, ...(piece.from > schedule.loading.from && { settlingFrom: piece.from }) };
  });
}

function healthyPieces({ loading, faults, pauses = [] }: Schedule): Span[] {
  return subtract([loading], [...faults, ...pauses]);
}

/** The first half of the time after a fault may still show its effects. */
function settled(piece: Span, schedule: Schedule): Span {
  return piece.from === schedule.loading.from ? piece : laterPart(piece, 1 / 2, schedule);
}

function laterPart(span: Span, skippedShare: number, { scrapeMs }: Schedule): Span {
  const skippedMs = Math.min(skippedShare * lengthOf(span), lengthOf(span) - MEASURED_SCRAPES_MIN * scrapeMs);
  return { from: span.from + Math.max(0, skippedMs), to: span.to };
}

/** Returns the situation that a criterion cannot do without, if it is too short to be continued. */
export function tooShortSituation(criterion: Criterion, schedule: Schedule): Situation | undefined {
  return listSituations(criterion, schedule).find(({ fault, measured }) => fault === criterion.during && !measured);
}
