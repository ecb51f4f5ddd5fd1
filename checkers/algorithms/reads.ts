/** The loop shared by the checkers that judge each read separately against the other operations on its key. */

import { FINAL_READER } from '../history/final_reads.ts';
import { clockReason, type History, NONE, operationAt, READ, UNKNOWN } from '../history/history.ts';
import { atNode } from '../history/nodes.ts';
import { occurrencesAt } from '../history/occurrences.ts';
import type { ImpossibleRead, Mark, ReadsResult } from '../types/findings.ts';

/** A result describes this many cases, and only counts the others. */
export const DESCRIBED_MAX = 20;

/** Describes why a read is impossible: "gave 3, and only 4 was possible". Null if it is possible. */
export type JudgeRead = (read: number) => string | null;

/** @param judgeKey called once for each key, with its rows */
export function checkReads(
  history: History,
  judgeKey: (rows: readonly number[]) => JudgeRead,
  mark?: Mark,
): ReadsResult {
  const begin = performance.now();
  const reason = clockReason(history);
  const impossible: ImpossibleRead[] = [];
  const ofClients: number[] = [];
  let reads = 0;
  let count = 0;
  for (const rows of reason === null ? rowsByKey(history) : []) {
    const judgeRead = judgeKey(rows);
    for (const row of rows) {
      if (history.kinds[row] !== READ || history.outcomes[row] === UNKNOWN) continue;
      reads += 1;
      const problem = judgeRead(row);
      if (problem === null) continue;
      count += 1;
      const operation = operationAt(history, row);
      const describe = () => `the read of ${operation.key}${atNode(operation.node)} ${problem}`;
      if (operation.process !== FINAL_READER) {
        ofClients.push(row);
        mark?.('impossible read', operation, describe);
      }
      // The keys are judged one after the other, and the earliest reads of all keys are described.
      if (impossible.length === DESCRIBED_MAX && history.starts[row]! >= impossible.at(-1)!.operation.start) continue;
      impossible.push({ operation, reason: describe() });
      impossible.sort((a, b) => a.operation.start - b.operation.start).splice(DESCRIBED_MAX);
    }
  }
  return {
    possible: reason === null ? count === 0 : 'unknown',
    reason,
    operations: history.length,
    keys: history.keyCount,
    reads,
    seconds: (performance.now() - begin) / 1000,
    impossibleReads: count,
    impossible,
    occurrences: occurrencesAt(history, ofClients),
  };
}

export function rowsByKey({ length, keys, keyCount }: History): readonly (readonly number[])[] {
  const rows: number[][] = Array.from({ length: keyCount }, () => []);
  for (let row = 0; row < length; row++) if (keys[row] !== NONE) rows[keys[row]!]!.push(row);
  return rows;
}
