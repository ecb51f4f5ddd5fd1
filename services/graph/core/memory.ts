/**
 * How far back a node remembers removals. All nodes forget a removal after twice the retention (`--retention-seconds`):
 * twice, because the removal may itself take as long as the retention to arrive. A node that was offline for longer
 * than the retention may have missed removals, and would bring removed elements back. Times are as `Operation.time`.
 */
export interface Memory {
  /** Removals up to this time are forgotten; 0 while none was. */
  readonly prunedUntil: number;
  /** When the node last had all operations of some other node, or when it was created. */
  readonly completeUntil: number;
}

/** Whether the first node may have missed a removal that the second one has forgotten. @param retention in microseconds */
export function mayBringBack(one: Memory, other: Memory, retention: number): boolean {
  // Both have forgotten the same removals.
  if (other.prunedUntil === 0 || other.prunedUntil === one.prunedUntil) return false;
  return one.completeUntil < other.prunedUntil + retention;
}

/** Removals up to this time can be forgotten. @param complete when the node last had everything that another one had */
export function forgettable(complete: number, retention: number): number {
  return complete - 2 * retention;
}
