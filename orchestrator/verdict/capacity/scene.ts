/** What is known of a step that failed, beside an earlier one that held. Pure. */

import type { Limit, Step } from '../../model/capacity.ts';
import type { ExitRecord } from '../../model/exits.ts';
import { groupOf } from '../differences/groups.ts';
import type { Signals } from '../differences/shifts.ts';
import { meanIn, type Signal } from '../differences/signal.ts';
import type { Compared } from '../differences/windows.ts';

export interface Scene extends Signals, Compared {
  readonly step: Step;
  readonly exits: readonly ExitRecord[];
  readonly heldPerSecond: number;
  /** The mean time of a request that does not wait. */
  readonly usualSeconds: number | undefined;
  /** The cores of k6's machine, and whether the members run there, too. */
  readonly machine: { readonly cores: number; readonly hasMembers: boolean };
}

export type Cause = Omit<Limit, 'notes'>;
export type Finder = (scene: Scene) => Cause | undefined;

export interface Seen {
  readonly signal: Signal;
  /** What people call its member or group. */
  readonly member: string;
  readonly takesLoad: boolean;
  readonly before: number;
  readonly after: number;
}

/** Returns the means of the signals in both steps, the highest of the failed step first. */
export function seenIn(scene: Scene, isWanted: (signal: Signal) => boolean): Seen[] {
  const { signals, groups, cells, before, late } = scene;
  return signals
    .filter(isWanted)
    .map((signal) => ({
      signal,
      member: signal.source === 'usage' ? groups.nameOfMember(signal.owner) : groups.nameOf(signal.owner),
      takesLoad: groups.takesLoad(groupOf(signal.owner)),
      before: meanIn(signal, before, cells) || 0,
      after: meanIn(signal, late, cells),
    }))
    .filter(({ after }) => !Number.isNaN(after))
    .sort((one, other) => other.after - one.after);
}

export function usageIn(scene: Scene, wanted: string): Seen[] {
  return seenIn(scene, ({ source, title }) => source === 'usage' && title === wanted);
}

/** One core is 100 %. */
export const percentText = (share: number) => `${Math.round(100 * share)} %`;
