/** Sorts and rewords the reasons of a verdict for display. Pure. */

import { compareReasons, type Reason, reasonsOf, sentenceOf, thresholdMetric } from '../model/reasons.ts';
import type { RunRecord } from '../model/record.ts';
import type { CriterionResult } from '../model/verdict.ts';
import { withCheckerReasons } from './checker_reasons.ts';
import { isTwin } from './thresholds.ts';

/**
 * Returns the record with its reasons sorted, and its checker criteria dated by the operations that prove them. It is
 * idempotent, and also works on the records of earlier versions.
 */
export function inOrder(record: RunRecord): RunRecord {
  const { verdict } = record;
  if (verdict === undefined) return record;
  const criteria = withCheckerReasons(record, verdict.criteria);
  const renamed = new Map(verdict.criteria.map((before, place) => [sentenceOf(before), sentenceOf(criteria[place]!)]));
  const reasons = verdict.reasons.map((text) => renamed.get(text) ?? text);
  const found = reasonsOf({ ...verdict, criteria, reasons });
  const failures = verdict.failures ?? found.filter(({ result }) => result === 'fail').length;
  // Say each thing once: drop equal reasons, and a k6 threshold if an alert already reports the same.
  const sorted = (some: readonly Reason[]) =>
    [...new Map(some.map((reason) => [reason.text, reason])).values()]
      .sort(compareReasons)
      .filter((reason) => !isRepetition(reason, criteria));
  const failed = sorted(found.slice(0, failures));
  const all = [...failed, ...sorted(found.slice(failures))];
  return {
    ...record,
    verdict: { ...verdict, criteria, reasons: all.map(({ text }) => text), failures: failed.length },
  };
}

function isRepetition(reason: Reason, criteria: readonly CriterionResult[]): boolean {
  const { result: found } = reason;
  const metric = thresholdMetric(reason);
  return metric !== undefined && criteria.some((each) => each.result === found && isTwin(metric, each.alert));
}
