/** Checks the stored history of a run again, and compares the results with those that the run recorded. */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { ENTRY_MODELS } from '../../api/checkers.ts';
import { hasMask } from '../../basics/secrets/mask.ts';
import { finalEntries, type History, type NodeEntries, type Tally } from '../../checkers/index.ts';
import { CHECKERS, recordedResult } from '../inputs/checkers/list.ts';
import { readRunHistory } from '../inputs/history/files.ts';
import type { CheckerName, OwnCheckersSource } from '../model/checkers.ts';
import type { RunRecord } from '../model/record.ts';
import { FINAL_FILE } from './final_reads.ts';

export interface StoredHistoryResult {
  /** One sentence that describes the result. */
  readonly text: string;
  /** Whether the result equals the recorded one. */
  readonly same: boolean;
  /** The effect on the verdict. Set if the new result contradicts the metrics by which the rules judged the run. */
  readonly result?: 'fail' | 'inconclusive';
  /** The recorded result by its checker's name, completed by the fields that only the new one has. Set if both are the same. */
  readonly completed?: Readonly<Record<CheckerName, unknown>>;
}

/** Adds to the checkers' results what an older version did not record, such as the times of all lost writes. */
export function withCompletedCheckers(record: RunRecord, results: readonly StoredHistoryResult[]): RunRecord {
  if (record.checkers === undefined) return record;
  return { ...record, checkers: Object.assign({}, record.checkers, ...results.map(({ completed }) => completed)) };
}

/**
 * Runs every checker of the history that has a recorded result again, and compares the two results. Rejects if a file
 * cannot be read.
 * @param own the checkers of the manifest that the command was given; code that only run.json names is never run
 */
export async function recheckHistory(
  runDirectory: string,
  record: RunRecord,
  signal: AbortSignal,
  own?: OwnCheckersSource,
): Promise<StoredHistoryResult[]> {
  const checkers = CHECKERS.filter((checker) => checker.input !== 'nodes').filter(
    (checker) => recordedResult(record.checkers, checker) != null,
  );
  if (checkers.length === 0) return [];
  const history = await readRunHistory(runDirectory, signal);
  if (history.files === 0)
    return [{ text: 'the operations of this run cannot be checked again: its history was deleted', same: false }];
  const hasFinalReads = existsSync(join(runDirectory, FINAL_FILE));
  const { model, claims = {} } = record.checkers!;
  const hasEntries = ENTRY_MODELS.some((each) => each === model);
  const finalStates = hasFinalReads && hasEntries ? storedFinalStates(history) : [];
  const results: StoredHistoryResult[] = [];
  for (const checker of checkers) {
    if (checker.input === 'final reads' && !hasFinalReads) continue;
    if (checker.field !== undefined && own === undefined) {
      results.push({
        text: `the manifest's \`${checker.field}\` were not run again: name the manifest with --system`,
        same: false,
      });
      continue;
    }
    const again = await checker.check({ model, claims, own, history, finalStates, signal });
    const recorded = recordedResult(record.checkers, checker);
    const { found } = checker.tally(again);
    const compared = compare(checker.tally(again), checker.tally(recorded));
    const masked = Object.entries(own?.parameters ?? {}).find(([name, value]) => hasMask(name, value));
    if (checker.field !== undefined && masked !== undefined && !compared.same) {
      const text = `the recorded result of \`${checker.field}\` is kept, because the parameter ${masked[0]} is masked: with the masked value, the checks find ${found}`;
      results.push({ text, same: false });
      continue;
    }
    const completed = { [checker.name]: Object.assign({}, again, recorded) };
    results.push(compared.same && found > 0 ? { ...compared, completed } : compared);
  }
  return results;
}

/** A file of final reads without any read means that the final state was empty. */
function storedFinalStates(history: History): NodeEntries[] {
  const states = finalEntries(history);
  return states.length === 0 ? [{ node: 0, entries: new Map() }] : states;
}

/**
 * Compares a new result with the recorded one. A violation counts even if parts of the history are gone, but finding
 * none counts only if it is complete.
 */
function compare(now: Tally, then: Tally): StoredHistoryResult {
  const text = `checked ${now.checked} stored operations again: ${foundText(now)} ${now.noun}`;
  if (now.found === 0 && now.undecided != null)
    return { text: `the stored operations could not be checked again: ${now.undecided}`, same: false };
  if (now.found === 0 && now.checked < then.checked)
    return { text: `${text}, but the run had ${then.checked} operations: the others are gone`, same: false };
  if (now.found === then.found) return { text: `${text}, as recorded`, same: true };
  return {
    text: `${text}, but the run recorded ${foundText(then)}: the files or the checker have changed`,
    same: false,
    result: now.found > 0 ? 'fail' : 'inconclusive',
  };
}

function foundText({ found, isLowerBound }: Tally): string {
  return isLowerBound && found > 0 ? `at least ${found}` : String(found);
}
