/**
 * A fault that is in force when the orchestrator is killed lasts until the run is resumed, while k6 keeps counting
 * failures. Totals that include that time do not count against the system.
 */

import type { RunRecord } from '../model/record.ts';
import type { CriterionResult } from '../model/verdict.ts';
import type { CrossedThreshold } from './thresholds.ts';

const BECAUSE = 'a fault stayed in force from the kill of Gameday until the run was resumed';
const TOTALS = ['ErrorBudgetSpent', 'LoadIterationsDropped'];

function since({ pauses = [] }: RunRecord): number {
  return pauses.find(({ from, killedAt }) => from < killedAt)?.killedAt ?? Number.POSITIVE_INFINITY;
}

export function unattendedCriterion(record: RunRecord, criterion: CriterionResult): CriterionResult {
  const { result, alert, firing, reason } = criterion;
  const isAffected = result === 'fail' && TOTALS.includes(alert) && (firing[0]?.from ?? 0) > since(record);
  return isAffected ? { ...criterion, result: 'inconclusive', reason: `${reason}; but ${BECAUSE}` } : criterion;
}

/** The reason why the load's totals do not count against the system; undefined if they do. */
export function unattendedCause(record: RunRecord): string | undefined {
  return Number.isFinite(since(record)) ? BECAUSE : undefined;
}

export function unattendedThreshold(record: RunRecord, threshold: CrossedThreshold): CrossedThreshold {
  const isAffected = Number.isFinite(since(record)) && /^(operations\{|dropped_iterations)/.test(threshold.metric);
  return isAffected ? { ...threshold, because: BECAUSE } : threshold;
}
