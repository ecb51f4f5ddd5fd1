/** Converts the rows of a history into the transactions that the checker takes. */

import type { IsolationLevel } from '../../api/claims.ts';
import { FINAL_READER } from '../history/final_reads.ts';
import { type History, TRANSACTION } from '../history/history.ts';
import { valuesOf } from '../history/steps.ts';
import { NONE } from '../history/value_numbers.ts';
import { OPERATION_OUTCOMES } from '../types/findings.ts';
import type { ListStep, Transaction } from '../types/transactions.ts';
import { LEVELS } from './levels.ts';

/**
 * Reads of the same list share one array, so that long histories fit into memory.
 * @param isolation if it is about sessions and the history names none, each client is one
 */
export function toTransactions(history: History, isolation?: IsolationLevel): Transaction[] {
  const { steps, sessions, keyNames, valueNames } = history;
  const lists = new Array<readonly string[] | undefined>(steps.listLengths.length);
  const stepAt = (step: number): ListStep => {
    const key = keyNames[steps.keys[step]!]!;
    const item = steps.items[step]!;
    if (steps.isRead[step] === 0) return ['append', key, valueNames[item]!];
    if (item === NONE) return ['read', key, null];
    lists[item] ??= valuesOf(steps, item).map((value) => valueNames[value]!);
    return ['read', key, lists[item]];
  };
  const areClientsSessions = isolation !== undefined && LEVELS[isolation].order === 'process' && sessions.size === 0;
  const transactions: Transaction[] = [];
  for (let row = 0; row < history.length; row++) {
    if (history.kinds[row] !== TRANSACTION) continue;
    const first = steps.offsets[row]!;
    const end = history.ends[row]!;
    const process = history.processes[row]!;
    transactions.push({
      id: row + 1,
      process,
      session: areClientsSessions && process !== FINAL_READER ? [process, row] : sessions.get(row),
      outcome: OPERATION_OUTCOMES[history.outcomes[row]!] as Transaction['outcome'],
      start: history.starts[row]!,
      end: Number.isFinite(end) ? end : null,
      node: history.nodes[row]!,
      steps: Array.from({ length: steps.offsets[row + 1]! - first }, (_, index) => stepAt(first + index)),
    });
  }
  return transactions;
}
