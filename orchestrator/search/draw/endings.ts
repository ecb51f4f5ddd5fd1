/** The last faults of a trial. No chain begins after them that could repair what they have left. */
import type { FaultKind } from '../../model/fault_kinds.ts';
import { type Fault, type Load, TAIL_MS, wholeSeconds } from '../design.ts';
import { CUTS, drawCrash, hasChange } from './moves.ts';
import { oneIn, type Weights } from './sampler.ts';
import { between, briefMs } from './settings.ts';
import type { Drawing } from './timeline.ts';
import { catchUpPoints } from './triggers.ts';

export interface Ending {
  /** They have fixed times. The other faults should be over by the first. */
  readonly faults: readonly Omit<Fault, 'name'>[];
  readonly idle?: Load['idle'];
}

/** A node is away so long that the others may have compacted what it lacks. */
const ABSENCE_MS = 6000;
/** Under fewer operations a second, it would lack little. */
const FAST_RATE = 100;
const OTHERS_RESTART_AT_MS = 3500;
/** A node that crashes while it catches up has the time for several starts. */
const CATCH_UP = { leastMs: 9000, mostMs: 13_000, starts: 5 };
const LATE_CRASH_EVERY_MS = 1500;
const IDLE_CATCH_UP_MS = 2000;

export function drawEnding(drawing: Drawing): Ending {
  const { moves, load, sampler, processes, durationMs } = drawing;
  const has = (kind: FaultKind) => moves.some((move) => move.kind === kind);
  const crash = drawCrash(moves, 'at the end', sampler);
  const cut = CUTS.findLast(has);
  // A script has no faster pace to offer.
  const isFast = load.script === undefined ? (load.rate ?? FAST_RATE) >= FAST_RATE : sampler.draw('lags', oneIn(2));
  const mayLag = isFast && processes > 2 && durationMs >= 2 * (ABSENCE_MS + CATCH_UP.leastMs);
  const weights: Weights<'crashing' | 'idle' | 'plain'> = [
    // The crashes name their node, which a change may have removed.
    ['crashing', crash !== undefined && !hasChange(moves) ? 2 : 0],
    ['idle', cut !== undefined && has('power_failure') && load.workload !== undefined ? 1 : 0],
    ['plain', cut === undefined ? 0 : 1],
  ];
  const possible = weights.filter(([, weight]) => mayLag && weight > 0);
  if (possible.length === 0) return { faults: crash === undefined ? [] : [crashOfAll(crash, drawing)] };
  const catchUp = sampler.draw('catch-up', possible);
  if (catchUp === 'crashing') return { faults: crashingCatchUp(crash!, cut === 'partition', drawing) };
  if (catchUp === 'idle') return idleCatchUp(cut!, drawing);
  // No start wipes out what the node then has in its memory.
  return { faults: [absence(cut!, durationMs - TAIL_MS, drawing)] };
}

/** All nodes start again, with nothing but their disks. */
function crashOfAll(kind: FaultKind, { durationMs, observations }: Drawing): Omit<Fault, 'name'> {
  const atMs = durationMs - TAIL_MS - Math.min(2000, observations.times.startMs + 200);
  return { kind, target: 'all', settings: {}, atMs, lastsMs: 100 };
}

function absence(kind: FaultKind, returnMs: number, { choices }: Drawing): Omit<Fault, 'name'> {
  const target = choices.hasLeader ? 'follower' : 'any';
  return { kind, target, settings: {}, atMs: returnMs - ABSENCE_MS, lastsMs: ABSENCE_MS };
}

/** A node catches up while the clients are idle, and then loses its power. No later sync covers for one that is missing. */
function idleCatchUp(cut: FaultKind, drawing: Drawing): Ending {
  const atMs = drawing.durationMs - TAIL_MS - 500;
  const returnMs = atMs - IDLE_CATCH_UP_MS;
  const dark = { kind: 'power_failure', target: 'same', settings: {}, atMs, lastsMs: 100 } as const;
  return {
    faults: [absence(cut, returnMs, drawing), { ...dark, follows: true, waitMs: ABSENCE_MS + IDLE_CATCH_UP_MS }],
    idle: [{ atMs: returnMs - 500, forMs: IDLE_CATCH_UP_MS + 1500 }],
  };
}

/** A node crashes again and again while it catches up. */
function crashingCatchUp(crash: FaultKind, mayCutOff: boolean, drawing: Drawing): Ending['faults'] {
  const { moves, durationMs, processes, observations, sampler, random } = drawing;
  const startsMs = wholeSeconds(CATCH_UP.starts * observations.times.startMs);
  const catchUpMs = Math.min(CATCH_UP.mostMs, Math.max(CATCH_UP.leastMs, startsMs));
  const returnMs = durationMs - TAIL_MS - catchUpMs;
  const target = `node:${random.integer(0, processes)}`;
  const crashAt = (atMs: number) => ({ kind: crash, target, settings: {}, atMs, lastsMs: briefMs(crash, random) });
  const away = { target, settings: {}, atMs: returnMs - ABSENCE_MS, lastsMs: ABSENCE_MS };
  const cutOff = [
    { kind: 'partition' as const, ...away },
    // The node starts without its peers.
    crashAt(away.atMs + between(random, 500, 1500)),
    // Most systems send a node the recent log from their memory. After a restart they have to send a snapshot.
    { ...crashAt(away.atMs + OTHERS_RESTART_AT_MS), target: 'all' },
  ];
  const points = moves.some(({ isAtCall }) => isAtCall) ? catchUpPoints(observations, sampler) : [];
  const atPoints = points.map((settings, place) => {
    const kind = drawCrash(moves, `at ${JSON.stringify(settings)}`, sampler)!;
    return { ...crashAt(returnMs - 300 + 10 * place), kind, settings, withinMs: catchUpMs - 1000 };
  });
  // Crashes at a time meet what lies between the calls. They leave the first half of the time to the points.
  const fromMs = points.length === 0 ? between(random, 100, 1500) : catchUpMs / 2;
  const atTimes = Array.from({ length: Math.ceil((catchUpMs - 200 - fromMs) / LATE_CRASH_EVERY_MS) }, (_, place) =>
    crashAt(returnMs + fromMs + place * LATE_CRASH_EVERY_MS),
  );
  const isCutOff = mayCutOff && !sampler.draw('is down while away', oneIn(5));
  return [...(isCutOff ? cutOff : [{ kind: crash, ...away }]), ...atPoints, ...atTimes];
}
