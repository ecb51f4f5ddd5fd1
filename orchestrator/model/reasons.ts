/** Reads the findings of a verdict, and among them the reasons why the run did not pass. Pure. */

import { listText } from '../../basics/list_text.ts';
import type { Finding } from './findings.ts';
import type { CriterionResult, Result, Verdict } from './verdict.ts';

export interface Reason extends Finding {
  readonly result: Exclude<Result, 'pass'>;
  /** Absent if no alert decided it. */
  readonly criterion?: CriterionResult;
}

/** The findings that keep the run from passing, the gravest first, each with its criterion. */
export function reasonsOf(verdict: Verdict): Reason[] {
  const byText = new Map(verdict.criteria.map((criterion) => [sentenceOf(criterion), criterion]));
  return verdict.findings.filter(isReason).map((finding) => ({ ...finding, criterion: byText.get(finding.text) }));
}

export function isReason<Given extends Finding>(finding: Given): finding is Given & Pick<Reason, 'result'> {
  return finding.result === 'fail' || finding.result === 'inconclusive';
}

/** Merges the reasons of alerts that are inconclusive for the same cause, such as a missed scrape. */
export function withCausesOnce(reasons: readonly Reason[]): Reason[] {
  const causeOf = ({ result, criterion, text }: Reason) =>
    result === 'inconclusive' && criterion !== undefined ? criterion.reason : text;
  return [...Map.groupBy(reasons, causeOf)].map(([cause, same]) => {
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
