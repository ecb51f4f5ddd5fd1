/** Measures the values to which objectives such as `2x + 100ms` refer: those of the load before its first fault. */
import type { HealthyMeasure } from '../model/scenario.ts';
import { SCRAPE_MS } from '../model/scrape_times.ts';
import type { Span } from '../model/verdict.ts';
import type { PromApi } from '../programs/prometheus/api.ts';

/**
 * Returns, for each objective, the median over time of its alert's highest value. Only ranges that lie within the
 * healthy phase count. An objective without any value is left out.
 */
export async function measureHealthy(
  api: Pick<PromApi, 'queryRange'>,
  measures: Readonly<Record<string, HealthyMeasure>>,
  healthy: Span,
): Promise<Record<string, number>> {
  const medians: Record<string, number> = {};
  for (const [name, { expr, rangeMs }] of Object.entries(measures)) {
    const grid = { fromMs: Math.min(healthy.from + rangeMs, healthy.to), toMs: healthy.to, stepMs: SCRAPE_MS };
    const series = await api.queryRange(`max(${expr})`, grid);
    const values = series.flatMap(({ points }) => points.map(([, value]) => value)).filter(Number.isFinite);
    if (values.length > 0) medians[name] = values.sort((a, b) => a - b)[Math.floor(values.length / 2)]!;
  }
  return medians;
}
