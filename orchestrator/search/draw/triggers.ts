/** Chooses the calls and the lines of the log for which faults wait. */
import { groupBy } from '../../../basics/group_by.ts';
import type { FaultKind } from '../../model/fault_kinds.ts';
import type { Fault } from '../design.ts';
import type { CallPlace, Observations } from './observations.ts';
import { evenly, oneIn, type Sampler } from './sampler.ts';

export interface Trigger extends Pick<Fault, 'settings'> {
  readonly withinMs: number;
  /** When it will probably strike. */
  readonly expectedMs: number;
}

const MOMENTS = ['before_call', 'after_call'];
/** A node passes a frequent place at least this often. */
export const FREQUENT_MS = 1000;
/** A call that a node makes more often than this would end it before it begins to catch up. */
const ROUTINE_MS = 300;
const RARE_CALLS_MAX = 16;
/** The wait for a call of a start ends with that start. */
const START_WITHIN_MS = 10_000;

/**
 * Returns a point that comes soon, so that a chain can wait for it.
 * @param everyMsMax how rare its call may be
 */
export function nextPoint(
  kind: FaultKind,
  everyMsMax: number,
  observations: Observations,
  sampler: Sampler,
): Trigger | undefined {
  const { calls, times } = observations;
  const running = () => calls.next(({ place, everyMs }) => place.during === undefined && everyMs <= everyMsMax);
  const starting = () =>
    kind === 'io_error'
      ? undefined
      : calls.next(({ place }) => place.during === 'start' && observations.isOfStart(place));
  const sighting = sampler.draw('at a start', oneIn(2)) ? (starting() ?? running()) : (running() ?? starting());
  if (sighting === undefined) return undefined;
  const settings = pointAt(sighting.place, kind, sampler);
  if (sighting.place.during === 'start') return { settings, withinMs: START_WITHIN_MS, expectedMs: times.startMs / 2 };
  return { settings, withinMs: everyMsMax + FREQUENT_MS, expectedMs: sighting.everyMs / 2 };
}

/** Returns the settings of a point at a rare call. One that was seen only once will hardly come again. */
export function nextRarePoint(
  kind: FaultKind,
  observations: Observations,
  sampler: Sampler,
): Fault['settings'] | undefined {
  const sighting = observations.calls.next(
    ({ place, count, everyMs }) => !observations.isOfStart(place) && count > 1 && everyMs > FREQUENT_MS,
  );
  return sighting && pointAt({ ...sighting.place, during: undefined }, kind, sampler);
}

/**
 * Returns the points at which a node crashes while it catches up: one before each rare call, and one after half of them.
 * Each strikes once, so the node gets a step further with each start.
 */
export function catchUpPoints(observations: Observations, sampler: Sampler): Fault['settings'][] {
  const { calls } = observations;
  const known = [...groupBy(calls.rarestFirst(), ({ place }) => `${place.call} ${place.file}`).values()];
  const seldom = known
    .filter((own) => own.every(({ place, everyMs }) => everyMs > ROUTINE_MS || place.during === 'start'))
    .map(([first]) => first!.place);
  const rare = seldom.filter((place) => !observations.isOfStart(place)).slice(0, RARE_CALLS_MAX);
  const after = rare.filter(({ call, file }) => sampler.draw(`also after ${call} ${file}`, oneIn(2)));
  // The calls of a start would use up the time, so each catch-up gets one of them.
  const usual = seldom.filter((place) => observations.isOfStart(place));
  const ofStart = usual.length === 0 ? [] : [sampler.draw('call of a start', evenly(usual))];
  return [
    // A catch-up may rename files that no trial has shown yet. One rename passes before each point, so that the node gets on.
    ...[2, 4].map((nth) => ({ before_call: 'rename', nth })),
    ...rare.map(({ call, file }) => ({ before_call: call, file })),
    ...after.map(({ call, file }) => ({ after_call: call, file })),
    ...ofStart.map((place) => pointAt({ ...place, during: undefined }, 'kill', sampler)),
  ];
}

export function nextLine({ logLines }: Observations): Fault['when'] {
  const line = logLines.next(({ count }) => count > 1);
  return line && { log: line.place };
}

function pointAt({ call, file, during }: CallPlace, kind: FaultKind, sampler: Sampler): Fault['settings'] {
  const moment = kind === 'io_error' ? 'call' : sampler.draw(`moment of ${call} ${file} ${during}`, evenly(MOMENTS));
  // Unlinks come in bursts, and a crash in the middle of one leaves a gap.
  const isSecond = call === 'unlink' && during === undefined && sampler.draw(`second unlink of ${file}`, oneIn(3));
  return { [moment]: call, file, ...(isSecond && { nth: 2 }), ...(during !== undefined && { during }) };
}
