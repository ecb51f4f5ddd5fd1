/** Chooses the moves of a trial: the kinds of fault that it has, each at a time or at a call. */
import type { FaultKind } from '../../model/index.ts';
import type { FaultChoice } from '../space.ts';
import { evenly, type Sampler, type Weights } from './sampler.ts';

export interface Move extends FaultChoice {
  /** Whether the fault waits for a system call. */
  readonly isAtCall: boolean;
}

/** These take a node or its links away, which every replicated system is built to survive. They count three times. */
const CORE: readonly FaultKind[] = ['kill', 'power_failure', 'pause', 'partition'];
const CORE_WEIGHT = 3;
const MAY_WAIT_FOR_CALL: readonly FaultKind[] = ['kill', 'power_failure', 'io_error'];
/** Few moves strike often, and many meet each other. */
const MOVES_IN_A_TRIAL = [3, 5, 8];

/** Each trial has only some of the moves, as in swarm testing (Groce et al., ISSTA 2012). */
export function drawMoves(faults: readonly FaultChoice[], hasCalls: boolean, sampler: Sampler): Weights<Move> {
  const all = faults.flatMap((choice) => [
    ...(choice.kind === 'io_error' ? [] : [{ ...choice, isAtCall: false }]),
    ...(hasCalls && MAY_WAIT_FOR_CALL.includes(choice.kind) ? [{ ...choice, isAtCall: true }] : []),
  ]);
  const weighted = all.map((move) => [move, CORE.includes(move.kind) ? CORE_WEIGHT : 1] as const);
  const count = Math.min(all.length, sampler.draw('moves in a trial', evenly(MOVES_IN_A_TRIAL)));
  const drawn: Move[] = [];
  while (drawn.length < count) {
    const left = weighted.filter(([move]) => !drawn.includes(move));
    drawn.push(sampler.draw('move', left, 1));
  }
  return weighted.filter(([move]) => drawn.includes(move));
}
