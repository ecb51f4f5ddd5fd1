/** The part of a stored run's migration that needs the judge: it turns the reasons of a release before 0.6.0 into findings. */

import type { Finding, FindingKind } from '../model/findings.ts';
import { isReason, reasonsOf, sentenceOf } from '../model/reasons.ts';
import type { RunRecord } from '../model/record.ts';
import type { Verdict } from '../model/verdict.ts';
import { withCheckerReasons } from './checker_reasons.ts';
import { listed } from './conclusion.ts';
import { alertFindings, findingOfCriterion } from './evidence/alerts.ts';

/** Gives the verdict of an older release its findings, with those of the checkers counted and dated. Its result stays. */
export function withFindings(record: RunRecord): RunRecord {
  const { verdict } = record;
  if (verdict === undefined || verdict.findings !== undefined) return record;
  const criteria = withCheckerReasons(record, verdict.criteria);
  const reasons = reasonsOf({ ...verdict, findings: olderFindings(verdict) }).map(({ criterion, ...reason }) => {
    const dated = criterion && criteria[verdict.criteria.indexOf(criterion)];
    return dated ? { ...findingOfCriterion(dated, record), result: reason.result } : reason;
  });
  const others = alertFindings({ record, results: criteria }).filter((finding) => !isReason(finding));
  return { ...record, verdict: { ...verdict, criteria, ...listed([...reasons, ...others]) } };
}

/** How the releases before 0.6.0 worded the failures that no rule decided. The group is the subject. */
const OLDER_FAILURES: readonly (readonly [FindingKind, RegExp])[] = [
  ['threshold', /^k6 crossed (?:a threshold|the threshold `[^`]*` on (\S+?)[,:]?(?:\s|$))/],
  ['script', /^the load script marked the test as failed/],
  ['objective', /^the (?:objective ")?(availability|recovery|\w+_p\d+)\b/],
  ['recovery', /^the service (?:did not come|came) back .*?the fault "([^"]*)"/],
  ['history', /^checked \d+ stored operations again/],
  ['exit', /`may_exit: \[/],
  ['breakdown', /^(.+?) (?:stopped by itself|was not ready again)/],
];

/** Those releases stored the reasons as sentences, the failures first. The oldest did not say how many those are. */
function olderFindings({ result, reasons, criteria, failures }: Verdict): Finding[] {
  const found = reasons.map((text) => {
    const criterion = criteria.find((each) => sentenceOf(each) === text);
    if (criterion !== undefined) {
      const { alert } = criterion;
      return { kind: 'alert' as const, text, subject: alert, alert, fails: criterion.result === 'fail' };
    }
    const [kind = 'run', wording] = OLDER_FAILURES.find(([, pattern]) => pattern.test(text)) ?? [];
    return { kind, text, subject: wording?.exec(text)?.[1], fails: kind === 'threshold' };
  });
  // An interrupted run was inconclusive, even if a criterion failed.
  const failing = result === 'fail' ? (failures ?? found.filter(({ fails }) => fails).length) : 0;
  return found.map(({ fails, ...finding }, place) => ({
    ...finding,
    result: place < failing ? 'fail' : 'inconclusive',
  }));
}
