/** Checks that every register behaved like a single copy that does one operation at a time. */
import { counted, grouped } from '../../basics/counted.ts';
import { seenByClient } from '../algorithms/dating.ts';
import { checkLinearizability } from '../algorithms/linearizability.ts';
import { type Checker, summaryOf } from '../checker.ts';
import { withoutReads, withoutWrites } from '../history/answered.ts';
import { occurrencesOf } from '../history/occurrences.ts';
import { SCOPES } from '../scopes.ts';
import type { LinearizabilityResult } from '../types/findings.ts';

export const linearizability: Checker<LinearizabilityResult> = {
  ...SCOPES.linearizability,
  title: 'Linearizability',
  progress: 'checking linearizability',
  input: 'history',
  check: ({ history, signal }) => checkLinearizability(history, { signal }),
  // Without any reads every order is possible. The final reads are enough.
  whyVacuous: ({ history, finalStates, writesMin }) =>
    withoutWrites(history, writesMin) ?? (finalStates.length === 0 ? withoutReads(history) : undefined),
  tally: ({ violatingKeys, operations, reason }) => ({
    noun: 'entries that are not linearizable',
    found: violatingKeys,
    checked: operations,
    undecided: reason,
  }),
  metrics: {
    gameday_linearizability_violations: {
      help: 'Entries whose operations are not linearizable.',
      value: ({ violatingKeys }) => violatingKeys,
    },
    gameday_linearizability_operations_checked: {
      help: 'Operations in the history that was checked.',
      value: ({ operations }) => operations,
    },
  },
  summary(result) {
    const { linearizable, operations, keys, violatingKeys } = result;
    const wrong = `${grouped(violatingKeys)} not linearizable`;
    return summaryOf(linearizable, result, {
      line: `${grouped(operations)} operations on ${grouped(keys)} entries: ${linearizable === true ? 'linearizable' : wrong}`,
      sentence: `${grouped(operations)} operations on ${counted(keys, 'entry', 'entries')}, ${wrong}`,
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
