/** Chooses the calls and the lines of the log for which faults wait. */
import type { FaultKind } from '../../model/index.ts';
import type { Fault } from '../design.ts';
import type { Observations, Sighting } from './observations.ts';
import { evenly, oneIn, type Sampler } from './sampler.ts';

export interface Ambush extends Pick<Fault, 'when' | 'settings'> {
  /** Tells it from the others. */
  readonly name: string;
  readonly withinMs: number;
  /** When it will probably strike. It is undefined for a rare place, at which it waits while other faults strike. */
  readonly expectedMs: number | undefined;
}

const NTH = [1, 2, 3];
const MOMENTS = ['before_call', 'after_call'];
/** A place is rare if a healthy node passes it less often than this. */
const RARE_MS = 3000;
const WITHIN_MS_MIN = 1500;
const WITHIN_MS_MAX = 15_000;

/** @param wanted `rare` leaves out the calls of a start, and those that a node makes all the time */
export function nextPoint(
  kind: FaultKind,
  observations: Observations,
  sampler: Sampler,
  wanted: 'any' | 'rare' = 'any',
): Ambush | undefined {
  const { calls } = observations;
  // A start may touch every file, so its calls would crowd out those of a running node.
  const isAtStart = wanted === 'any' && kind !== 'io_error' && sampler.draw('at a start', oneIn(3));
  const sighting =
    calls.next(
      ({ place, everyMs }) => (place.during === 'start') === isAtStart && (wanted === 'any' || everyMs > RARE_MS),
    ) ?? calls.next(({ place }) => wanted === 'any' && (place.during === undefined || kind !== 'io_error'));
  if (sighting === undefined) return undefined;
  const { call, file, during } = sighting.place;
  const name = [kind, call, file, during].join(' ');
  const moment = kind === 'io_error' ? 'call' : sampler.draw(`moment of ${name}`, evenly(MOMENTS));
  // Files come and go in bursts, and each burst has other names. So every other point counts the calls on all files.
  const isCounted = call !== 'fsync' && sampler.draw('counts all files', oneIn(2));
  const which = isCounted ? { nth: sampler.draw(`nth ${call} ${during}`, evenly(NTH)) } : { file };
  const settings = { [moment]: call, ...which, ...(during !== undefined && { during }) };
  const { startMs } = observations.times;
  return {
    name,
    settings,
    ...(during === undefined ? waitFor(sighting) : { withinMs: withinFor(startMs), expectedMs: startMs }),
  };
}

/** After a fault, only the lines are awaited that a healthy cluster does not write. */
export function nextLine({ logLines }: Observations, time: 'at any time' | 'after a fault'): Ambush | undefined {
  const line = logLines.next(({ isRoutine }) => time === 'at any time' || !isRoutine);
  return line && { name: 'a line', when: { log: line.place }, settings: {}, ...waitFor(line) };
}

function waitFor({ everyMs, isRoutine }: Sighting<unknown>): Pick<Ambush, 'withinMs' | 'expectedMs'> {
  if (isRoutine && everyMs <= RARE_MS) return { withinMs: withinFor(everyMs), expectedMs: Math.round(everyMs / 2) };
  return { withinMs: WITHIN_MS_MAX, expectedMs: undefined };
}

function withinFor(usualMs: number): number {
  return Math.min(WITHIN_MS_MAX, Math.max(WITHIN_MS_MIN, Math.ceil((3 * usualMs) / 500) * 500));
}
