/** The final reads: operations at the end of a history that show what the nodes hold after the clients have finished. */
import type { NodeEntries } from '../types/findings.ts';
import { type History, historyOf, operationAt, READ } from './history.ts';

/** The process number of the final reads. The number of a client is never negative. */
export const FINAL_READER = -1;

/** Names a process for use in a sentence. */
export function processName(process: number): string {
  return process === FINAL_READER ? 'the final reader' : `process ${process}`;
}

/** Returns a history without its first `count` operations, and without the final reads of keys that only they used. */
export function withoutFirst(history: History, count: number): History {
  const { length, keys, processes } = history;
  const rows = Array.from({ length: length - count }, (_, index) => count + index);
  const earlyKeys = new Set(keys.subarray(0, count));
  for (const row of rows) if (processes[row] !== FINAL_READER) earlyKeys.delete(keys[row]!);
  return historyOf(rows.filter((row) => !earlyKeys.has(keys[row]!)).map((row) => operationAt(history, row)));
}

/** Collects the entries of each node that has final reads. A key without a final read counts as missing at that node. */
export function finalEntries(history: History): NodeEntries[] {
  const byNode = new Map<number, Map<string, string>>();
  for (let row = 0; row < history.length; row++) {
    if (history.processes[row] !== FINAL_READER || history.kinds[row] !== READ) continue;
    const { node, key, value, outcome } = operationAt(history, row);
    if (outcome === 'unknown') continue;
    if (!byNode.has(node)) byNode.set(node, new Map());
    if (value !== null) byNode.get(node)!.set(key!, value);
  }
  return [...byNode].map(([node, entries]) => ({ node, entries }));
}
