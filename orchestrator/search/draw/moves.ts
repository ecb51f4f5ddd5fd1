/** Chooses the kinds of fault of a trial, and the moves of each of its phases. A move is a kind, at a time or at a call. */
import type { FaultKind } from '../../model/index.ts';
import type { FaultChoice } from '../space.ts';
import { isChange } from './changes.ts';
import { evenly, oneIn, type Sampler, type Weights } from './sampler.ts';

export interface Move extends FaultChoice {
  /** Whether the fault waits for a system call. */
  readonly isAtCall: boolean;
}

export const CRASHES: readonly FaultKind[] = ['kill', 'power_failure'];
/** Every replicated system is built to survive these, and most bugs need one. They count three times. */
const CORE: readonly FaultKind[] = [...CRASHES, 'pause', 'partition'];
const CORE_WEIGHT = 3;
/** Few moves strike often, and more meet each other. */
const OTHER_MOVES = [1, 2, 3];

/** Leaves some kinds out of a trial, since one kind may repair or hide what another has done. */
export function drawKinds(faults: readonly FaultChoice[], sampler: Sampler): readonly FaultChoice[] {
  const isKept = (kind: FaultKind) =>
    CORE.includes(kind)
      ? !sampler.draw(`without ${kind}`, oneIn(5))
      : sampler.draw(`with ${kind}`, oneIn(kind === 'upgrade' ? 4 : isChange(kind) ? 3 : 2));
  const kept = faults.filter(({ kind }) => isKept(kind));
  return kept.some(({ kind }) => CORE.includes(kind)) ? kept : faults;
}

export function allMoves(faults: readonly FaultChoice[], hasCalls: boolean): Move[] {
  return faults.flatMap((choice) => [
    ...(choice.kind === 'io_error' ? [] : [{ ...choice, isAtCall: false }]),
    ...(hasCalls && [...CRASHES, 'io_error'].includes(choice.kind) ? [{ ...choice, isAtCall: true }] : []),
  ]);
}

/** A phase has one kind of crash and only a few other moves, as in swarm testing (Groce et al., ISSTA 2012). */
export function drawMoves(moves: readonly Move[], sampler: Sampler): Weights<Move> {
  const weighted = moves.map((move) => [move, CORE.includes(move.kind) ? CORE_WEIGHT : 1] as const);
  const crashes = moves.filter(({ kind }) => CRASHES.includes(kind));
  const drawn = crashes.length === 0 ? [] : [sampler.draw('crash', evenly(crashes))];
  for (let count = sampler.draw('other moves', evenly(OTHER_MOVES)); count > 0; count -= 1) {
    const left = weighted.filter(([move]) => !drawn.includes(move) && !crashes.includes(move));
    if (left.length > 0) drawn.push(sampler.draw('move', left));
  }
  // Changes are few, and an upgrade takes many steps, so they go on in every phase.
  return weighted.filter(([move]) => drawn.includes(move) || isChange(move.kind));
}
