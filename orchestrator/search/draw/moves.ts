/** Chooses the kinds of fault of a trial, and the move of each fault. A move is a kind, at a time or at a call. */

import type { FaultKind } from '../../model/fault_kinds.ts';
import { changesMembers } from '../../model/membership.ts';
import type { FaultChoice } from '../space.ts';
import { oneIn, type Sampler } from './sampler.ts';

export interface Move extends FaultChoice {
  /** Whether the fault waits for a system call. */
  readonly isAtCall: boolean;
}

export const CRASHES: readonly FaultKind[] = ['kill', 'power_failure'];
export const CUTS: readonly FaultKind[] = ['pause', 'partition'];
/** The faults under which a node runs on with a disk that misbehaves. */
export const BAD_DISKS: readonly FaultKind[] = ['disk_full', 'disk_stall', 'io_error', 'slow_fsync', 'lying_fsync'];

/** Every replicated system is built to survive these, and most bugs need one. */
export function isCore(kind: FaultKind): boolean {
  return CRASHES.includes(kind) || CUTS.includes(kind);
}

export function isChange(kind: FaultKind): boolean {
  return kind === 'upgrade' || changesMembers({ kind });
}

export function hasChange(faults: readonly { readonly kind: FaultKind }[]): boolean {
  return faults.some(({ kind }) => isChange(kind));
}

/** Whether the fault leaves a node in the cluster, though slow or unreliable. */
export function keepsNode(kind: FaultKind): boolean {
  return /^(latency|bandwidth|stall|packet_loss|message_|slow_fsync|lying_fsync|clock_skew|operate)/.test(kind);
}

/** Leaves some kinds out of a trial, since one may repair or hide what another has done (swarm testing, Groce et al., ISSTA 2012). */
export function drawKinds(faults: readonly FaultChoice[], sampler: Sampler): readonly FaultChoice[] {
  const hasChanges = {
    upgrade: faults.some(({ kind }) => kind === 'upgrade') && sampler.draw('upgrades', oneIn(4)),
    members: faults.some(changesMembers) && sampler.draw('members change', oneIn(3)),
  };
  const isKept = (kind: FaultKind) => {
    if (isChange(kind)) return kind === 'upgrade' ? hasChanges.upgrade : hasChanges.members;
    return !sampler.draw(`without ${kind}`, oneIn(isCore(kind) ? 8 : 2));
  };
  const kept = faults.filter(({ kind }) => isKept(kind));
  return kept.some(({ kind }) => isCore(kind)) ? kept : faults;
}

export function allMoves(faults: readonly FaultChoice[], hasCalls: boolean): Move[] {
  return faults.flatMap((choice) => [
    ...(choice.kind === 'io_error' ? [] : [{ ...choice, isAtCall: false }]),
    ...(hasCalls && [...CRASHES, 'io_error'].includes(choice.kind) ? [{ ...choice, isAtCall: true }] : []),
  ]);
}

export function timedMove(kind: FaultKind): Move {
  return { kind, variants: [], takesServers: false, isAtCall: false };
}

/** Cuts mostly begin a chain, since they need the other nodes to go on. */
export function drawFirstMove(moves: readonly Move[], sampler: Sampler): Move {
  const weightOf = ({ kind, isAtCall }: Move) => {
    if (CUTS.includes(kind)) return 4;
    return isAtCall || BAD_DISKS.includes(kind) ? 2 : 1;
  };
  const weighted = moves.map((move) => [move, weightOf(move)] as const);
  return sampler.draw('first move', weighted, 2);
}

/** Crashes mostly follow, since they show what the fault before them has left on the disk. */
export function drawNextMove(moves: readonly Move[], sampler: Sampler): Move | undefined {
  const weighted = moves
    .filter(({ kind }) => isCore(kind))
    .map((move) => [move, CRASHES.includes(move.kind) && !move.isAtCall ? 2 : 1] as const);
  return weighted.length === 0 ? undefined : sampler.draw('next move', weighted);
}

/**
 * A power failure takes all that a kill does and more, so it is drawn twice as often.
 * @param place names the crashes among which each kind gets its turn
 */
export function drawCrash(moves: readonly Move[], place: string, sampler: Sampler): FaultKind | undefined {
  const kinds = CRASHES.filter((kind) => moves.some((move) => move.kind === kind));
  const weighted = kinds.map((kind) => [kind, kind === 'kill' ? 1 : 2] as const);
  return kinds.length === 0 ? undefined : sampler.draw(`crash ${place}`, weighted);
}
