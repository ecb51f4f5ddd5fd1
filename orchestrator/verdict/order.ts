/**
 * Orders findings: failures, then what is inconclusive, then the rest. Of the failures, lost or wrong data come first, then
 * unavailability, then latency. Findings of equal severity are ordered by time. Pure.
 */
import type { Finding } from '../model/findings.ts';
import { isReason } from '../model/reasons.ts';
import type { CriterionResult } from '../model/verdict.ts';
import { isTwin } from './thresholds.ts';

type Ranked = Finding & { readonly criterion?: CriterionResult };

const RESULTS: readonly Finding['result'][] = ['fail', 'inconclusive', 'pass', 'not judged'];

/** Sorts the findings, and says each thing once: it drops equal reasons, and a threshold whose twin alert reports the same. */
export function inOrder<Given extends Ranked>(findings: readonly Given[]): Given[] {
  const sorted = findings.toSorted(compareFindings);
  const firstByText = new Map(sorted.toReversed().map((finding) => [finding.text, finding]));
  const hasTwin = ({ kind, subject = '', result }: Finding) =>
    kind === 'threshold' && findings.some((other) => other.result === result && isTwin(subject, other.alert ?? ''));
  return sorted.filter((each) => !isReason(each) || (firstByText.get(each.text) === each && !hasTwin(each)));
}

export function compareFindings(a: Ranked, b: Ranked): number {
  if (a.result !== b.result || !isReason(a)) return RESULTS.indexOf(a.result) - RESULTS.indexOf(b.result);
  return rankOf(a) - rankOf(b) || startOf(a) - startOf(b);
}

/** The time at which the alert's problem began. A finding without such a time sorts last. */
function startOf({ criterion }: Ranked): number {
  return criterion?.provenBy?.from ?? criterion?.firing[0]?.from ?? Number.MAX_SAFE_INTEGER;
}

/** The lowest rank is the most severe. What is inconclusive about the run comes first, since it explains the criteria. */
function rankOf({ kind, result, text, subject = '', criterion }: Ranked): number {
  if (result === 'inconclusive') return criterion === undefined ? Number(kind === 'threshold') : 2;
  if (criterion !== undefined) return rankOfAlert(criterion);
  if (kind === 'history') return -2;
  if (kind !== 'threshold') return 3;
  if (text.includes('`count==0`')) return 0;
  if (subject.startsWith('operations')) return 1;
  return subject.startsWith('operation_duration') ? 2 : 3;
}

/**
 * The rank of an alert, from its rule. A critical alert with the annotation `stays` reports permanent damage, unless it
 * compares with an objective. Then it reports unavailability, like the other critical alerts.
 */
function rankOfAlert({ labels, annotations, expr, firing }: CriterionResult): number {
  if (firing.length === 0) return 3;
  // A lost write is the cause of the stale reads and the violations that come with it.
  if (expr.includes('checker="durability"')) return -1;
  const readsObjective = /gameday_objective_|error_budget/.test(expr);
  if (labels.severity === 'critical') return annotations.stays !== undefined && !readsObjective ? 0 : 1;
  return /gameday_objective_\w+_seconds/.test(expr) ? 2 : 3;
}
