/** The last faults of a trial. Nothing follows that could repair what they have left, so the checkers see it. */
import type { FaultKind } from '../../model/index.ts';
import { type Fault, TAIL_MS, wholeSeconds } from '../design.ts';
import { drawCrash, isChange } from './moves.ts';
import type { CallPlace, Sighting } from './observations.ts';
import { evenly, oneIn } from './sampler.ts';
import { between, briefMs } from './settings.ts';
import type { Drawing, Timeline } from './timeline.ts';

export interface Ending {
  /** The other faults should be over by then. */
  readonly atMs: number;
  addTo(timeline: Timeline): void;
}

/** A node is away so long that the others may have compacted what it lacks. */
const ABSENCE_MS = 6000;
/** It then has the time for several starts. */
const CATCH_UP = { leastMs: 9000, mostMs: 13_000, starts: 5 };
/** Under fewer operations a second, the node would lack little. */
const FAST_RATE = 100;
const OTHERS_RESTART_AT_MS = 3500;
const POINTS_MAX = 14;
/** A call that a node makes more often than this, or in each start, would end it before it begins to catch up. */
const ROUTINE_MS = 300;

export function drawEnding(drawing: Drawing): Ending | undefined {
  const { moves, load, sampler, processes, durationMs } = drawing;
  const crash = drawCrash(moves, 'at the end', sampler);
  if (crash === undefined) return undefined;
  // A catch-up names its node, which a change may have removed.
  const mayCatchUp =
    processes > 2 && durationMs >= 2 * (ABSENCE_MS + CATCH_UP.leastMs) && !moves.some(({ kind }) => isChange(kind));
  // A script has no faster pace to offer.
  const isFast =
    load.script === undefined ? (load.rate ?? FAST_RATE) >= FAST_RATE : sampler.draw('catches up', oneIn(2));
  return mayCatchUp && isFast ? catchUp(crash, drawing) : crashOfAll(crash, drawing);
}

/** All nodes start again, with nothing but their disks. */
function crashOfAll(kind: FaultKind, { durationMs, observations }: Drawing): Ending {
  const atMs = durationMs - TAIL_MS - Math.min(2000, observations.times.startMs + 200);
  return { atMs, addTo: (timeline) => timeline.add({ kind, target: 'all', settings: {}, atMs, lastsMs: 100 }) };
}

/** One node is away for long, and crashes again and again while it catches up. */
function catchUp(crash: FaultKind, drawing: Drawing): Ending {
  const { moves, durationMs, processes, observations, sampler, random } = drawing;
  const startsMs = wholeSeconds(CATCH_UP.starts * observations.times.startMs);
  const catchUpMs = Math.min(CATCH_UP.mostMs, Math.max(CATCH_UP.leastMs, startsMs));
  const atMs = durationMs - TAIL_MS - catchUpMs - ABSENCE_MS;
  const returnMs = atMs + ABSENCE_MS;
  const target = `node:${random.integer(0, processes)}`;
  const isCutOff = moves.some(({ kind }) => kind === 'partition') && !sampler.draw('is down while away', oneIn(4));
  return {
    atMs,
    addTo(timeline) {
      timeline.add({ kind: isCutOff ? 'partition' : crash, target, settings: {}, atMs, lastsMs: ABSENCE_MS });
      // Most systems send a node the recent log from their memory. After a restart they have to send a snapshot.
      if (isCutOff)
        timeline.add({ kind: crash, target: 'all', settings: {}, atMs: atMs + OTHERS_RESTART_AT_MS, lastsMs: 100 });
      const points = drawPoints(drawing);
      for (const [place, { kind, settings }] of points.entries()) {
        const armed = { atMs: returnMs - 300 + 10 * place, withinMs: catchUpMs - 1000 };
        timeline.add({ kind, target, settings, lastsMs: briefMs(kind, random), ...armed });
      }
      const lastMs = points.length === 0 ? between(random, 100, 1500) : catchUpMs - 500;
      timeline.add({ kind: crash, target, settings: {}, atMs: returnMs + lastMs, lastsMs: 100 });
    },
  };
}

/**
 * Returns a point before each call that a running node seldom makes, and one after half of them. Each strikes once, so
 * the node gets a step further with each start.
 */
function drawPoints({ moves, observations, sampler }: Drawing): Pick<Fault, 'kind' | 'settings'>[] {
  if (!moves.some(({ isAtCall }) => isAtCall)) return [];
  const { calls } = observations;
  const routine = calls
    .rarestFirst()
    .filter(({ place, everyMs }) => everyMs <= ROUTINE_MS || observations.isOfStart(place));
  const nameOf = ({ place: { call, file } }: Sighting<CallPlace>) => `${call} ${file}`;
  const byName = new Map(calls.rarestFirst().map((sighting) => [nameOf(sighting), sighting]));
  for (const sighting of routine) byName.delete(nameOf(sighting));
  const known = [...byName.values()];
  const before = known.map(({ place: { call, file } }) => ({ before_call: call, file }));
  const after = known
    .filter(({ place: { call, file } }) => sampler.draw(`also after ${call} ${file}`, oneIn(2)))
    .map(({ place: { call, file } }) => ({ after_call: call, file }));
  // A catch-up may rename files that no trial has shown yet.
  const unknown = { before_call: 'rename', nth: sampler.draw('nth rename', evenly([1, 2, 3])) };
  return [unknown, ...before.slice(0, POINTS_MAX - 1 - Math.min(4, after.length)), ...after]
    .slice(0, POINTS_MAX)
    .map((settings) => ({ kind: drawCrash(moves, `at ${JSON.stringify(settings)}`, sampler)!, settings }));
}
