/** Did a drilled alert reach anybody? */
import type { PagingRecord } from '../model/paging.ts';
import type { DrillOutcome } from './outcome.ts';

/** The outcome with who was notified. An alert that fired and reached nobody fails, unless it was held back on purpose. */
export function withPaging(outcome: DrillOutcome, paging: PagingRecord | undefined): DrillOutcome {
  // In stretched time the alert fires for the judge only.
  if (paging === undefined || outcome.stretch !== undefined) return outcome;
  const told = paging.notifications.filter(({ alert }) => alert === outcome.alert);
  const routing = paging.routed[outcome.alert];
  const paged = { notified: [...new Set(told.map(({ receiver }) => receiver))], heldBackBy: routing?.heldBackBy ?? [] };
  const isProven = paging.problem === undefined && told.length + paged.heldBackBy.length > 0;
  if (outcome.result !== 'pass' || isProven) return { ...outcome, paged };
  if (paging.problem !== undefined || routing === undefined) {
    const reason = paging.problem ?? 'it fired, but did not reach Alertmanager: see logs/prometheus.log';
    return { ...outcome, paged, result: 'inconclusive', reason };
  }
  const receivers = routing.receivers.map((name) => `"${name}"`).join(' and ');
  return {
    ...outcome,
    paged,
    result: 'fail',
    reason: `it fired, but nobody was notified: its route ends at ${receivers}`,
  };
}
