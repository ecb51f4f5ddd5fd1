/** Checks that each read was possible at its time. It replaces linearizability for systems whose reads may lag. */
import { counted, grouped } from '../../basics/counted.ts';
import { FINAL_READER } from '../../orchestrator/model/record.ts';
import { checkReplicated } from '../algorithms/replicated.ts';
import { checkSetValues } from '../algorithms/set.ts';
import { checkSums } from '../algorithms/sums.ts';
import { type Checker, type Model, summaryOf } from '../checker.ts';
import { withoutReads, withoutWrites } from '../history/answered.ts';
import { occurrencesOf } from '../history/occurrences.ts';
import { SCOPES } from '../scopes.ts';
import type { ReadsResult } from '../types/findings.ts';

const CHECK_BY_MODEL: Partial<Record<Model, typeof checkSums>> = { counter: checkSums, set: checkSetValues };

export const reads: Checker<ReadsResult> = {
  ...SCOPES.reads,
  title: 'Possible reads',
  progress: 'checking that every read was possible',
  input: 'history',
  check: ({ model, history }) => (CHECK_BY_MODEL[model] ?? checkReplicated)(history),
  // The final reads are all that a set has.
  whyVacuous: ({ model, history, finalStates, writesMin }) =>
    withoutWrites(history, writesMin) ??
    (model === 'set' && finalStates.length > 0 ? undefined : withoutReads(history)),
  tally: ({ impossibleReads, operations, reason }) => ({
    noun: 'impossible reads',
    found: impossibleReads,
    checked: operations,
    undecided: reason,
  }),
  metrics: {
    gameday_impossible_reads: {
      help: 'Reads of values that the node cannot have had.',
      value: ({ impossibleReads }) => impossibleReads,
    },
    gameday_reads_checked: { help: 'Reads that were compared with the operations.', value: (result) => result.reads },
  },
  summary(result) {
    const { possible, keys, impossibleReads } = result;
    if (result.unwritten !== undefined) return summaryOf(possible, result, { line: storedText(result) });
    const wrong = `${grouped(impossibleReads)} impossible`;
    return summaryOf(possible, result, {
      line: `${grouped(result.reads)} reads of ${grouped(keys)} entries: ${possible === true ? 'all possible' : wrong}`,
      sentence: `${grouped(result.reads)} reads of ${counted(keys, 'entry', 'entries')}, ${wrong}`,
    });
  },
  finding(result) {
    const { impossibleReads: count, impossible } = result;
    if (count === 0) return null;
    if (result.unwritten !== undefined) return { text: storedText(result), count };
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

/** The result for a set. */
function storedText({ impossibleReads, unwritten = 0 }: ReadsResult): string {
  if (impossibleReads === 0) return 'every stored entry is one that was written, with its value';
  const wrong = impossibleReads - unwritten;
  const found = [
    unwritten > 0 && `nobody wrote ${counted(unwritten, 'stored entry', 'stored entries')}`,
    wrong > 0 && `${counted(wrong, 'stored entry has', 'stored entries have')} a wrong value`,
  ];
  return found.filter(Boolean).join(', and ');
}
