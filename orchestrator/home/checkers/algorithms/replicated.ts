/**
 * Whether what clients saw of replicated entries can be explained. A read may be behind what other nodes have acknowledged; but it shows nothing that
 * nobody had asked for yet, and nothing older than what its own node has acknowledged.
 */

import type { ReadsResult } from '../../../model/checkers.ts';
import { FINAL_READER } from '../../../model/record.ts';
import { ABSENT, DELETE, type History, NONE, OK, operationAt, READ } from '../history/history.ts';
import { checkReads } from './reads.ts';

/** Every value is written at most once to an entry. */
export function checkReplicated(history: History): ReadsResult {
  const { kinds, outcomes, values, valueNames } = history;
  return checkReads(history, (rows) => {
    const writes = rows.filter((row) => kinds[row] !== READ && outcomes[row] !== ABSENT);
    return (read) => {
      const problem = problemOf(history, read, writes);
      const value = values[read]!;
      return problem && `gave ${value === NONE ? 'nothing' : JSON.stringify(valueNames[value])}, ${problem}`;
    };
  });
}

/** What is wrong with a read, in words; null when it was possible. */
function problemOf(history: History, read: number, writes: readonly number[]): string | null {
  const { kinds, values, starts, ends, outcomes, nodes, processes } = history;
  const value = values[read]!;
  // Nothing there: as before the first write, or after a delete.
  const isSource = (row: number) => (value === NONE ? kinds[row] === DELETE : values[row] === value);
  const sources = writes.filter((row) => isSource(row) && starts[row]! <= ends[read]!);
  if (value !== NONE && sources.length === 0) return 'which nobody had written yet';
  // The last of them that can have happened; what was never there was so before everything.
  const latest = sources.reduce((end, row) => Math.max(end, ends[row]!), Number.NEGATIVE_INFINITY);
  const isSeen = (row: number) => processes[read] === FINAL_READER || nodes[row] === nodes[read];
  const newer = writes.find(
    (row) =>
      outcomes[row] === OK && isSeen(row) && ends[row]! < starts[read]! && starts[row]! > latest && !isSource(row),
  );
  if (newer === undefined) return null;
  const { operation, value: written } = operationAt(history, newer);
  return `after the node had acknowledged the ${operation}${written === null ? '' : ` of ${JSON.stringify(written)}`}, which came later`;
}
