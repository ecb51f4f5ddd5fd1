/** Checks that every acknowledged write is still there, or was replaced by a write that may have come after it. */

import {
  COMPARE_AND_SET,
  CREATE,
  clockReason,
  type History,
  mayHaveWritten,
  NONE,
  OK,
  operationAt,
  READ,
  removes,
} from '../history/history.ts';
import { nodeName } from '../history/nodes.ts';
import { occurrencesAt } from '../history/occurrences.ts';
import type { DurabilityResult, LostWrite, Mark } from '../types/findings.ts';

/** A result describes this many lost writes, and only counts the others. */
const DESCRIBED_MAX = 20;

/**
 * Compares the history with the final state: the value of each key, read linearizably after the load.
 *
 * An acknowledged create, update or compare-and-set survives if its entry holds its value, or if the final value (or absence) may be
 * newer: some write of that value, or some delete, that may have happened, did not end before the acknowledged write began. An
 * acknowledged delete survives if the entry is gone, or if a create and a write of the final value may have come after
 * it.
 *
 * This is weaker than linearizability with a final read, but it names the missing write. Of consecutive lost writes
 * only the last is reported, since it would have replaced the others.
 */
export function checkDurability(
  history: History,
  finalState: ReadonlyMap<string, string>,
  mark?: Mark,
): DurabilityResult {
  const begin = performance.now();
  const reason = clockReason(history);
  const { writes, lost } = reason === null ? findLost(history, finalState) : { writes: 0, lost: [] };
  for (const row of lost)
    mark?.('lost write', operationAt(history, row), () => describe(history, row, finalState).reason);
  return {
    durable: reason === null ? lost.length === 0 : 'unknown',
    reason,
    writes,
    keys: history.keyCount,
    seconds: (performance.now() - begin) / 1000,
    lostWrites: lost.length,
    lost: lost.slice(0, DESCRIBED_MAX).map((row) => describe(history, row, finalState)),
    occurrences: occurrencesAt(history, lost),
  };
}

function findLost(history: History, finalState: ReadonlyMap<string, string>): { writes: number; lost: number[] } {
  const { length, kinds, outcomes, keys, starts, ends, keyCount } = history;
  const replacedUntil = latestReplacements(history, finalState);
  const lost: number[] = [];
  /** By key: latest start of a lost write. */
  const lastLost = new Float64Array(keyCount).fill(Number.NEGATIVE_INFINITY);
  let writes = 0;
  for (let row = 0; row < length; row++) {
    if (outcomes[row] !== OK || kinds[row] === READ) continue;
    writes++;
    const key = keys[row]!;
    const until = removes(kinds[row]) ? replacedUntil.deletes[key]! : replacedUntil.writes[key]!;
    if (starts[row]! <= until) continue;
    lost.push(row);
    if (starts[row]! > lastLost[key]!) lastLost[key] = starts[row]!;
  }
  return { writes, lost: lost.filter((row) => ends[row]! >= lastLost[keys[row]!]!) };
}

/**
 * Returns for each key the latest time at which a write, and a delete, may have started and still be replaced by the
 * final value.
 */
function latestReplacements(
  history: History,
  finalState: ReadonlyMap<string, string>,
): { writes: Float64Array; deletes: Float64Array } {
  const { length, kinds, keys, values, expected, ends, keyCount, keyNames, valueNames } = history;
  const found = keyNames.map((name) => finalState.get(name));
  const writes = new Float64Array(keyCount).fill(Number.NEGATIVE_INFINITY);
  const deletes = writes.slice();
  const creates = writes.slice();
  for (let row = 0; row < length; row++) {
    const key = keys[row]!;
    const kind = kinds[row]!;
    if (key === NONE || !mayHaveWritten(history, row)) continue;
    const isSource = removes(kind) ? found[key] === undefined : valueNames[values[row]!] === found[key];
    if (isSource && ends[row]! > writes[key]!) writes[key] = ends[row]!;
    const mayCreate = kind === CREATE || (kind === COMPARE_AND_SET && expected[row] === NONE);
    if (mayCreate && ends[row]! > creates[key]!) creates[key] = ends[row]!;
  }
  // An entry that exists after a delete must have been created again, and its final value written.
  for (let key = 0; key < keyCount; key++)
    deletes[key] = found[key] === undefined ? Number.POSITIVE_INFINITY : Math.min(writes[key]!, creates[key]!);
  return { writes, deletes };
}

function describe(history: History, row: number, finalState: ReadonlyMap<string, string>): LostWrite {
  const operation = operationAt(history, row);
  const found = finalState.get(operation.key ?? '') ?? null;
  const wrote = operation.value === null ? '' : ` of ${JSON.stringify(operation.value)}`;
  const kind = removes(history.kinds[row]) ? 'delete' : operation.operation.replaceAll('_', '-');
  const holds = found === null ? 'is missing, and it was not deleted later' : `holds ${JSON.stringify(found)}`;
  return {
    operation,
    found,
    reason: `the ${kind}${wrote} by process ${operation.process} was acknowledged by ${nodeName(operation.node)}, but entry ${operation.key} ${holds}`,
  };
}
