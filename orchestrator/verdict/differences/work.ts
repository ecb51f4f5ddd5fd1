/** Finds the work that went on before a fault and stands still after it, and the backlogs that it leaves. Pure. */

import { isQueue } from './series.ts';
import { halves, isRate, meanIn, type Range, type Signal, secondsIn, sumIn, valuesIn } from './signal.ts';
import type { Windows } from './windows.ts';

/** Work stands still at this share of its usual rate. */
const STILL = 0.15;
/** Work is steady if it was seen in so many cells before the fault. */
const ACTIVE_CELLS_MIN = 3;
/** Work stops at once, while a warm-up or a cache that fills fades: this soon after its last usual second it is below this share. */
const ABRUPT = { cells: 4, share: 0.25 };
/** What stops later than this after the heal was not stopped by the fault. */
export const AFTER_HEAL_MS = 10_000;
const BACKLOG_MIN = 10;
/** Work that ends in this way has not been done in another. */
const UNDONE = /retr(y|ie[sd])|requeue|nack|redeliver|expir|defer|pending/i;
/** A link is used by the load if it carries this many times as much as without it. */
const LOADED_FACTOR = 3;

export interface Stop {
  readonly signal: Signal;
  /** The cell from which on it stands still. */
  readonly since: number;
  /** How likely so long a silence is by chance. */
  readonly chance: number;
}

/**
 * @param signals rates that are summed over groups
 * @param loadShare the load in the end, as a share of that before the fault
 */
export function findStops(signals: readonly Signal[], windows: Windows, loadShare: number): Stop[] {
  const stops = signals.flatMap((signal) => stopOf(signal, windows, loadShare) ?? []);
  const gains = gainsByFamily(signals, windows);
  return stops.filter(({ signal }) => (gains.get(familyOf(signal)) ?? 0) < -gainOf(signal, windows) / 2);
}

function stopOf(signal: Signal, windows: Windows, loadShare: number): Stop | undefined {
  const { cells, before, after, late, fault } = windows;
  if (signal.isError || !isSteady(signal, windows)) return undefined;
  const usual = usualRate(signal, windows);
  // Heartbeats go on when the work has stopped.
  const idle = idleRate(signal, windows);
  const floor = signal.source === 'link' && usual >= 2 * idle ? idle : 0;
  const share = (range: Range) => (meanIn(signal, range, cells) - floor) / ((usual - floor) * loadShare);
  if (!(share(late) <= STILL)) return undefined;
  let since = late.from;
  const lastCells = () => ({ from: Math.max(before.from, since - 2), to: since });
  while (since > before.to && !(share(lastCells()) * loadShare >= 0.5)) since -= 1;
  const isFading = share({ from: since, to: Math.min(cells.count, since + ABRUPT.cells) }) > ABRUPT.share;
  if (isFading || cells.edges[since]! > (fault.recoveredAt ?? fault.healedAt) + AFTER_HEAL_MS) return undefined;
  const chance = chanceOf(signal, { ...after, from: Math.max(since, after.from) }, windows, loadShare);
  while (since > before.to && share({ from: since - 1, to: since }) <= STILL) since -= 1;
  return { signal, since, chance };
}

/**
 * Returns how likely it is that so few of all events fall into `still`, if the rate has not changed. This is Chernoff's bound on
 * the binomial distribution. Bytes are no events: a cell that has some counts as one, or as two if all cells have.
 */
function chanceOf(signal: Signal, still: Range, { cells, before }: Windows, loadShare: number): number {
  const usual = valuesIn(signal, before);
  const active = usual.filter((value) => value > 0).length;
  const [earlier, later] =
    signal.unit === 'count/s'
      ? [sumIn(signal, before), sumIn(signal, still)]
      : [active * (active === usual.length ? 2 : 1), 0];
  const stillSeconds = loadShare * secondsIn(signal, still, cells);
  const expected = ((earlier + later) * stillSeconds) / (stillSeconds + secondsIn(signal, before, cells));
  return (expected / later) ** later * ((earlier + later - expected) / earlier) ** earlier;
}

/** Whether the signal is a rate that went on through the time before the fault. Any other says nothing. */
function isSteady(signal: Signal, { cells, before }: Windows): boolean {
  if (!isRate(signal)) return false;
  const [early, later] = halves(before).map((half) => meanIn(signal, half, cells));
  const active = valuesIn(signal, before).filter((value) => value > 0);
  return active.length >= ACTIVE_CELLS_MIN && early! > 0 && later! >= early! / 4;
}

