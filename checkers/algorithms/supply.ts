/**
 * Proves by counting that a register's operations have no order: a state is needed more often than it can be written.
 * A walk would first try every way of spending the writes of unknown outcome.
 *
 * If an operation needs a state, and one that ended before it began left another, then the state was written between
 * the start of that one and its own end. Where no acknowledged write of the state touches this *gap*, one of unknown
 * outcome has filled it. Gaps that do not touch each other take one each.
 */
import { ascending } from './order.ts';
import { ANYTHING, KEEP, OPEN, type Transitions } from './transitions.ts';

const NEVER = Number.NEGATIVE_INFINITY;

/**
 * Returns the end of the first gap for which no write is left. Undefined means that there is none, which proves
 * nothing.
 * @param first the state before all operations
 */
export function exhaustedAt(transitions: Transitions, first: number): number | undefined {
  const { guards, effects, starts, ends, stateCount } = transitions;
  const byStart = ascending(starts);
  const byEnd = ascending(ends);
  const gapStarts = findGapStarts(transitions, byStart, byEnd);
  // By state: the latest end of its acknowledged writes, the others that are left, and the end of its last gap.
  const writtenUntil = new Float64Array(stateCount).fill(NEVER);
  const spare = new Int32Array(stateCount);
  const filledUntil = new Float64Array(stateCount).fill(NEVER);
  let begun = 0;
  for (const dependent of byEnd) {
    const state = guards[dependent]!;
    const end = ends[dependent]!;
    if (state < 0 || end === OPEN) continue;
    for (; begun < byStart.length && starts[byStart[begun]!]! <= end; begun++) {
      const write = byStart[begun]!;
      const effect = effects[write]!;
      if (effect === KEEP) continue;
      if (ends[write] === OPEN) spare[effect]!++;
      else writtenUntil[effect] = Math.max(writtenUntil[effect]!, ends[write]!);
    }
    const from = gapStarts[dependent]!;
    if (from === NEVER && (first === state || first === ANYTHING)) continue;
    const coveredUntil = Math.max(writtenUntil[state]!, filledUntil[state]!);
    if (coveredUntil !== NEVER && coveredUntil >= from) continue;
    if (spare[state]!-- === 0) return end;
    filledUntil[state] = end;
  }
  return undefined;
}

/**
 * Returns for each operation the latest start among those that ended before it began and left a state other than the
 * one it needs.
 */
function findGapStarts({ guards, effects, starts, ends }: Transitions, byStart: Int32Array, byEnd: Int32Array) {
  const gapStarts = new Float64Array(starts.length);
  // Of the operations that have ended: the latest start, what that one left, and the latest start that left anything else.
  let latest = NEVER;
  let latestState = ANYTHING;
  let latestOther = NEVER;
  let ended = 0;
  for (const operation of byStart) {
    for (; ends[byEnd[ended]!]! < starts[operation]!; ended++) {
      const earlier = byEnd[ended]!;
      const state = effects[earlier] === KEEP ? guards[earlier]! : effects[earlier]!;
      const start = starts[earlier]!;
      if (state < 0) continue;
      if (state !== latestState) latestOther = Math.max(latestOther, Math.min(latest, start));
      if (start > latest) [latest, latestState] = [start, state];
    }
    gapStarts[operation] = guards[operation] === latestState ? latestOther : latest;
  }
  return gapStarts;
}
