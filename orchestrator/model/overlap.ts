/** Says which faults can strike a node that another fault holds. The checks of a scenario and the scheduler both ask here. */
import type { SystemManifest } from '../../api/system.ts';
import { FAULTS, type FaultKind, familyOf } from './fault_kinds.ts';
import { stopsNodes } from './permanent_faults.ts';

export type DiskFault = 'without power' | 'stalled' | 'full';

/** What the faults in force have made of a node. */
export interface Condition {
  readonly state: 'running' | 'paused' | 'stopped';
  readonly diskFault?: DiskFault | undefined;
  /** Whether that is meant to last to the end of the run. */
  readonly isLost?: boolean;
}

const DISK_FAULTS: Readonly<Partial<Record<FaultKind, DiskFault>>> = { disk_stall: 'stalled', disk_full: 'full' };

/** Why a fault cannot strike such nodes, to follow "the nodes". Undefined if it can. */
export function whyUnstrikable(kind: FaultKind, { state, diskFault, isLost }: Condition): string | undefined {
  const { family, restartsNode, needsOwnDisk } = FAULTS[kind];
  // Such a fault ends the processes from outside, and with them a pause or a stall.
  const canEndIt = restartsNode === true && family !== 'node' && !isLost;
  if (state !== 'running') {
    const isBetweenNodes = family === 'link' || family === 'network';
    return (isBetweenNodes && !isLost) || (state === 'paused' && canEndIt) ? undefined : 'do not run then';
  }
  if (diskFault === undefined || (diskFault === 'stalled' && canEndIt)) return undefined;
  if (diskFault === 'stalled' && (stopsNodes(kind) || restartsNode)) return 'wait for their disks then';
  return needsOwnDisk ? `have disks that are ${diskFault} then, and those take one fault at a time` : undefined;
}

/** Why `second` cannot strike the nodes of `first` while that is in force, to follow "the nodes". Undefined if it can. */
export function whyNotDuring(
  first: FaultKind,
  second: FaultKind,
  manifest: Pick<SystemManifest, 'nodeFaults'>,
  isPermanent = false,
): string | undefined {
  const state = first === 'pause' ? 'paused' : stopsNodes(first) ? 'stopped' : 'running';
  const diskFault = familyOf(first, manifest) === 'disk' ? DISK_FAULTS[first] : undefined;
  return whyUnstrikable(second, { state, diskFault, isLost: isPermanent });
}

/** Whether injecting or healing the fault starts, stops or mounts something. A node takes one such change at a time. */
export function changesNode(kind: FaultKind): boolean {
  const { family, restartsNode } = FAULTS[kind];
  return family === 'process' || family === 'disk' || restartsNode === true;
}
