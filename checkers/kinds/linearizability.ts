/** Checks that every register behaved like a single copy that does one operation at a time. */
import { counted, grouped } from '../../basics/counted.ts';
import { seenByClient } from '../algorithms/dating.ts';
import { checkLinearizability } from '../algorithms/linearizability.ts';
import { type HistoryChecker, summarize } from '../checker.ts';
import { withoutReads, withoutWrites } from '../history/answered.ts';
import { occurrencesOf } from '../history/occurrences.ts';
import type { LinearizabilityResult } from '../types/findings.ts';

export const linearizability: HistoryChecker<LinearizabilityResult> = {
  name: 'linearizability',
  models: ['register'],
  title: 'Linearizability',
  input: 'history',
  check: ({ history, signal, mark }) => checkLinearizability(history, { signal, mark }),
  // Without any read, every order is possible. Final reads count as reads.
  whyVacuous: (input) =>
    withoutWrites(input) ?? (input.finalStates.length === 0 ? withoutReads(input.history) : undefined),
  tally: ({ violatingKeys, operations, reason }) => ({
    noun: 'entries that are not linearizable',
    found: violatingKeys,
    checked: operations,
    undecided: reason,
  }),
  summary(result) {
    const { linearizable, operations, keys, violatingKeys } = result;
    const wrong = `${grouped(violatingKeys)} not linearizable`;
    return summarize(linearizable, result, {
      line: `${grouped(operations)} recorded calls on ${grouped(keys)} entries: ${linearizable === true ? 'linearizable' : wrong}`,
      sentence: `${grouped(operations)} recorded calls on ${counted(keys, 'entry', 'entries')}, ${wrong}`,
    });
  },
  finding(result) {
    const { violatingKeys: count, violations, isSeenOnlyAfterLoad } = result;
    if (count === 0) return null;
    const occurrences =
      result.occurrences ?? (violations.length === count ? occurrencesOf(violations.flatMap(seenByClient)) : undefined);
    return {
      text: `${grouped(count)} ${count === 1 ? 'entry is' : 'entries are'} not linearizable`,
      count,
      dated: occurrences && { occurrences, verb: isSeenOnlyAfterLoad ? 'last written' : 'seen by clients' },
    };
  },
  examples: ({ violations, violatingKeys }) => ({
    title: 'Operations that are not linearizable',
    items: violations,
    total: violatingKeys,
    more: (count) => counted(count, 'more entry', 'more entries'),
  }),
};
