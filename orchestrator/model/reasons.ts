/**
 * Orders the reasons why a run did not pass by severity: lost or wrong data, unavailability, latency, then the rest.
 * Reasons of equal severity are ordered by time. Pure.
 */
import { groupBy } from '../../basics/group_by.ts';
import { listText } from '../../basics/list_text.ts';
import type { CriterionResult, Result, Verdict } from './verdict.ts';

export interface Reason {
  readonly text: string;
  readonly result: Exclude<Result, 'pass'>;
  /** Absent if the reason concerns the run as a whole. */
  readonly criterion?: CriterionResult;
}

/** The verdict's reasons in their stored order, each with its result and criterion. */
export function reasonsOf({ result, reasons, criteria, failures }: Verdict): Reason[] {
  const byText = new Map(criteria.map((criterion) => [sentenceOf(criterion), criterion]));
  const isFailure = (text: string) => byText.get(text)?.result === 'fail' || THRESHOLD.test(text);
  const failing = failures ?? reasons.filter(isFailure).length;
  return reasons.map((text, place) => {
    const criterion = byText.get(text);
    return {
      text,
      // An interrupted run is inconclusive, even if a criterion failed.
      result: result === 'fail' && place < failing ? 'fail' : 'inconclusive',
      criterion,
    };
  });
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
export function sentenceOf({ alert, reason }: CriterionResult): string {
  return `${alert}: ${reason}`;
}

/** Compares two reasons that have the same result; the one to read first sorts first. */
export function compareReasons(a: Reason, b: Reason): number {
  return severityRank(a) - severityRank(b) || problemStart(a) - problemStart(b);
}

/** The time at which the alert's problem began. A reason without such a time sorts last. */
function problemStart({ criterion }: Reason): number {
  return criterion?.provenBy?.from ?? criterion?.firing[0]?.from ?? Number.MAX_SAFE_INTEGER;
}

/** Matches the reasons that `verdict/thresholds.ts` writes. */
const THRESHOLD = /^k6 crossed (?:a threshold|the threshold `([^`]*)` on (\S+?)[,:]?(?:\s|$))/;

/** Returns the k6 metric if the reason is about a crossed threshold. */
export function thresholdMetric({ text }: Reason): string | undefined {
  return THRESHOLD.exec(text)?.[2];
}

/**
 * The rank of a reason; the lowest is the most severe. Among inconclusive reasons, those of the run come first, because they
 * cause those of the criteria.
 */
function severityRank({ text, result, criterion }: Reason): number {
  if (result === 'inconclusive') return criterion === undefined ? 0 : 1;
  if (criterion !== undefined) return rankOfAlert(criterion);
  const [, expression, metric = ''] = THRESHOLD.exec(text) ?? [];
  if (expression === 'count==0') return 0;
  if (metric.startsWith('operations')) return 1;
  return metric.startsWith('operation_duration') ? 2 : 3;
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
