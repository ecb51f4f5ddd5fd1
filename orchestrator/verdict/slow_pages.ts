/** To Prometheus, a node whose page of metrics takes too long is down: an alert that fired because of that says so. Pure. */
import type { RunRecord } from '../model/record.ts';
import type { CriterionResult } from '../model/verdict.ts';

export function withSlowPages(
  { slowPages = [] }: Pick<RunRecord, 'slowPages'>,
  criteria: readonly CriterionResult[],
): CriterionResult[] {
  return criteria.map((criterion) => {
    const { expect, firing, expr, reason } = criterion;
    const isAbout = expect === 'silent' && firing.length > 0 && /\bup\b/.test(expr);
    return isAbout ? { ...criterion, reason: [reason, ...slowPages].join('; ') } : criterion;
  });
}
