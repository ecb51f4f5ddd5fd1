/** Says in one sentence why the operations of a window have no order. */

import { processName } from '../history/final_reads.ts';
import {
  ABSENT,
  COMPARE_AND_SET,
  CREATE,
  type History,
  mayHaveWritten,
  NONE,
  OK,
  READ,
  REFUSED,
  removes,
  UNKNOWN,
} from '../history/history.ts';
import { atNode } from '../history/nodes.ts';

/** The verb for each kind of operation up to `read`, indexed by its number. */
const PAST_TENSE = ['wrote', 'wrote', 'deleted', 'read'];

/**
 * Returns the index of the operation to blame: the last that observed the value, or else the last write. Any would do,
 * since the rest has an order without it.
 */
export function blamedIndex({ kinds, outcomes, starts }: History, rows: readonly number[]): number {
  const weight = (row: number) => {
    if (outcomes[row] === UNKNOWN || kinds[row] === CREATE) return 0;
    return kinds[row] === READ || kinds[row] === COMPARE_AND_SET || outcomes[row] === ABSENT ? 2 : 1;
  };
  let best = 0;
  for (const [index, row] of rows.entries()) {
    const ahead = weight(row) - weight(rows[best]!);
    if (ahead > 0 || (ahead === 0 && starts[row]! >= starts[rows[best]!]!)) best = index;
  }
  return best;
}

/**
 * Explains a violation in one sentence.
 * @param all the rows of the key
 * @param window the rows that have no order
 * @param impossible the row to blame
 */
export function explainViolation(
  history: History,
  all: Int32Array,
  window: readonly number[],
  impossible: number,
): string {
  const said = `${processName(history.processes[impossible]!)}${atNode(history.nodes[impossible]!)} ${did(history, impossible)}`;
  const unwritten = unwrittenText(history, all, impossible);
  if (unwritten !== undefined) return `${said}${unwritten}`;
  const these =
    window.length === 1
      ? 'it is not possible in any order'
      : `these ${window.length} operations are not possible in any order`;
  return `${said}${contextText(history, window, impossible)}: ${these}`;
}

/** Returns a clause for an operation that found a value which nobody had written, and otherwise undefined. */
function unwrittenText(history: History, all: Int32Array, row: number): string | undefined {
  const { kinds, outcomes, values, expected, starts, ends } = history;
  const isRead = kinds[row] === READ;
  const found = isRead ? values[row]! : expected[row]!;
  if (outcomes[row] !== OK || found === NONE) return undefined;
  const name = quoted(history, found);
  const attempts = all.filter((other) => other !== row && kinds[other] !== READ && values[other] === found);
  const writes = attempts.filter((other) => mayHaveWritten(history, other));
  if (attempts.length === 0) return isRead ? ', which nobody wrote' : `, but nobody wrote ${name}`;
  if (writes.length === 0) return `, but the compare-and-set that would have written ${name} was refused`;
  if (writes.some((write) => starts[write]! <= ends[row]!)) return undefined;
  return isRead ? ' before its write began' : ` before the write of ${name} began`;
}

/** Names the last operation that ended before the impossible one began, or else one that replaced the same value. */
function contextText(history: History, window: readonly number[], row: number): string {
  const { kinds, outcomes, expected, starts, ends, processes } = history;
  const clause = (other: number) => `${processName(processes[other]!)} ${did(history, other)}`;
  const [earlier] = window.filter((other) => ends[other]! < starts[row]!).sort((a, b) => ends[b]! - ends[a]!);
  if (earlier !== undefined) return ` after ${clause(earlier)}`;
  const hasReplaced = (each: number) => kinds[each] === COMPARE_AND_SET && outcomes[each] === OK;
  const rival = window.find((other) => other !== row && hasReplaced(other) && expected[other] === expected[row]);
  return hasReplaced(row) && rival !== undefined ? ` while ${clause(rival)}` : '';
}

function did(history: History, row: number): string {
  const { kinds, outcomes, values, expected } = history;
  if (outcomes[row] === ABSENT) return 'found no entry';
  if (removes(kinds[row])) return 'deleted the entry';
  const value = quoted(history, values[row]!);
  if (kinds[row] !== COMPARE_AND_SET) return `${PAST_TENSE[kinds[row]!]} ${value}`;
  if (expected[row] === NONE) return outcomes[row] === REFUSED ? 'found an entry' : `created the entry as ${value}`;
  const old = quoted(history, expected[row]!);
  return outcomes[row] === REFUSED ? `was told that the entry did not hold ${old}` : `replaced ${old} with ${value}`;
}

function quoted({ valueNames }: History, value: number): string {
  return JSON.stringify(valueNames[value]);
}
