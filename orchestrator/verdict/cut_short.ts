/** Keeps a run that ended early from failing only because the rest of it is missing. Pure. */

import { endedEarlyAt, wasLoadStopped } from '../model/early_end.ts';
import type { Evidence } from '../model/evidence.ts';
import type { RunRecord } from '../model/record.ts';
import type { CriterionResult } from '../model/verdict.ts';
import type { CrossedThreshold } from './thresholds.ts';

const CAVEAT = '; but only a part of the load ran';

/** Matches the thresholds that ask a load to reach something: a total, a throughput, an extreme, or a gauge's last value. */
const GOAL = /^(count>|count===?[1-9]|count!=|max>|min<|value|rate>(?!=?(0?\.\d+|1(\.0+)?)$))/;

/** Whether a crossed threshold fails the run. Shares and percentiles hold for the part of the load that ran, as in k6. */
export function isFinal(record: RunRecord, { expression }: CrossedThreshold): boolean {
  return !wasLoadStopped(record) || !GOAL.test(expression.replaceAll(' ', ''));
}

export function withCaveat(reason: string): string {
  return `${reason}${CAVEAT}`;
}

/** A failure that `stretch: auto` predicts rests on the last seconds of the load, which here are arbitrary. */
export function cutShortCriterion(record: RunRecord, result: CriterionResult): CriterionResult {
  if (result.result !== 'fail' || result.ifLasted === undefined || !wasLoadStopped(record)) return result;
  const wasForbidden = record.forbiddenAlerts?.includes(result.alert);
  // An alert that really fired under load is no prediction.
  if (wasForbidden && result.alertsSeries.some(({ from }) => from <= endedEarlyAt(record)!)) return result;
  return { ...result, result: 'inconclusive', reason: withCaveat(result.reason) };
}

/**
 * Objectives that are judged by counts are shares of the whole load. Crashes and failed recoveries still count, unless a signal
 * ended the run at once, since it may have reached the nodes too.
 */
export function cutShortEvidence(record: RunRecord, evidence: Evidence): Evidence {
  if (evidence.result !== 'fail' || !wasLoadStopped(record)) return evidence;
  if (evidence.kind === 'faults' && record.cutShort !== undefined) return evidence;
  const findings = evidence.findings.map((finding) =>
    finding.result === 'fail'
      ? { ...finding, result: 'inconclusive' as const, text: withCaveat(finding.text) }
      : finding,
  );
  return { ...evidence, result: 'inconclusive', findings };
}
