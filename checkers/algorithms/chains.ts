/**
 * Compare-and-set for `zones.ts`, on keys under which no value was written twice.
 *
 * A compare-and-set from a to b that has happened puts the cluster of b right behind that of a: nothing comes between,
 * since a never comes back. It has happened if it was acknowledged, if b was read, or if one that expects b has
 * happened. Any other may be taken never to have happened, like a write that nobody read. So the clusters form *chains*,
 * each behind a create or an update, and there is no order if
 *
 * - two that have happened expect the same value;
 * - one is in no chain: nobody wrote what it expects, or some expect each other in a circle;
 * - an operation of a chain ends before one of an earlier cluster of the chain starts, or before its own write does.
 *
 * Otherwise a chain is a block like a cluster: it has an order of its own, and no other operation can come into it.
 *
 * A refusal changes nothing, so a key that has no order without its refusals has none with them. The reverse does not
 * hold: a refusal may need a write that nobody read. Such a key needs a search.
 */
import { COMPARE_AND_SET, type Columns, NONE, OK } from '../history/history.ts';

/** The clusters of a history, by value. */
export interface Clusters {
  /** The row of the write. */
  readonly writer: Int32Array;
  /** The earliest end and the latest start. */
  readonly f: Float64Array;
  readonly s: Float64Array;
  /** Whether an operation that has happened found the value. */
  readonly isSeen: Uint8Array;
}

/**
 * Extends `f` and `s` of each chain's first cluster to the whole chain, and completes `isSeen`.
 * @param onConflict is given the values whose clusters show that a key has no order
 * @returns by value, the first value of its chain
 */
export function joinChains(
  columns: Columns,
  clusters: Clusters,
  onConflict: (key: number, values: readonly number[]) => void,
): Int32Array {
  const { kinds, keys, starts, valueCount } = columns;
  const { writer, f, s } = clusters;
  const conflict = (...values: number[]) => onConflict(keys[writer[values[0]!]!]!, values);
  const next = successors(columns, clusters, conflict);
  const heads = new Int32Array(valueCount).map((_, value) => value);
  const isReached = new Uint8Array(valueCount);
  for (let head = 0; head < valueCount; head++) {
    if (writer[head] === NONE || kinds[writer[head]!] === COMPARE_AND_SET) continue;
    let isSound = true;
    for (let value = next[head]!; value !== NONE; value = next[value]!) {
      isReached[value] = 1;
      if (!isSound) continue;
      isSound = Math.max(s[head]!, starts[writer[value]!]!) <= f[value]!;
      if (!isSound) conflict(value, head);
      else {
        heads[value] = head;
        f[head] = Math.min(f[head]!, f[value]!);
        s[head] = Math.max(s[head]!, s[value]!);
      }
    }
  }
  for (const value of next) if (value !== NONE && isReached[value] === 0) conflict(value);
  return heads;
}

/** Returns for each value the one that a compare-and-set has replaced it with, or {@link NONE}. */
function successors(
  { kinds, outcomes, expected, valueCount }: Columns,
  { writer, isSeen }: Clusters,
  conflict: (...values: number[]) => void,
): Int32Array {
  const next = new Int32Array(valueCount).fill(NONE);
  const isLink = (value: number) =>
    writer[value] !== NONE && kinds[writer[value]!] === COMPARE_AND_SET && expected[writer[value]!] !== NONE;
  const isLinked = new Uint8Array(valueCount);
  for (let last = 0; last < valueCount; last++) {
    if (!isLink(last) || (outcomes[writer[last]!] !== OK && isSeen[last] === 0)) continue;
    for (let value = last; isLink(value) && isLinked[value] === 0; value = expected[writer[value]!]!) {
      const before = expected[writer[value]!]!;
      isLinked[value] = 1;
      isSeen[before] = 1;
      if (next[before] === NONE) next[before] = value;
      else conflict(value, next[before]!);
    }
  }
  return next;
}
