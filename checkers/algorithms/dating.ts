/** Finds when the entries that are not linearizable went wrong, without the search for a smallest window. */

import { FINAL_READER } from '../history/final_reads.ts';
import { type History, mayHaveWritten, NONE, operationAt } from '../history/history.ts';
import { occurrencesOf } from '../history/occurrences.ts';
import type { LinearizabilityResult, Mark, Operation, Violation } from '../types/findings.ts';
import { UNDECIDED, VIOLATED, Zones } from './zones.ts';

type Dates = Pick<LinearizabilityResult, 'occurrences' | 'isSeenOnlyAfterLoad'>;

/**
 * Dates each entry by a client's operation that contradicts earlier ones. If only the final reads show violations, the
 * entries are dated by their last write.
 * @param described the violations whose smallest window is known, which date the entries that needed a search
 */
export function dateViolations(
  history: History,
  keys: readonly number[],
  rowsOf: (key: number) => Int32Array,
  described: readonly Violation[],
  mark?: Mark,
): Dates {
  if (keys.length === 0) return {};
  const { processes, starts, keyNames } = history;
  const firstFinal = processes.subarray(0, history.length).indexOf(FINAL_READER);
  const zones = new Zones({ ...history, length: firstFinal < 0 ? history.length : firstFinal });
  const latest = (rows: Iterable<number>): Operation[] => {
    const [row] = [...rows].filter((each) => each !== NONE).sort((a, b) => starts[b]! - starts[a]!);
    return row === undefined ? [] : [operationAt(history, row)];
  };
  const dated = (operations: readonly Operation[], problem: string) => {
    for (const operation of operations) {
      const violation = described.find(({ key }) => key === operation.key);
      const isInWindow = violation?.window.some(
        ({ process, start }) => process === operation.process && start === operation.start,
      );
      mark?.('non-linearizable operation', operation, () =>
        isInWindow ? violation!.reason : `${problem} entry ${operation.key}`,
      );
    }
    return occurrencesOf(operations);
  };
  const seen = keys.flatMap((key) =>
    zones.verdicts[key] === VIOLATED
      ? latest(zones.conflict(key, rowsOf(key)).rows)
      : described.filter((violation) => violation.key === keyNames[key]).flatMap(seenByClient),
  );
  if (seen.length > 0) return { occurrences: dated(seen, 'it contradicts earlier operations on') };
  // An entry that needed a search and is not described may have been seen by a client.
  const isKnown = (key: number) =>
    zones.verdicts[key] !== UNDECIDED || described.some((one) => one.key === keyNames[key]);
  if (!keys.every(isKnown)) return {};
  const written = keys.flatMap((key) => latest(rowsOf(key).filter((row) => mayHaveWritten(history, row))));
  return {
    occurrences: dated(written, 'the read after the load contradicts the writes to'),
    isSeenOnlyAfterLoad: true,
  };
}

/** Returns the operation that cannot be explained, unless it is a final read. */
export function seenByClient({ window, impossible }: Violation): Operation[] {
  return window.slice(impossible, impossible + 1).filter(({ process }) => process !== FINAL_READER);
}
