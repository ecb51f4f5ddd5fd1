/**
 * Faults with `heal_after: never`. The nodes that such a fault takes out of the cluster are *lost*: the others must carry on
 * without them, and only those count for readiness, recovery and the checkers.
 */
import { FAULTS, type FaultKind } from './fault_kinds.ts';
import type { FaultRecord } from './record.ts';

/** Whether the targets' processes do not run while the fault lasts. */
export function stopsNodes(kind: FaultKind): boolean {
  return FAULTS[kind].unhealed === 'stopped';
}

/** Whether the targets are lost if the fault is never healed. */
export function losesNodes(kind: FaultKind): boolean {
  return stopsNodes(kind) || FAULTS[kind].unhealed === 'useless';
}

/**
 * Returns the positions of the nodes that a permanent fault takes out: its targets, or all nodes outside its largest
 * group.
 */
export function lostBy(kind: FaultKind, targets: readonly number[], groups?: readonly (readonly number[])[]): number[] {
  if (!losesNodes(kind)) return [];
  if (groups === undefined) return [...targets];
  const largest = groups.reduce((first, group) => (group.length > first.length ? group : first));
  return [...new Set(groups.flat())].filter((position) => !largest.includes(position));
}

/** Returns the positions of the nodes that are lost so far. */
export function lostNodes(faults: readonly FaultRecord[]): Set<number> {
  return new Set(faults.flatMap(({ lost = [] }) => lost));
}

/** Returns the members of the cluster that are not lost. */
export function remainingNodes<Node extends { readonly index: number; readonly isOutside?: boolean }>(
  nodes: readonly Node[],
  faults: readonly FaultRecord[] = [],
): Node[] {
  const lost = lostNodes(faults);
  return nodes.filter(({ index, isOutside }) => !isOutside && !lost.has(index));
}

/** The time from which the system's recovery counts: the heal, or the injection of a fault that is never healed. */
export function recoveryStart({ isPermanent, injectedAt, healedAt }: FaultRecord): number | undefined {
  return isPermanent ? injectedAt : healedAt;
}
