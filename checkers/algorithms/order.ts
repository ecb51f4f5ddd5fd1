/** Sorts and groups rows. They are nearly sorted already, since a history's file lists operations by their end. */
import { zeroedInt32s } from './zeroed.ts';

/**
 * Sorts the first `count` numbers stably by their entries in `by`. It uses insertion sort while the numbers are near
 * their places, and otherwise the built-in sort, so that the worst case is log-linear.
 */
export function sortBy(numbers: Int32Array, count: number, by: Float64Array): void {
  let movesLeft = count * 16;
  for (let index = 1; index < count; index++) {
    const number = numbers[index]!;
    const position = by[number]!;
    let place = index;
    for (; place > 0 && by[numbers[place - 1]!]! > position; place--) numbers[place] = numbers[place - 1]!;
    numbers[place] = number;
    movesLeft -= index - place;
    if (movesLeft < 0) {
      // Subtraction would give NaN for two infinite ends.
      numbers.subarray(0, count).sort((a, b) => (by[a]! < by[b]! ? -1 : by[a]! > by[b]! ? 1 : 0));
      return;
    }
  }
}

/** Rows of each key, in the order of the history: those of key `k` are `rows[offsets[k]] … rows[offsets[k + 1] - 1]`. */
export interface RowsByKey {
  readonly offsets: Int32Array;
  readonly rows: Int32Array;
}

export function rowsOf({ offsets, rows }: RowsByKey, key: number): Int32Array {
  return rows.subarray(offsets[key]!, offsets[key + 1]!);
}

/** Groups the rows by a counting sort, without those whose key is negative. Threads can share the result. */
export function groupByKey(keys: Int32Array, keyCount: number): RowsByKey {
  const offsets = new Int32Array(new SharedArrayBuffer((keyCount + 1) * 4));
  for (let row = 0; row < keys.length; row++) if (keys[row]! >= 0) offsets[keys[row]! + 1]!++;
  for (let key = 0; key < keyCount; key++) offsets[key + 1]! += offsets[key]!;
  const rows = new Int32Array(new SharedArrayBuffer(offsets[keyCount]! * 4));
  const next = offsets.slice(0, keyCount);
  for (let row = 0; row < keys.length; row++) if (keys[row]! >= 0) rows[next[keys[row]!]!++] = row;
  return { offsets, rows };
}

/** Returns the indices of `times`, from that of the earliest to that of the latest. */
export function ascending(times: Float64Array): Int32Array {
  const indices = zeroedInt32s(times.length);
  for (let index = 0; index < indices.length; index++) indices[index] = index;
  sortBy(indices, indices.length, times);
  return indices;
}
