/**
 * A fault that is in force when the orchestrator is killed lasts until the run is resumed, while k6 goes on counting what fails. Totals that
 * include that time say nothing against the system.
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
  const isSpoilt = result === 'fail' && TOTALS.includes(alert) && (firing[0]?.from ?? 0) > since(record);
  return isSpoilt ? { ...criterion, result: 'inconclusive', reason: `${reason}; but ${BECAUSE}` } : criterion;
}

/** Why totals of the load say nothing against the system; undefined where they do. */
export function unattendedCause(record: RunRecord): string | undefined {
  return Number.isFinite(since(record)) ? BECAUSE : undefined;
}

export function unattendedThreshold(record: RunRecord, threshold: CrossedThreshold): CrossedThreshold {
  const isSpoilt = Number.isFinite(since(record)) && /^(operations\{|dropped_iterations)/.test(threshold.metric);
  return isSpoilt ? { ...threshold, because: BECAUSE } : threshold;
}
