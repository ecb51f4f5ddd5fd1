/**
 * Prometheus treats a node whose metrics page is too slow as down. This adds that cause to the reasons of alerts on
 * `up`. Pure.
 */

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
