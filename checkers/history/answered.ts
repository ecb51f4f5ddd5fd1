/** Finds histories that prove nothing: without an acknowledged write none can be lost, and no read can be stale. */
import { counted } from '../../basics/counted.ts';
import type { HistoryInput, NoResult } from '../checker.ts';
import { FINAL_READER } from './final_reads.ts';
import { ABSENT, type History, OK, READ, REFUSED, TAKE, TRANSACTION } from './history.ts';

/** At least this many of the attempted writes must be acknowledged, and at least the share below. */
const WORKLOAD_WRITES_MIN = 20;
const WORKLOAD_SHARE_MIN = 0.05;

/** Returns how many writes must be acknowledged if the clients began this many operations. */
function requiredWrites(clients: History, operations: number, isReader: HistoryInput['isReader']): number {
  // A refused write does not count against the system: under contention, most writes are refused.
  let others = 0;
  for (let row = 0; row < clients.length; row++) {
    if (clients.processes[row] === FINAL_READER || isReader?.(clients.processes[row]!)) continue;
    if (!does(clients, row, 'writes') || clients.outcomes[row] === REFUSED) others++;
  }
  return Math.max(WORKLOAD_WRITES_MIN, Math.ceil(WORKLOAD_SHARE_MIN * (operations - others)));
}

/** Returns the problem of a history in which too few writes were acknowledged, or undefined if there are enough. */
export function withoutWrites({ history, attempted, isReader }: HistoryInput): NoResult | undefined {
  const writesMin = attempted === undefined ? 1 : requiredWrites(history, attempted, isReader);
  const outcomes = clientOutcomes(history, 'writes');
  const acknowledged = outcomes.get(OK) ?? 0;
  if (acknowledged >= writesMin) return undefined;
  if (acknowledged > 0)
    return {
      problem: `only ${counted(acknowledged, 'write was', 'writes were')} acknowledged, and a pass needs ${writesMin}`,
      lacks: 'writes',
    };
  if (outcomes.size === 0) return { problem: 'the load writes nothing', isNotAsked: true };
  return { problem: 'no write of the load was acknowledged, so there is nothing to check' };
}

/** Returns the problem of a history in which no read of a client was answered, or undefined if one was. */
export function withoutReads(history: History): NoResult | undefined {
  const outcomes = clientOutcomes(history, 'reads');
  if (outcomes.has(OK) || outcomes.has(ABSENT)) return undefined;
  if (outcomes.size === 0) return { problem: 'the load reads nothing', isNotAsked: true };
  return { problem: 'no read of the load was answered, so there is nothing to check' };
}

/** Counts each outcome among the clients' reads or writes, without the final reads. */
function clientOutcomes(history: History, of: 'reads' | 'writes'): Map<number, number> {
  const { length, outcomes, processes } = history;
  const found = new Map<number, number>();
  for (let row = 0; row < length; row++)
    if (processes[row] !== FINAL_READER && does(history, row, of))
      found.set(outcomes[row]!, (found.get(outcomes[row]!) ?? 0) + 1);
  return found;
}

/** Whether the operation reads, or writes. A transaction may do both. */
function does({ kinds, steps }: History, row: number, what: 'reads' | 'writes'): boolean {
  const wantsReads = what === 'reads';
  if (kinds[row] !== TRANSACTION) return (kinds[row] === READ || kinds[row] === TAKE) === wantsReads;
  for (let step = steps.offsets[row]!; step < steps.offsets[row + 1]!; step++)
    if ((steps.isRead[step] === 1) === wantsReads) return true;
  return false;
}
