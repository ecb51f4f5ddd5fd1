/** Exports the thresholds of a script, so that dashboards can draw them. k6 does not push them. */
import type { Metrics } from '../../basics/metrics.ts';
import { parseThreshold, selectionText } from '../model/k6_thresholds.ts';
import type { LoadPlan } from '../model/scenario.ts';
import { canFail } from '../verdict/index.ts';

export function createThresholdMetrics(metrics: Metrics, { own }: LoadPlan): void {
  if (own?.thresholds === undefined) return;
  const limits = metrics.gauge({
    name: 'gameday_script_threshold',
    help: "The limit of each threshold of the script, in k6's unit: milliseconds for a duration.",
    labels: ['metric', 'tags', 'statistic', 'operator'],
  });
  for (const written of own.thresholds.filter(canFail)) {
    const threshold = parseThreshold(written.metric, written.expression);
    if (threshold === undefined) continue;
    const { metric, statistic, operator, limit } = threshold;
    limits.set({ metric, tags: selectionText(threshold), statistic, operator }, limit);
  }
}
