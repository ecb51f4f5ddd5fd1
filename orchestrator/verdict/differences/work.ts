/** Finds the work that went on before a fault and stands still after it, and the backlogs that it leaves. Pure. */

import { isQueue } from './series.ts';
import { halves, isRate, meanIn, type Range, type Signal, secondsIn, sumIn, valuesIn } from './signal.ts';
import type { Windows } from './windows.ts';

/** Work stands still at this share of its usual rate. */
const STILL = 0.15;
/** So many events must have been seen before the fault, and must be missing after it. */
const EVENTS_MIN = { before: 3, missing: 10 };
/** Work stops at once, while a warm-up or a cache that fills fades: this soon after its last usual second it is below this share. */
const ABRUPT = { cells: 4, share: 0.25 };
/** What stops later than this after the heal was not stopped by the fault. */
const AFTER_HEAL_MS = 10_000;
const BACKLOG_MIN = 10;
/** A link is used by the load if it carries this many times as much as without it. */
const LOADED_FACTOR = 3;

export interface Stop {
  readonly signal: Signal;
  /** The cell from which on it stands still. */
  readonly since: number;
  /** False while too few events are missing to rule out chance. */
  readonly isSure: boolean;
}

/**
 * @param signals rates that are summed over groups
 * @param loadShare the load in the end, as a share of that before the fault
 */
export function findStops(signals: readonly Signal[], windows: Windows, loadShare: number): Stop[] {
  const stops = signals.flatMap((signal) => stopOf(signal, windows, loadShare) ?? []);
  return stops.filter(({ signal }) => !hasMoved(signal, signals, windows));
}

function stopOf(signal: Signal, windows: Windows, loadShare: number): Stop | undefined {
  const { cells, before, after, late, fault } = windows;
  if (signal.isError || !isSteady(signal, windows)) return undefined;
  const usual = usualRate(signal, windows);
  // Heartbeats go on when the work has stopped.
  const idle = idleRate(signal, windows);
  const floor = signal.source === 'link' && usual >= LOADED_FACTOR * idle ? idle : 0;
  const share = (range: Range) => (meanIn(signal, range, cells) - floor) / ((usual - floor) * loadShare);
  if (!(share(late) <= STILL)) return undefined;
  let since = late.from;
  const lastCells = () => ({ from: Math.max(before.from, since - 2), to: since });
  while (since > before.to && !(share(lastCells()) * loadShare >= 0.5)) since -= 1;
  const isFading = share({ from: since, to: Math.min(cells.count, since + ABRUPT.cells) }) > ABRUPT.share;
  if (isFading || cells.edges[since]! > (fault.recoveredAt ?? fault.healedAt) + AFTER_HEAL_MS) return undefined;
  const stillSeconds = secondsIn(signal, { ...after, from: Math.max(since, after.from) }, cells);
  const missing = (eventsIn(signal, before) * stillSeconds) / secondsIn(signal, before, cells);
  while (since > before.to && share({ from: since - 1, to: since }) <= STILL) since -= 1;
  return { signal, since, isSure: missing * loadShare >= EVENTS_MIN.missing };
}

/** Whether the signal is a rate that went on through the time before the fault. Any other says nothing. */
function isSteady(signal: Signal, { cells, before }: Windows): boolean {
  if (!isRate(signal)) return false;
  const [early, later] = halves(before).map((half) => meanIn(signal, half, cells));
  const active = valuesIn(signal, before).filter((value) => value > 0);
  return active.length >= EVENTS_MIN.before && early! > 0 && later! >= early! / 4;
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

/** Bytes are no events, so each cell that has some counts as two. */
function eventsIn(signal: Signal, range: Range): number {
  if (signal.unit === 'count/s') return sumIn(signal, range);
  return 2 * valuesIn(signal, range).filter((value) => value > 0).length;
}

/** Whether the other signals of the family have taken over at least half of the work. */
function hasMoved(stopped: Signal, signals: readonly Signal[], { cells, before, late }: Windows): boolean {
  if (stopped.family === undefined) return false;
  const gain = (signal: Signal) => meanIn(signal, late, cells) - meanIn(signal, before, cells);
  const others = signals.filter((each) => each.family === stopped.family && each !== stopped && !each.isError);
  const newcomers = others.filter((each) => gain(each) > meanIn(each, before, cells) / 4);
  return newcomers.reduce((sum, each) => sum + gain(each), 0) >= -gain(stopped) / 2;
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

/** Says whether a queue that was level before the fault is longer now, and which way it goes. */
export function backlogOf(signal: Signal, { cells, before, late }: Windows): 'rising' | 'falling' | undefined {
  if (signal.source !== 'metric' || isRate(signal) || !isQueue(signal.family!)) return undefined;
  const [usual, now] = [valuesIn(signal, before), valuesIn(signal, late)];
  if (usual.length < 3 || now.length < 2 || now.at(-1)! < 2 * Math.max(...usual) + BACKLOG_MIN) return undefined;
  const slopeIn = (range: Range) => {
    const [early, later] = halves(range).map((half) => meanIn(signal, half, cells));
    return (later! - early!) / (cells.secondsOf(range) / 2);
  };
  if (slopeIn(late) < 0) return 'falling';
  const neverFalls = now.every((value, place) => value >= 0.9 * Math.max(...now.slice(0, place + 1)));
  return neverFalls && slopeIn(late) > 4 * Math.abs(slopeIn(before)) ? 'rising' : undefined;
}
