/** Says which objections are of one kind, so that a search that goes on lists each kind once. */

import { CRASH } from '../model/breakdowns.ts';
import type { FaultKind } from '../model/fault_kinds.ts';
import type { Objection } from '../model/trial.ts';

/** These take data from a disk. Whatever a checker finds after them is kept apart from what it finds without them. */
const OF_DATA: readonly string[] = ['corrupt_file', 'flipped_bit', 'lying_fsync', 'power_failure', 'torn_write'];
/** Of several faults at the time of an objection, the first in this order is blamed. */
const BY_FORCE: readonly string[] = [
  ...OF_DATA,
  ...['io_error', 'disk_full', 'misbehave', 'operate', 'replace', 'remove', 'add', 'upgrade', 'kill', 'restart'],
  ...['partition', 'pause', 'disk_stall'],
];
const LOSSES = ['durability', 'message_delivery', 'lost-append'];

/** Whether two objections say the same, whatever the faults were. */
export function isAlike(a: Objection, b: Objection): boolean {
  return a.checker === b.checker && a.anomaly === b.anomaly;
}

export function isSameKind(a: Objection, b: Objection): boolean {
  return isAlike(a, b) && blamedFor(a) === blamedFor(b);
}

/** Returns the kind of fault that sets the objection apart from those that are alike. A crash has its line for that. */
export function blamedFor({ checker, anomaly = checker, suspects = [] }: Objection): FaultKind | undefined {
  const blamed = strongestOf(suspects);
  if (checker === CRASH || blamed === undefined) return undefined;
  return LOSSES.includes(anomaly) || OF_DATA.includes(blamed) ? blamed : undefined;
}

export function strongestOf(kinds: readonly FaultKind[]): FaultKind | undefined {
  const rank = (kind: FaultKind) => (BY_FORCE.includes(kind) ? BY_FORCE.indexOf(kind) : BY_FORCE.length);
  return kinds.toSorted((a, b) => rank(a) - rank(b) || a.localeCompare(b))[0];
}
