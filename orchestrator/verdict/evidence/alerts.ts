/** The findings of the alerts, and those of the checkers, which in a run count as their alerts do. */

import { CHECKERS, type Checker, recordedResult } from '../../inputs/checkers/list.ts';
import type { Finding } from '../../model/findings.ts';
import { sentenceOf } from '../../model/reasons.ts';
import type { RunRecord } from '../../model/record.ts';
import type { AlertLeftOut, CriterionResult } from '../../model/verdict.ts';
import { usesLibrary } from '../../programs/k6/summary.ts';
import { type EvidenceInput, isLeftOpen, type RawFinding } from './inputs.ts';

/** What only the clients of Gameday's k6 library count. */
const OF_LIBRARY = /^k6_(operations|client_checks|stale_reads|repeated_writes|duplicate_writes)_total$/;

export function alertFindings(input: Pick<EvidenceInput, 'record' | 'results'> & Partial<EvidenceInput>): Finding[] {
  const { record, results } = input;
  const { notJudged = [], inapplicable = [] } = record.scenario;
  const judged = results.filter((each) => !isLeftOpen(each)).map((each) => findingOfCriterion(each, record));
  const leftOpen = results.filter(isLeftOpen).map((criterion): Finding => {
    const known = inapplicable.find(({ alert }) => alert === criterion.alert);
    if (known !== undefined) return { ...leftOut(known), isDetail: true };
    return { ...leftOut(criterion), ...(needsLibrary(criterion, input) && { isDetail: true }) };
  });
  const unasked = checkerFindings(record)
    .filter(({ subject, count }) => count && !judged.some((each) => each.subject === subject))
    .map((finding): Finding => ({ ...finding, result: 'not judged' }));
  return [...judged, ...notJudged.map(leftOut), ...leftOpen, ...unasked];
}

/** Whether it is a shared alert on the library's operations, in a run that has neither those nor checkers. */
function needsLibrary({ alert }: CriterionResult, { record, load, alerts }: Partial<EvidenceInput>): boolean {
  if (!load || usesLibrary(load.summary) || record?.checkers !== undefined) return false;
  const shared = alerts?.filter(({ name, isOwn }) => name === alert && !isOwn) ?? [];
  return shared.some(({ selectors }) => selectors.some(({ name }) => OF_LIBRARY.test(name ?? '')));
}

export function findingOfCriterion(criterion: CriterionResult, record: RunRecord): RawFinding & Finding {
  const { alert, result, excuse } = criterion;
  const checker = CHECKERS.find((each) => each.alert === alert);
  const about = checker ? findingOfChecker(checker, record) : { kind: 'alert' as const, subject: alert };
  return { ...about, result, text: sentenceOf(criterion), alert, excuse, criterion };
}

function leftOut({ alert, reason }: AlertLeftOut): Finding {
  return { kind: 'alert', subject: alert, result: 'not judged', text: sentenceOf({ alert, reason }), alert };
}

/** Derives `Verdict.notJudged`. */
export function alertsLeftOut(findings: readonly Finding[]): AlertLeftOut[] | undefined {
  const alerts = findings.flatMap(({ result, alert, text, isDetail }) => {
    if (result !== 'not judged' || alert === undefined) return [];
    return { alert, reason: text.slice(`${alert}: `.length), ...(isDetail && { applies: false as const }) };
  });
  return alerts.length === 0 ? undefined : alerts;
}

/** Returns a finding for each checker that has a result, or a reason why it has none. */
export function checkerFindings(record: RunRecord): Finding[] {
  return CHECKERS.map((checker) => findingOfChecker(checker, record)).filter(({ result }) => result !== 'not judged');
}

function findingOfChecker(checker: Checker, { checkers }: RunRecord): Finding {
  const about = { kind: 'checker', subject: checker.name } as const;
  const recorded = recordedResult(checkers, checker);
  if (recorded == null) {
    const problem = checkers?.problems[checker.name];
    return { ...about, result: problem === undefined ? 'not judged' : 'inconclusive', text: problem ?? 'not run' };
  }
  const found = checker.finding(recorded);
  if (found === null) return { ...about, result: 'pass', text: checker.expected, count: 0 };
  // Where replicas differ, the cases are the writes in which they do, as on the timeline.
  const writes = checker.input === 'nodes' ? (found.dated?.occurrences.moments ?? []) : [];
  const count = writes.reduce((sum, each) => sum + each.count, 0) || found.count;
  return { ...about, result: 'fail', text: found.text, count };
}
