/** Checks entries that are each written once and never replaced. Every lost write then shows, so the count is exact. */

import { listText } from '../../basics/list_text.ts';
import { type History, NONE, OK, operationAt, READ, UNKNOWN } from '../history/history.ts';
import { isNode, nodeName } from '../history/nodes.ts';
import { occurrencesAt } from '../history/occurrences.ts';
import type { DurabilityResult, LostWrite, Mark, NodeEntries, ReadsResult } from '../types/findings.ts';
import { valuesText } from './ledger.ts';
import { checkReads, DESCRIBED_MAX, type JudgeRead } from './reads.ts';

interface Loss {
  readonly state: NodeEntries;
  /** The acknowledged writes whose keys the node lacks. */
  readonly rows: readonly number[];
}

/**
 * Counts the acknowledged writes whose keys are absent.
 *
 * Several final states are those of nodes of which any may prevail, such as two leaders. If they lack different writes,
 * the smallest loss is a lower bound; if that is none, nothing is concluded.
 */
export function checkSet(history: History, finalStates: readonly NodeEntries[], mark?: Mark): DurabilityResult {
  const begin = performance.now();
  const losses = findLosses(history, finalStates);
  const { state, rows } = losses[0]!;
  const isExact = losses.every(
    (loss) => loss.rows.length === rows.length && loss.rows.every((row, at) => row === rows[at]),
  );
  const isOpen = !isExact && rows.length === 0;
  const unknown = writeRows(history, UNKNOWN);
  for (const row of rows) mark?.('lost write', operationAt(history, row), () => describe(history, row, state).reason);
  return {
    durable: isOpen ? 'unknown' : rows.length === 0,
    reason: isOpen ? disagreement(losses) : null,
    writes: writeRows(history, OK).length,
    keys: history.keyCount,
    seconds: (performance.now() - begin) / 1000,
    lostWrites: rows.length,
    isExact,
    unknownWrites: unknown.length,
    unknownStored: unknown.filter((row) => isStored(history, row, state)).length,
    lost: rows.slice(0, DESCRIBED_MAX).map((row) => describe(history, row, state)),
    occurrences: occurrencesAt(history, rows),
  };
}

/** Returns the loss of each final state, the smallest first. */
function findLosses(history: History, finalStates: readonly NodeEntries[]): Loss[] {
  const acknowledged = writeRows(history, OK).sort((a, b) => history.starts[a]! - history.starts[b]!);
  return finalStates
    .map((state) => ({ state, rows: acknowledged.filter((row) => !isStored(history, row, state)) }))
    .sort((a, b) => a.rows.length - b.rows.length);
}

function writeRows({ length, kinds, outcomes }: History, outcome: number): number[] {
  const rows: number[] = [];
  for (let row = 0; row < length; row++) if (kinds[row] !== READ && outcomes[row] === outcome) rows.push(row);
  return rows;
}

function isStored({ keys, keyNames }: History, row: number, { entries }: NodeEntries): boolean {
  return keys[row] !== NONE && entries.has(keyNames[keys[row]!]!);
}

function disagreement(losses: readonly Loss[]): string {
  const lacks = losses.map(
    ({ state, rows }) => `${isNode(state.node) ? `node ${state.node}` : 'one copy'} lacks ${rows.length || 'none'}`,
  );
  return `of the acknowledged writes ${listText(lacks)}, and it is unknown whose data will survive`;
}

function describe(history: History, row: number, state: NodeEntries): LostWrite {
  const operation = operationAt(history, row);
  const reason = `${nodeName(operation.node)} acknowledged ${operation.key}, but ${isNode(state.node) ? `node ${state.node} lacks it` : 'it is missing'} after the load`;
  return { operation, found: null, reason };
}

/** Finds entries that nobody wrote, and entries whose value is not the one that was written. */
export function checkSetValues(history: History, mark?: Mark): ReadsResult {
  const { kinds, values, valueNames } = history;
  let unwritten = 0;
  /** What was read instead, by the row of the write. */
  const altered = new Map<number, string>();
  const judgeKey = (rows: readonly number[]): JudgeRead => {
    const write = rows.find((row) => kinds[row] !== READ);
    return (read) => {
      if (values[read] === NONE || (write !== undefined && values[read] === values[write])) return null;
      const gave = `gave ${valuesText(valueNames[values[read]!]!)}`;
      if (write === undefined) {
        unwritten += 1;
        return `${gave}, but nobody wrote this entry`;
      }
      altered.set(write, gave);
      return `${gave}, but ${JSON.stringify(valueNames[values[write]!])} was written`;
    };
  };
  const result = checkReads(history, judgeKey, mark);
  for (const [row, gave] of altered)
    mark?.('altered write', operationAt(history, row), () => `a read of this entry ${gave}`);
  return { ...result, unwritten, alteredWrites: occurrencesAt(history, [...altered.keys()]) };
}
