/** Checks entries that are written once and never change, such as the inputs that final transactions have spent. */

import { type History, OK, operationAt, READ } from '../history/history.ts';
import { occurrencesAt } from '../history/occurrences.ts';
import type { DurabilityResult, LostWrite, Mark } from '../types/findings.ts';
import { DESCRIBED_MAX } from './reads.ts';

/** Separates the values of an entry that has several. */
const SEPARATOR = '\0';

/** Adds a value that was read to those already known for an entry. */
export function withValue(known: string | undefined, value: string): string {
  return known === undefined ? value : [...new Set([...known.split(SEPARATOR), value])].sort().join(SEPARATOR);
}

/** Returns the value or the values of an entry, quoted. */
export function valuesText(values: string): string {
  return JSON.stringify(values.replaceAll(SEPARATOR, ' and '));
}

/**
 * Checks that no entry has two values, and that every acknowledged write is stored unchanged. Of two acknowledged
 * writes that conflict, one therefore counts as lost, whatever their order.
 */
export function checkLedger(history: History, finalState: ReadonlyMap<string, string>, mark?: Mark): DurabilityResult {
  const begin = performance.now();
  const lost: LostWrite[] = [];
  const lostRows: number[] = [];
  let writes = 0;
  let lostWrites = 0;
  for (let row = 0; row < history.length; row++) {
    if (history.outcomes[row] !== OK) continue;
    const isWrite = history.kinds[row] !== READ;
    if (isWrite) writes += 1;
    const operation = operationAt(history, row);
    const { key, value, node } = operation;
    const found = finalState.get(key!) ?? null;
    // The history has the final reads of all nodes, so a read may differ from this node's final state.
    const values = isWrite || found === null ? found : (value ?? found).split(SEPARATOR).reduce(withValue, found);
    const isIntact = isWrite ? found === value : !values?.includes(SEPARATOR);
    if (isIntact) continue;
    lostWrites += 1;
    const stored = values === null ? 'nothing' : valuesText(values);
    const reason = isWrite
      ? `node ${node} acknowledged ${JSON.stringify(value)} for ${key}, but ${stored} is stored`
      : `${key} was written twice: ${stored}`;
    if (lostWrites <= DESCRIBED_MAX) lost.push({ operation, found, reason });
    if (!isWrite) continue;
    lostRows.push(row);
    mark?.('lost write', operation, () => reason);
  }
  const seconds = (performance.now() - begin) / 1000;
  const found = { lostWrites, lost, occurrences: occurrencesAt(history, lostRows) };
  return { durable: lostWrites === 0, reason: null, writes, keys: history.keyCount, seconds, ...found };
}
