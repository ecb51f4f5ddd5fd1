/** The thresholds of a script that can be drawn, each with the requests that it selects. */

import { parseThreshold, type ScriptThreshold } from '../../model/k6_thresholds.ts';
import { type Batch, PROTOCOLS, type Protocol, TIMED_BY } from '../../model/requests/batch.ts';
import { isSelected } from '../../model/requests/tags.ts';
import type { Span } from '../../model/verdict.ts';
import type { LoadSummary } from '../../programs/k6/summary.ts';
import { canFail } from '../../verdict/index.ts';
import { Steps } from './steps.ts';

export interface Limit extends ScriptThreshold {
  /** The unit of the chart that shows it. `limit` has this unit. */
  readonly unit: 'ops' | 'percentunit' | 's';
  readonly protocol: Protocol;
  readonly isCrossed: boolean;
  readonly steps: Steps;
}

/** Returns the limits, the crossed ones first. Their steps are still empty. */
export function limitsOf(summary: LoadSummary | null, load: Span): Limit[] {
  const limits = (summary?.thresholds ?? []).filter(canFail).flatMap(({ metric, expression, ok }): Limit[] => {
    const threshold = parseThreshold(metric, expression);
    if (threshold === undefined || threshold.statistic === 'count') return [];
    const shared = { ...threshold, isCrossed: !ok, steps: new Steps(load) };
    if (threshold.metric === 'http_reqs') return [{ ...shared, protocol: 'http', unit: 'ops' }];
    if (threshold.metric === 'http_req_failed') return [{ ...shared, protocol: 'http', unit: 'percentunit' }];
    const protocol = PROTOCOLS.find((each) => TIMED_BY[each] === threshold.metric);
    return protocol === undefined ? [] : [{ ...shared, protocol, unit: 's', limit: threshold.limit / 1000 }];
  });
  return limits.sort((a, b) => Number(b.isCrossed) - Number(a.isCrossed) || a.tags.length - b.tags.length);
}

export function selects(limit: Limit, { kind, tags }: Batch): boolean {
  return limit.protocol === kind && isSelected(limit.tags, tags);
}
