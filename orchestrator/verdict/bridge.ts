/**
 * Keeps the bridge from being mistaken for the system. If the bridge delayed calls, slow and failed operations do not
 * count against the system. Lost or wrong data still do, since the bridge acknowledges only what the driver has
 * acknowledged.
 */

import { LEADER_METRIC } from '../model/bridge.ts';
import type { RunRecord } from '../model/record.ts';
import type { CriterionResult } from '../model/verdict.ts';
import type { CrossedThreshold } from './thresholds.ts';

/** Matches rules and thresholds on the clients' latency. */
const ON_LATENCY = /(^|\bk6_)(operation|http_req|iteration)_(duration|waiting)/;
/** Matches rules and thresholds on failed or dropped operations, and on recoveries. */
const ON_SERVICE = /(^|\bk6_|\brun:)(operations|attempts|dropped_iterations|http_req|checks)|\bgameday_recover/;

/** Returns why the bridge, and not the system, may have caused what an expression or a metric of k6 shows. */
function bridgeCause({ bridge }: RunRecord, expression: string): string | undefined {
  if (ON_LATENCY.test(expression)) return bridge?.bottleneck ?? bridge?.delay;
  return ON_SERVICE.test(expression) ? bridge?.bottleneck : undefined;
}

export function bridgedCriterion(record: RunRecord, criterion: CriterionResult): CriterionResult {
  const { result, expect, expr } = criterion;
  if (result !== 'fail' || record.bridge === undefined) return criterion;
  // A bridge that stalls misses the nodes' answers, and so may hide a second leader. It never shows one too many.
  const missedLeaders = expect === 'firing' && expr.includes(LEADER_METRIC);
  const cause = missedLeaders ? record.bridge.bottleneck : bridgeCause(record, expr);
  if (cause === undefined) return criterion;
  return { ...criterion, result: 'inconclusive', reason: `${criterion.reason}; but ${cause}` };
}

export function bridgedThreshold(record: RunRecord, threshold: CrossedThreshold): CrossedThreshold {
  const because = bridgeCause(record, threshold.metric);
  return because === undefined ? threshold : { ...threshold, because };
}
