/**
 * Checks the reads of replicated entries. A read may lag behind writes that other nodes acknowledged. It must not
 * return a value whose write has not begun, or one that is older than a write that its own node acknowledged.
 */

import { FINAL_READER } from '../history/final_reads.ts';
import { type History, mayHaveWritten, NONE, OK, operationAt, removes } from '../history/history.ts';
import type { Mark, ReadsResult } from '../types/findings.ts';
import { checkReads, type JudgeRead } from './reads.ts';

/** Checks every read. It assumes that each value is written to an entry at most once. */
export function checkReplicated(history: History, mark?: Mark): ReadsResult {
  const { values, valueNames } = history;
  const judgeKey = (rows: readonly number[]): JudgeRead => {
    const writes = rows.filter((row) => mayHaveWritten(history, row));
    return (read) => {
      const problem = whyImpossible(history, read, writes);
      const value = values[read]!;
      return problem && `gave ${value === NONE ? 'nothing' : JSON.stringify(valueNames[value])}, ${problem}`;
    };
  };
  return checkReads(history, judgeKey, mark);
}

/** Describes why a read is impossible. Null if it is possible. */
function whyImpossible(history: History, read: number, writes: readonly number[]): string | null {
  const { kinds, values, starts, ends, outcomes, nodes, processes } = history;
  const value = values[read]!;
  // A read finds nothing before the first write, or after a delete.
  const isSource = (row: number) => (value === NONE ? removes(kinds[row]) : values[row] === value);
  const sources = writes.filter((row) => isSource(row) && starts[row]! <= ends[read]!);
  if (value !== NONE && sources.length === 0) return 'which nobody had written yet';
  // The latest end of a write that explains the read. The initial absence precedes all operations.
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