/** The start of a load may have had more. */
function usualRate(signal: Signal, { cells, before }: Windows): number {
  return Math.min(meanIn(signal, before, cells), meanIn(signal, halves(before)[1], cells));
}

/** The first cells may be from before the first sample, and the others may still show the start. */
function idleRate(signal: Signal, { cells, idle }: Windows): number {
  const last = [idle.to - 2, idle.to - 1].map((from) => meanIn(signal, { from, to: from + 1 }, cells));
  const known = last.filter((rate) => !Number.isNaN(rate));
  return known.length > 0 ? Math.min(...known) : Number.NaN;
}

export function gainOf(signal: Signal, { cells, before, late }: Windows): number {
  return meanIn(signal, late, cells) - meanIn(signal, before, cells);
}

function familyOf({ owner, family }: Signal): string {
  return `${owner} ${family}`;
}

/** Returns the work that the signals of each family have taken over. */
function gainsByFamily(signals: readonly Signal[], windows: Windows): Map<string, number> {
  const newcomers = signals.filter(
    (each) =>
      each.family !== undefined &&
      !each.isError &&
      !UNDONE.test(each.title) &&
      gainOf(each, windows) > meanIn(each, windows.before, windows.cells) / 4,
  );
  const total = (some: readonly Signal[]) => some.reduce((sum, each) => sum + gainOf(each, windows), 0);
  return new Map([...Map.groupBy(newcomers, familyOf)].map(([family, some]) => [family, total(some)]));
}

/**
 * Whether the load causes the traffic.
 * @param total all traffic of one of its ends. That is measured from earlier on than a link, which may only seem idle before the load.
 */
export function followsLoad(signal: Signal, total: Signal | undefined, windows: Windows): boolean {
  const { cells, idle } = windows;
  const usual = usualRate(signal, windows);
  const gain = total === undefined ? usual : meanIn(total, windows.before, cells) - meanIn(total, idle, cells);
  return isSteady(signal, windows) && usual > LOADED_FACTOR * meanIn(signal, idle, cells) && gain >= usual / 2;
}

/** Whether work that was steady before the fault has not been seen since. */
export function isUnseen(signal: Signal, windows: Windows): boolean {
  return isSteady(signal, windows) && valuesIn(signal, windows.late).length < 2;
}

/** Whether the work runs at twice its usual rate, and has not yet made up for the fault. */
export function isCatchingUp(signal: Signal, windows: Windows): boolean {
  const { cells, before, after } = windows;
  if (signal.isError || !isSteady(signal, windows)) return false;
  const usual = meanIn(signal, before, cells);
  const isFast = meanIn(signal, { ...after, from: after.to - 3 }, cells) >= 2 * usual;
  return isFast && meanIn(signal, { from: before.to, to: after.to }, cells) < 0.9 * usual;
}

export interface Backlog {
  readonly signal: Signal;
  readonly length: number;
  readonly isRising: boolean;
  /** The time in which it is worked off at its present pace; infinite if it does not fall. */
  readonly secondsLeft: number;
}

/** Returns the backlog of a queue that was level before the fault, and is much longer now. */
export function backlogOf(signal: Signal, { cells, before, late }: Windows): Backlog | undefined {
  if (signal.source !== 'metric' || isRate(signal) || !isQueue(signal.family!)) return undefined;
  const [usual, now] = [valuesIn(signal, before), valuesIn(signal, late)];
  const length = now.at(-1)!;
  if (usual.length < 3 || now.length < 2 || length < 2 * Math.max(...usual) + BACKLOG_MIN) return undefined;
  const slopeIn = (range: Range) => {
    const [early, later] = halves(range).map((half) => meanIn(signal, half, cells));
    return (later! - early!) / (cells.secondsOf(range) / 2);
  };
  const slope = slopeIn(late);
  const wasLevel = Math.max(...usual) < BACKLOG_MIN || Math.abs(slope) >= 4 * slopeIn(before);
  if (!wasLevel) return undefined;
  const neverFalls = now.every((value, place) => value >= 0.9 * Math.max(...now.slice(0, place + 1)));
  const isRising = neverFalls && length - now[0]! >= BACKLOG_MIN;
  return { signal, length, isRising, secondsLeft: slope < 0 ? length / -slope : Number.POSITIVE_INFINITY };
}
