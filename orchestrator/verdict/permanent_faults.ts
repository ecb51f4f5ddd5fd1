/**
 * Decides what a fault that is never healed excuses. `outside: faults` covers it only until the system has recovered,
 * and from then on only alerts about the nodes that it lost. A criterion that names the fault means all of its time.
 * Pure.
 */

import { type Criterion, isExcused } from '../model/scenario.ts';
import type { CriterionResult, Interval } from '../model/verdict.ts';
import type { FaultWindow, NoRuleData, RuleData, RuleFacts, RunFacts } from './inputs.ts';

type Labels = Interval['labels'];

/**
 * The windows of the faults as they count for a criterion.
 * @param stays whether the alert reports lasting damage; naming the fault in `outside` then does not extend its window
 */
export function windowsFor(
  { during, outside }: Criterion,
  stays: boolean,
  faults: readonly FaultWindow[],
): FaultWindow[] {
  return faults.map((fault) => {
    const isNamed = fault.name === during || (fault.name === outside && !stays);
    return isNamed && fault.lost !== undefined ? { ...fault, to: fault.healedAt! } : fault;
  });
}

/**
 * Returns the fault that lets an alert with these labels fire until the end of the run, since it lost the alert's node.
 */
export function losingFault(
  { outside }: Criterion,
  stays: boolean,
  faults: readonly FaultWindow[],
  labels: Labels,
): FaultWindow | undefined {
  const isLost = ({ node, instance }: Partial<Labels>) =>
    labels.node === node || (instance !== undefined && labels.instance === instance);
  return stays ? undefined : faults.find((fault) => isExcused(outside, fault) && fault.lost?.some(isLost));
}

/** Adapts a rule's data and the run's facts to a criterion: an alert about a lost node ends when the node is lost. */
export function seenBy(criterion: Criterion, rule: RuleFacts, data: RuleData, run: RunFacts): [RuleData, RunFacts] {
  const stays = rule.annotations.stays !== undefined;
  const permanent = run.faults.filter(({ lost }) => lost !== undefined);
  const untilLost = (intervals: readonly Interval[]) =>
    intervals
      .map((interval) => {
        const lostAt = losingFault(criterion, stays, permanent, interval.labels)?.from ?? interval.to;
        return { ...interval, to: Math.min(interval.to, lostAt) };
      })
      .filter(({ from, to }, place) => from < to || to === intervals[place]!.to);
  const life = { ...data.life, pending: untilLost(data.life.pending), firing: untilLost(data.life.firing) };
  return [
    { ...data, life },
    { ...run, faults: windowsFor(criterion, stays, run.faults) },
  ];
}

/**
 * Returns a suffix for the reason that says what a permanent fault has excused, or how to let it excuse more. It is
 * usually empty.
 */
export function permanenceNote(
  criterion: Criterion,
  result: CriterionResult['result'],
  {
    rule,
    data,
    run,
  }: { readonly rule: RuleFacts | null; readonly data: RuleData | NoRuleData; readonly run: RunFacts },
): string {
  const permanent = run.faults.filter((fault) => fault.lost !== undefined && isExcused(criterion.outside, fault));
  if (rule === null || rule.annotations.stays !== undefined || 'because' in data || permanent.length === 0) return '';
  if (criterion.outside !== 'faults')
    return result === 'pass' ? '; the fault is never healed, so nothing after it is judged' : '';
  const { firing } = data.life;
  if (result === 'pass') {
    const [fault] = firing.flatMap(({ labels }) => losingFault(criterion, false, permanent, labels) ?? []);
    return fault === undefined ? '' : `; it may fire for the nodes lost to "${fault.name}"`;
  }
  const outlasted = permanent
    .toSorted((one, other) => one.from - other.from)
    .find((fault) => firing.some(({ to }) => to > fault.to));
  if (result !== 'fail' || outlasted === undefined) return '';
  return `; \`outside: faults\` covers "${outlasted.name}" only until the recovery, and \`outside: ${outlasted.name}\` to the end`;
}
