/** Judges the history of a run again, from its directory: does it still give the result that was recorded, and exported as metrics? */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { type DurabilityResult, lostText } from '../../model/checkers.ts';
import { RUN_FILES, type RunRecord } from '../../model/record.ts';
import type { Verdict } from '../../model/verdict.ts';
import { checkLinearizability } from '../../verdict/checkers/linearizability.ts';
import { MODELS } from '../../verdict/checkers/models.ts';
import { readHistory } from '../../verdict/checkers/read_history.ts';
import { FINAL_FILE, storedFinalStates, worstDurability } from './final_reads.ts';

export interface StoredHistoryResult {
  /** One sentence. */
  readonly text: string;
  /** Whether it is what the record says. */
  readonly same: boolean;
  /** What it makes of the run: the rules judge what was exported then, and that is refuted. */
  readonly result?: 'fail' | 'inconclusive';
}

/** The verdict, as far as the stored history does not refute it. An interrupted run stays what it is. */
export function withStoredHistory(
  verdict: Verdict,
  results: readonly StoredHistoryResult[],
  record: RunRecord,
): Verdict {
  if (record.interrupted !== undefined) return verdict;
  const textsOf = (wanted: Verdict['result']) =>
    results.filter(({ result }) => result === wanted).map(({ text }) => text);
  const failing = textsOf('fail');
  const open = textsOf('inconclusive');
  if (failing.length + open.length === 0) return verdict;
  const fails = verdict.result === 'fail' || failing.length > 0;
  const failures = (verdict.failures ?? 0) + failing.length;
  // Those that make it fail are the first ones.
  return {
    ...verdict,
    result: fails ? 'fail' : 'inconclusive',
    failures,
    reasons: [...failing, ...verdict.reasons, ...open],
  };
}

/** Empty where the run has no result to compare with. Rejects with what is wrong with a file that cannot be read. */
export async function recheckHistory(
  runDirectory: string,
  record: RunRecord,
  signal: AbortSignal,
): Promise<StoredHistoryResult[]> {
  const { model = 'register', linearizability = null, reads = null, durability = null } = record.checkers ?? {};
  if (linearizability === null && reads === null && durability === null) return [];
  const files = globSync(join(RUN_FILES.history, '*.ndjson'), { cwd: runDirectory }).map((file) =>
    join(runDirectory, file),
  );
  if (files.length === 0)
    return [{ text: 'the operations of this run cannot be checked again: its history was deleted', same: false }];
  const history = await readHistory(files, signal);
  const results: StoredHistoryResult[] = [];
  if (reads !== null) {
    const again = MODELS[model].reads!(history);
    const now = again.impossibleReads;
    const then = reads.impossibleReads;
    results.push(compared('impossible reads', { ...again, found: now }, { ...reads, found: then }));
  }
  if (linearizability !== null) {
    const again = await checkLinearizability(history, { signal });
    const now = again.violatingKeys;
    const then = linearizability.violatingKeys;
    const what = 'entries that are not linearizable';
    results.push(compared(what, { ...again, found: now }, { ...linearizability, found: then }));
  }
  const final = join(runDirectory, FINAL_FILE);
  if (durability === null || !existsSync(final)) return results;
  const again = worstDurability(MODELS[model].writes, history, await storedFinalStates(final, signal));
  const counted = ({ lostWrites, writes, reason }: DurabilityResult) => ({
    found: lostWrites,
    operations: writes,
    reason,
  });
  return [...results, compared('acknowledged writes lost', counted(again), counted(durability), lostText)];
}

interface Checked {
  readonly found: number;
  readonly operations: number;
  /** Why nothing could be concluded; null when something was. */
  readonly reason: string | null;
}

/** What was found counts, whatever is left of the history; that nothing was found only where all of it is there. */
function compared(
  what: string,
  now: Checked,
  then: Checked,
  shown: (found: number) => string = String,
): StoredHistoryResult {
  const text = `checked ${now.operations} stored operations again: ${shown(now.found)} ${what}`;
  if (now.found === 0 && now.reason !== null)
    return { text: `the stored operations could not be checked again: ${now.reason}`, same: false };
  if (now.found === 0 && now.operations < then.operations)
    return { text: `${text}, but the run had ${then.operations} operations: the others are gone`, same: false };
  if (now.found === then.found) return { text: `${text}, as recorded`, same: true };
  return {
    text: `${text}, but the run recorded ${shown(then.found)}: the files or the checker have changed`,
    same: false,
    result: now.found > 0 ? 'fail' : 'inconclusive',
  };
}
