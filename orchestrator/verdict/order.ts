/** Brings a verdict into the order and the words in which people read it. Pure. */

import { compareReasons, type Reason, reasonsOf, sentenceOf, thresholdMetric } from '../model/reasons.ts';
import type { RunRecord } from '../model/record.ts';
import type { CriterionResult } from '../model/verdict.ts';
import { withCheckerReasons } from './checker_reasons.ts';
import { isTwin } from './thresholds.ts';

/**
 * The record as people are to read it: criteria dated by what proves them, reasons in their order. The records of earlier versions become so,
 * too, and one that is so stays as it is.
 */
export function inOrder(record: RunRecord): RunRecord {
  const { verdict } = record;
  if (verdict === undefined) return record;
  const criteria = withCheckerReasons(record, verdict.criteria);
  const renamed = new Map(verdict.criteria.map((before, place) => [sentenceOf(before), sentenceOf(criteria[place]!)]));
  const reasons = verdict.reasons.map((text) => renamed.get(text) ?? text);
  const found = reasonsOf({ ...verdict, criteria, reasons });
  const failures = verdict.failures ?? found.filter(({ result }) => result === 'fail').length;
  // What an alert says better is not said again by a threshold of k6.
  const sorted = (some: readonly Reason[]) =>
    some.toSorted(compareReasons).filter((reason) => !isRepetition(reason, criteria));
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
