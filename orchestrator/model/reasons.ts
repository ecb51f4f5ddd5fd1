/**
 * Why a run has not passed, the gravest reason first: data that is lost or wrong, then unavailability, then latency, then the rest. Of equally
 * grave ones, what happened first comes first. Pure.
 */
import type { CriterionResult, Result, Verdict } from './verdict.ts';

export interface Reason {
  readonly text: string;
  readonly result: Exclude<Result, 'pass'>;
  /** Absent when the reason is one of the run as a whole. */
  readonly criterion?: CriterionResult;
}

/** In the order of the verdict. */
export function reasonsOf({ result, reasons, criteria, failures }: Verdict): Reason[] {
  const byText = new Map(criteria.map((criterion) => [sentenceOf(criterion), criterion]));
  const isFailure = (text: string) => byText.get(text)?.result === 'fail' || THRESHOLD.test(text);
  const failing = failures ?? reasons.filter(isFailure).length;
  return reasons.map((text, place) => {
    const criterion = byText.get(text);
    return {
      text,
      // What failed in a run that was interrupted has not made it fail.
      result: result === 'fail' && place < failing ? 'fail' : 'inconclusive',
      criterion,
    };
  });
}

/** As the verdict says it. */
export function sentenceOf({ alert, reason }: CriterionResult): string {
  return `${alert}: ${reason}`;
}

/** Which of two reasons of the same result to read first. */
export function compareReasons(a: Reason, b: Reason): number {
  return gravityOf(a) - gravityOf(b) || startOf(a) - startOf(b);
}

/** When what the alert is about was first the case; after everything else where it never was. */
function startOf({ criterion }: Reason): number {
  return criterion?.provenBy?.from ?? criterion?.firing[0]?.from ?? Number.MAX_SAFE_INTEGER;
}

/** As `verdict/thresholds.ts` words it. */
const THRESHOLD = /^k6 crossed (?:a threshold|the threshold `([^`]*)` on (\S+?)[,:]?(?:\s|$))/;

/** The metric of a crossed threshold that a reason is about. */
export function thresholdMetric({ text }: Reason): string | undefined {
  return THRESHOLD.exec(text)?.[2];
}

/** 0 is the gravest. What nobody could judge has one cause for the run and many consequences, its criteria. */
function gravityOf({ text, result, criterion }: Reason): number {
  if (result === 'inconclusive') return criterion === undefined ? 0 : 1;
  if (criterion !== undefined) return gravityOfAlert(criterion);
  const [, expression, metric = ''] = THRESHOLD.exec(text) ?? [];
  if (expression === 'count==0') return 0;
  return metric.startsWith('operations') ? 1 : metric.startsWith('operation_duration') ? 2 : 3;
}

/**
 * By what the rule says of itself. A critical alert that `stays` counts damage that nobody undoes, unless it compares with an objective: then, like one
 * that ends, it is about clients that were not served.
 */
function gravityOfAlert({ labels, annotations, expr, firing }: CriterionResult): number {
  if (firing.length === 0) return 3;
  const isPromise = /gameday_objective_|error_budget/.test(expr);
  if (labels.severity === 'critical') return annotations.stays !== undefined && !isPromise ? 0 : 1;
  return /gameday_objective_\w+_seconds/.test(expr) ? 2 : 3;
}
