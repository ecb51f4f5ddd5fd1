/** The list of checkers. A run, `recheck`, the metrics, the terminal, the reports and a manifest's limits all read it. */

import type { Checker } from './checker.ts';
import { convergence } from './kinds/convergence.ts';
import { durability } from './kinds/durability.ts';
import { linearizability } from './kinds/linearizability.ts';
import { MESSAGE_CHECKERS } from './kinds/messages.ts';
import { own } from './kinds/own.ts';
import { reads } from './kinds/reads.ts';
import { states } from './kinds/states.ts';
import { transactions } from './kinds/transactions.ts';
import type { CheckersRecord } from './types/findings.ts';

/** In the order of the report. */
export const CHECKERS: readonly Checker[] = [
  linearizability,
  reads,
  durability,
  ...MESSAGE_CHECKERS,
  states,
  convergence,
  transactions,
  own,
];

export const CHECKER_NAMES: readonly string[] = CHECKERS.map(({ name }) => name);

/** These wait until the nodes have caught up, which the final reads rely on. */
export function runsBeforeFinalReads(checker: Checker): boolean {
  return checker.input === 'nodes' && checker.isAfterFinalReads === undefined;
}

export const CHECKERS_IN_RUN_ORDER: readonly Checker[] = [
  ...CHECKERS.filter(runsBeforeFinalReads),
  ...CHECKERS.filter((checker) => !runsBeforeFinalReads(checker)),
];

/** The checker's result in a record: null if it has none, undefined if the record does not know the checker. */
export function recordedResult(record: CheckersRecord | undefined, { name }: Checker): unknown {
  return (record as Readonly<Record<string, unknown>> | undefined)?.[name];
}
