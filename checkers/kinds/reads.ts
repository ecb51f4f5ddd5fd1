/** Checks that each read was possible at its time. It replaces linearizability for systems whose reads may lag. */

import type { Model } from '../../api/checkers.ts';
import { counted, grouped } from '../../basics/counted.ts';
import { checkReplicated } from '../algorithms/replicated.ts';
import { checkSetValues } from '../algorithms/set.ts';
import { checkSums } from '../algorithms/sums.ts';
import { type Dated, type HistoryChecker, summarize } from '../checker.ts';
import { withoutReads, withoutWrites } from '../history/answered.ts';
import { FINAL_READER } from '../history/final_reads.ts';
import { occurrencesOf } from '../history/occurrences.ts';
import type { ReadsResult } from '../types/findings.ts';

const CHECK_BY_MODEL: Partial<Record<Model, typeof checkSums>> = { counter: checkSums, set: checkSetValues };

export const reads: HistoryChecker<ReadsResult> = {
  name: 'reads',
  models: ['counter', 'replicated', 'set'],
  title: 'Possible reads',
  input: 'history',
  check: ({ model, history, mark }) => (CHECK_BY_MODEL[model] ?? checkReplicated)(history, mark),
  // The clients of a set need not read, so its final reads are enough.
  whyVacuous: (input) =>
    withoutWrites(input) ??
    (input.model === 'set' && input.finalStates.length > 0 ? undefined : withoutReads(input.history)),
  tally: ({ impossibleReads, operations, reason }) => ({
    noun: 'impossible reads',
    found: impossibleReads,
    checked: operations,
    undecided: reason,
  }),
  summary(result) {
    const { possible, keys, impossibleReads } = result;
    if (result.unwritten !== undefined) return summarize(possible, result, { line: storedText(result) });
    const wrong = `${grouped(impossibleReads)} impossible`;
    return summarize(possible, result, {
      line: `${grouped(result.reads)} reads of ${grouped(keys)} entries: ${possible === true ? 'all valid' : wrong}`,
      sentence: `${grouped(result.reads)} reads of ${counted(keys, 'entry', 'entries')}, ${wrong}`,
    });
  },
  finding(result) {
    const { impossibleReads: count, impossible } = result;
    if (count === 0) return null;
    if (result.unwritten !== undefined) return { text: storedText(result), count, dated: storedDates(result) };
    const ofClients = impossible.map(({ operation }) => operation).filter(({ process }) => process !== FINAL_READER);
    const occurrences = result.occurrences ?? (impossible.length === count ? occurrencesOf(ofClients) : undefined);
    return {
      text: `${grouped(count)} ${count === 1 ? 'read was' : 'reads were'} impossible`,
      count,
      dated: occurrences && { occurrences, verb: 'made' },
    };
  },
  examples: ({ impossible, impossibleReads }) => ({
    title: 'Impossible reads',
    items: impossible.map(({ reason }) => reason),
    total: impossibleReads,
  }),
};

/** Dates the wrong entries of a set by the clients' reads that showed them, or else by their writes. */
function storedDates({ occurrences, alteredWrites }: ReadsResult): Dated | undefined {
  if (occurrences !== undefined) return { occurrences, verb: 'read' };
  return alteredWrites && { occurrences: alteredWrites, verb: 'written' };
}

/** Summarizes the result for a set. */
function storedText({ impossibleReads, unwritten = 0 }: ReadsResult): string {
  if (impossibleReads === 0) return 'no unexpected entries or wrong values';
  const wrong = impossibleReads - unwritten;
  const found = [
    unwritten > 0 && `${counted(unwritten, 'stored entry was', 'stored entries were')} never written`,
    wrong > 0 && `${counted(wrong, 'stored entry has', 'stored entries have')} a wrong value`,
  ];
  return found.filter(Boolean).join(', and ');
}
