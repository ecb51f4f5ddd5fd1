/** The last faults of a trial. Nothing follows that could repair what they have left, so the checkers see it. */
import type { FaultKind } from '../../model/index.ts';
import { TAIL_MS } from '../design.ts';
import { nextPoint } from './ambushes.ts';
import { CRASHES, type Move } from './moves.ts';
import { evenly } from './sampler.ts';
import { between } from './settings.ts';
import type { Drawing, Timeline } from './timeline.ts';

export interface Ending {
  /** The other faults should be over by then. */
  readonly atMs: number;
  addTo(timeline: Timeline): void;
}

const ABSENCES: readonly FaultKind[] = ['partition', 'pause', ...CRASHES];
/** A node is away so long that the others may have compacted what it lacks, and then has this long to catch up. */
const ABSENCE_MS = 7000;
const CATCH_UP_MS = 3000;
const DURATION_MS_MIN = 30_000;

export function drawEnding(moves: readonly Move[], drawing: Drawing): Ending | undefined {
  const { sampler, processes, durationMs } = drawing;
  const crashes = moves.filter(({ kind }) => CRASHES.includes(kind));
  if (crashes.length === 0) return undefined;
  const mayCatchUp = processes > 2 && durationMs >= DURATION_MS_MIN;
  const ending = sampler.draw('ending', evenly(mayCatchUp ? ['crash', 'catch-up'] : ['crash', 'none']));
  if (ending === 'none') return undefined;
  const crash = sampler.draw('last crash', evenly(crashes));
  return ending === 'crash' ? crashOfAll(crash, drawing) : catchUp(moves, crash, drawing);
}

/** All nodes start again, with nothing but their disks. */
function crashOfAll({ kind }: Move, { durationMs, observations }: Drawing): Ending {
  const atMs = durationMs - TAIL_MS - Math.min(2000, observations.times.startMs + 200);
  return { atMs, addTo: (timeline) => timeline.add({ kind, target: 'all', settings: {}, atMs, lastsMs: 100 }) };
}

/** One node is away for long, and crashes while it catches up or just after. */
function catchUp(moves: readonly Move[], crash: Move, drawing: Drawing): Ending {
  const { durationMs, choices, observations, sampler, random } = drawing;
  const atMs = durationMs - TAIL_MS - CATCH_UP_MS - ABSENCE_MS;
  const kind = ABSENCES.find((each) => moves.some((move) => move.kind === each))!;
  const point = crash.isAtCall ? nextPoint(crash.kind, observations, sampler, 'rare') : undefined;
  // A point is armed before the node returns, where that is possible.
  const returnMs = point === undefined ? between(random, 100, 1500) : kind === 'partition' ? -100 : 0;
  const waitMs = ABSENCE_MS + returnMs;
  const second = { kind: crash.kind, target: 'same', settings: point?.settings ?? {}, lastsMs: 100 };
  return {
    atMs,
    addTo(timeline) {
      timeline.add({ kind, target: choices.hasLeader ? 'follower' : 'any', settings: {}, atMs, lastsMs: ABSENCE_MS });
      timeline.add({ ...second, follows: true, waitMs, atMs: atMs + waitMs, withinMs: point && CATCH_UP_MS });
    },
  };
}
