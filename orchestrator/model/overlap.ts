/**
 * Decides which faults can be injected into a node that is already under another fault. Both the validation of a
 * scenario and the scheduler use it.
 */
import type { SystemManifest } from '../../api/system.ts';
import { FAULTS, type FaultKind, familyOf } from './fault_kinds.ts';
import { stopsNodes } from './permanent_faults.ts';

export type DiskFault = 'without power' | 'stalled' | 'full';

/** The state of a node under the faults that are in force. */
export interface Condition {
  readonly state: 'running' | 'paused' | 'stopped';
  readonly diskFault?: DiskFault | undefined;
  /** Whether that state lasts to the end of the run. */
  readonly isLost?: boolean;
}

const DISK_FAULTS: Readonly<Partial<Record<FaultKind, DiskFault>>> = { disk_stall: 'stalled', disk_full: 'full' };

/**
 * Returns why the fault cannot be injected into nodes in this condition, or undefined if it can. The text continues a
 * sentence that begins with "the nodes".
 */
export function whyUnstrikable(kind: FaultKind, { state, diskFault, isLost }: Condition): string | undefined {
  const { family, restartsNode, needsOwnDisk } = FAULTS[kind];
  // Such a fault ends the processes from outside, and with them a pause or a stall.
  const canEndIt = restartsNode === true && family !== 'node' && !isLost;
  if (state !== 'running') {
    const isBetweenNodes = family === 'link' || family === 'network';
    if (family === 'membership')
      return 'are not running at that time (`as: dead` kills and removes a node in one fault)';
    return (isBetweenNodes && !isLost) || (state === 'paused' && canEndIt) ? undefined : 'are not running at that time';
  }
  if (diskFault === undefined || (diskFault === 'stalled' && canEndIt)) return undefined;
  if (family === 'membership') return `have disks that are ${diskFault} at that time`;
  if (diskFault === 'stalled' && (stopsNodes(kind) || restartsNode)) return 'are blocked on their disks at that time';
  return needsOwnDisk ? `have disks that are ${diskFault} at that time, and a disk can have only one fault` : undefined;
}

/** Like `whyUnstrikable`, for injecting `second` into the targets of `first` while that is in force. */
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
  return family === 'process' || family === 'disk' || family === 'membership' || restartsNode === true;
}
