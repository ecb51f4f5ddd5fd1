/** Chooses the kinds of fault of a trial, and the move of each fault. A move is a kind, at a time or at a call. */
import type { FaultKind } from '../../model/index.ts';
import type { FaultChoice } from '../space.ts';
import { isChange } from './changes.ts';
import { oneIn, type Sampler } from './sampler.ts';

export interface Move extends FaultChoice {
  /** Whether the fault waits for a system call. */
  readonly isAtCall: boolean;
}

export const CRASHES: readonly FaultKind[] = ['kill', 'power_failure'];
/** Every replicated system is built to survive these, and most bugs need one. */
const CORE: readonly FaultKind[] = [...CRASHES, 'pause', 'partition'];

/** Leaves some kinds out of a trial, since one may repair or hide what another has done (swarm testing, Groce et al., ISSTA 2012). */
export function drawKinds(faults: readonly FaultChoice[], sampler: Sampler): readonly FaultChoice[] {
  const hasChanges = { upgrade: sampler.draw('upgrades', oneIn(4)), members: sampler.draw('members change', oneIn(3)) };
  const isKept = (kind: FaultKind) => {
    if (isChange(kind)) return kind === 'upgrade' ? hasChanges.upgrade : hasChanges.members;
    return !sampler.draw(`without ${kind}`, oneIn(CORE.includes(kind) ? 5 : 2));
  };
  const kept = faults.filter(({ kind }) => isKept(kind));
  return kept.some(({ kind }) => CORE.includes(kind)) ? kept : faults;
}

export function allMoves(faults: readonly FaultChoice[], hasCalls: boolean): Move[] {
  return faults.flatMap((choice) => [
    ...(choice.kind === 'io_error' ? [] : [{ ...choice, isAtCall: false }]),
    ...(hasCalls && [...CRASHES, 'io_error'].includes(choice.kind) ? [{ ...choice, isAtCall: true }] : []),
  ]);
}

/**
 * Cuts mostly begin a chain, since they need the other nodes to go on. Crashes at a time mostly follow, since they show
 * what the fault before them has left on the disk. A change only begins one.
 */
export function drawMove(moves: readonly Move[], place: 'first' | 'follower', sampler: Sampler): Move | undefined {
  const weightOf = ({ kind, isAtCall }: Move) => {
    // An upgrade takes a step for each node, and many bugs of membership need a second change.
    if (isChange(kind)) return 4;
    if (!CORE.includes(kind)) return 1;
    if (isAtCall) return place === 'first' ? 3 : 2;
    return CRASHES.includes(kind) === (place === 'follower') ? 4 : 1;
  };
  const possible = moves.filter(({ kind }) => place === 'first' || !isChange(kind));
  const weighted = possible.map((move) => [move, weightOf(move)] as const);
  return possible.length === 0 ? undefined : sampler.draw(`move of a ${place}`, weighted, 2);
}
