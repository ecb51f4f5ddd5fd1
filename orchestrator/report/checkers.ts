/** The checkers' results as the page and the Markdown report show them. */
import { appliesTo, type Examples } from '../../checkers/index.ts';
import { CHECKERS, recordedResult } from '../inputs/checkers/list.ts';
import { formatSeconds } from '../model/format.ts';
import type { RunRecord } from '../model/record.ts';
import type { Result } from '../model/verdict.ts';
import type { Figures } from './figures.ts';

type Checkers = NonNullable<RunRecord['checkers']>;

export interface CheckerRow {
  readonly name: string;
  readonly result: Result;
  /** One sentence that says what the checker found. */
  readonly text: string;
}

/** Shortens the run's id to `…`. Load scripts begin every value with it, which hides where two values differ. */
export function withShortValues(checkers: Checkers, runId: string): Checkers {
  return JSON.parse(JSON.stringify(checkers).replaceAll(runId, '…')) as Checkers;
}

/** Returns one row for each checker of the run. A checker without a result is inconclusive, and its row says why. */
export function checkerRows(record: Checkers): CheckerRow[] {
  // The oldest records name no model.
  const { model, problems } = record;
  return CHECKERS.flatMap((checker): CheckerRow[] => {
    const name = checker.title;
    const recorded = recordedResult(record, checker);
    if (recorded === undefined || (recorded === null && !appliesTo(checker, model))) return [];
    if (recorded === null) return [{ name, result: 'inconclusive', text: problems[checker.name] ?? 'not run' }];
    const { result, line, sentence = line, seconds } = checker.summary(recorded);
    const where = checker.input === 'final reads' && record.finalReads;
    const took = seconds !== undefined && `took ${formatSeconds(seconds)}`;
    return [{ name, result, text: [sentence, where, took].filter(Boolean).join('; ') }];
  });
}

/** Returns the examples of each checker that found something wrong. */
export function checkerExamples(record: Checkers): Examples[] {
  return CHECKERS.flatMap((checker) => {
    const recorded = recordedResult(record, checker);
    const examples = recorded == null ? undefined : checker.examples?.(recorded);
    return examples === undefined || examples.items.length === 0 ? [] : [examples];
  });
}

/** Explains how more writes can be acknowledged than operations were served; undefined if they were not. */
export function lateWritesNote(record: RunRecord, figures?: Figures | null): string | undefined {
  if (figures?.counted !== 'operations' || !figures.failed) return undefined;
  if ((record.checkers?.durability?.writes ?? 0) <= figures.total - figures.failed) return undefined;
  return "A write that is acknowledged after the client's deadline counts as acknowledged here, but as a failed operation of the load.";
}
