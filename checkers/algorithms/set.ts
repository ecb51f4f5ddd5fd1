/** Checks entries that are each written once and never replaced, though they may be cleared. Every lost write then shows, so the count is exact. */

import { listText } from '../../basics/list_text.ts';
import { CLEAR, type History, NONE, OK, operationAt, READ, UNKNOWN } from '../history/history.ts';
import { isNode, nodeName } from '../history/nodes.ts';
import { occurrencesAt } from '../history/occurrences.ts';
import type { DurabilityResult, LostWrite, Mark, NodeEntries, ReadsResult } from '../types/findings.ts';
import { valuesText } from './ledger.ts';
import { checkReads, DESCRIBED_MAX, type JudgeRead, rowsByKey } from './reads.ts';

interface Loss {
  readonly state: NodeEntries;
  /** The acknowledged writes whose keys the node lacks, and the acknowledged deletes whose keys it has. */
  readonly rows: readonly number[];
}

/**
 * Counts the acknowledged writes whose keys are absent though nobody may have deleted them, and the acknowledged deletes whose
 * keys are back.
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
  const unknown = writeRows(history, UNKNOWN).filter((row) => history.kinds[row] !== CLEAR);
  const lostDeletes = rows.filter((row) => history.kinds[row] === CLEAR).length;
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
    ...(lostDeletes > 0 && { lostDeletes }),
    lost: rows.slice(0, DESCRIBED_MAX).map((row) => describe(history, row, state)),
    occurrences: occurrencesAt(history, rows),
  };
}

/** Returns the loss of each final state, the smallest first. */
function findLosses(history: History, finalStates: readonly NodeEntries[]): Loss[] {
  const binding = bindingRows(history).sort((a, b) => history.starts[a]! - history.starts[b]!);
  const isLost = (row: number, state: NodeEntries) => isStored(history, row, state) === (history.kinds[row] === CLEAR);
  return finalStates
    .map((state) => ({ state, rows: binding.filter((row) => isLost(row, state)) }))
    .sort((a, b) => a.rows.length - b.rows.length);
}

/** Returns the acknowledged writes and deletes that nothing may have undone. Of the deletes of one key, only the first. */
function bindingRows(history: History): number[] {
  const acknowledged = writeRows(history, OK);
  const { kinds, outcomes, starts, ends, processes } = history;
  if (!kinds.includes(CLEAR)) return acknowledged;
  const precedes = (one: number, other: number) =>
    ends[one]! < starts[other]! || (outcomes[one] === OK && processes[one] === processes[other] && one < other);
  return rowsByKey(history).flatMap((rows) => {
    const deletes = rows.filter((row) => kinds[row] === CLEAR);
    const writes = rows.filter((row) => kinds[row] !== CLEAR && kinds[row] !== READ);
    const lasting = (own: number[], others: number[]) =>
      own.filter((row) => outcomes[row] === OK && others.every((other) => precedes(other, row)));
    return [...lasting(writes, deletes), ...lasting(deletes, writes).slice(0, 1)];
  });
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
    ({ state, rows }) =>
      `${isNode(state.node) ? `node ${state.node}` : 'one copy'} is missing ${rows.length || 'none'}`,
  );
  return `${listText(lacks)} of the acknowledged writes, and it is unknown whose data will survive`;
}

function describe(history: History, row: number, state: NodeEntries): LostWrite {
  const operation = operationAt(history, row);
  if (history.kinds[row] === CLEAR) {
    const where = isNode(state.node) ? `node ${state.node} holds it` : 'it is there';
    const reason = `${nodeName(operation.node)} acknowledged the delete of ${operation.key}, but ${where} after the load`;
    return { operation, found: state.entries.get(operation.key!)!, reason };
  }
  const reason = `${nodeName(operation.node)} acknowledged ${operation.key}, but ${isNode(state.node) ? `it is missing from node ${state.node}` : 'it is missing'} after the load`;
  return { operation, found: null, reason };
}

/** Finds entries that nobody wrote, and entries whose value is not the one that was written. */
export function checkSetValues(history: History, mark?: Mark): ReadsResult {
  const { kinds, values, valueNames } = history;
  let unwritten = 0;
  /** What was read instead, by the row of the write. */
  const altered = new Map<number, string>();
  const judgeKey = (rows: readonly number[]): JudgeRead => {
    const write = rows.find((row) => kinds[row] !== READ && kinds[row] !== CLEAR);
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
