/** Entries that are written once and never change, such as the inputs that final transactions have spent. */
import type { DurabilityResult, LostWrite } from '../../../model/checkers.ts';
import { type History, OK, operationAt, READ } from '../history/history.ts';
import { DESCRIBED_MAX } from './reads.ts';

/** Between the values of an entry that is stored with several. */
const BETWEEN = '\0';

/** The value of an entry that was read again. */
export function withValue(known: string | undefined, value: string): string {
  return known === undefined ? value : [...new Set([...known.split(BETWEEN), value])].sort().join(BETWEEN);
}

/** No entry may have two values, whatever clients were told. Every acknowledged write has to be there as it was written. So of two acknowledged rivals one is lost, whatever their order. */
export function checkLedger(history: History, finalState: ReadonlyMap<string, string>): DurabilityResult {
  const begin = performance.now();
  const lost: LostWrite[] = [];
  let writes = 0;
  let lostWrites = 0;
  for (let row = 0; row < history.length; row++) {
    if (history.outcomes[row] !== OK) continue;
    const isWrite = history.kinds[row] !== READ;
    if (isWrite) writes += 1;
    const operation = operationAt(history, row);
    const { key, value, node } = operation;
    const found = finalState.get(key!) ?? null;
    // The last reads of all nodes are in the history, so a read may have another value than this node.
    const values = isWrite || found === null ? found : (value ?? found).split(BETWEEN).reduce(withValue, found);
    if ((isWrite ? found === value : !values?.includes(BETWEEN)) || lostWrites++ >= DESCRIBED_MAX) continue;
    const stored = values === null ? 'nothing' : JSON.stringify(values.replaceAll(BETWEEN, ' and '));
    lost.push({
      operation,
      found,
      reason: !isWrite
        ? `${key} was written twice: ${stored}`
        : `node ${node} acknowledged ${JSON.stringify(value)} for ${key}, but ${stored} is stored`,
    });
  }
  const seconds = (performance.now() - begin) / 1000;
  return { durable: lostWrites === 0, reason: null, writes, keys: history.keyCount, seconds, lostWrites, lost };
}
