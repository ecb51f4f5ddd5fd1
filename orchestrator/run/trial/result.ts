/** Derives the result of a trial from its record. */
import { groupBy } from '../../../basics/group_by.ts';
import { CHECKERS, recordedResult } from '../../inputs/checkers/list.ts';
import { errorText } from '../../model/error.ts';
import { injectionName, type RunRecord } from '../../model/record.ts';
import { hasFailedToHeal, lastingDamage, tookEffect } from '../../model/safety.ts';
import type { TrialResult } from '../../model/trial.ts';
import { objectionsIn } from './objections.ts';

type Recorded = Pick<
  RunRecord,
  | 'checkers'
  | 'faults'
  | 'load'
  | 'casualties'
  | 'breakdowns'
  | 'exits'
  | 'servesNobody'
  | 'excusedOutage'
  | 'isLeftBroken'
  | 'error'
>;

/** @param notAsked the checkers that had nothing to judge, such as that of equal states in a cluster of one */
export function trialResult(
  record: Recorded,
  notAsked: ReadonlySet<string>,
): Omit<TrialResult, 'seconds' | 'directory' | 'methods' | 'hasLeader'> {
  const { casualties, exits = [], error } = record;
  // The checkers may have read through a bridge that had failed. An ordinary run has no verdict then, either.
  const checkers = error === undefined ? record.checkers : undefined;
  const judged = CHECKERS.filter((checker) => recordedResult(checkers, checker) != null);
  const objections = objectionsIn({ ...record, checkers });
  const undecided = Object.entries(checkers?.problems ?? {}).flatMap(([name, why]) =>
    why === undefined || notAsked.has(name) ? [] : [[name, why] as const],
  );
  const byKind = groupBy(record.faults.filter(tookEffect), ({ kind }) => kind);
  // The casualties have only the nodes that stay down, and none that Docker has started again.
  const crashes = casualties === undefined ? exits.filter(({ isAllowed }) => !isAllowed) : [];
  const problems = [
    ...crashes.map(({ name, how }) => `${name} ${how}, and no fault had ended it`),
    ...(error === undefined ? lastingDamage(record) : [errorText(error)]),
    ...record.faults.filter(hasFailedToHeal).map((fault) => `fault "${injectionName(fault)}" ${fault.error}`),
  ];
  return {
    objections,
    judged: judged.map(({ name }) => name),
    undecided: Object.fromEntries(undecided),
    operations: record.checkers?.history.operations ?? 0,
    faults: Object.fromEntries([...byKind].map(([kind, faults]) => [kind, faults.length])),
    ...(problems.length > 0 && { problem: problems.join('; ') }),
    ...(casualties && { casualties }),
    ...(record.isLeftBroken && { isLeftBroken: true }),
  };
}
