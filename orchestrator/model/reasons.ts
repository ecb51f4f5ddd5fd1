/** Reads the findings of a verdict, and among them the reasons why the run did not pass. Pure. */

import { groupBy } from '../../basics/group_by.ts';
import { listText } from '../../basics/list_text.ts';
import type { Finding, FindingKind } from './findings.ts';
import type { CriterionResult, Result, Verdict } from './verdict.ts';

export interface Reason extends Finding {
  readonly result: Exclude<Result, 'pass'>;
  /** Absent if no alert decided it. */
  readonly criterion?: CriterionResult;
}

/** Returns the findings of a verdict of any release. */
export function findingsOf(verdict: Verdict): readonly Finding[] {
  return verdict.findings ?? olderFindings(verdict);
}

/** The findings that keep the run from passing, the gravest first, each with its criterion. */
export function reasonsOf(verdict: Verdict): Reason[] {
  const byText = new Map(verdict.criteria.map((criterion) => [sentenceOf(criterion), criterion]));
  return findingsOf(verdict)
    .filter(isReason)
    .map((finding) => ({ ...finding, criterion: byText.get(finding.text) }));
}

export function isReason<Given extends Finding>(finding: Given): finding is Given & Pick<Reason, 'result'> {
  return finding.result === 'fail' || finding.result === 'inconclusive';
}

/** Merges the reasons of alerts that are inconclusive for the same cause, such as a missed scrape. */
export function withCausesOnce(reasons: readonly Reason[]): Reason[] {
  const causeOf = ({ result, criterion, text }: Reason) =>
    result === 'inconclusive' && criterion !== undefined ? criterion.reason : text;
  return [...groupBy(reasons, causeOf)].map(([cause, same]) => {
    const alerts = [...new Set(same.flatMap(({ criterion }) => criterion?.alert ?? []))];
    if (alerts.length < 2) return same[0]!;
    const named = alerts.length <= 3 ? listText(alerts) : `${alerts[0]} and ${alerts.length - 1} more alerts`;
    return { ...same[0]!, text: `${named}: ${cause}` };
  });
}

/** The text of a criterion's result in `Verdict.reasons`. */
export function sentenceOf({ alert, reason }: Pick<CriterionResult, 'alert' | 'reason'>): string {
  return `${alert}: ${reason}`;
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
