/** How many operations of a load are traced unless `--traces` says it. */
import type { LoadPlan } from '../../model/scenario.ts';

/** Enough to find slow ones in the seconds that an alert needs, and few enough to cost nothing. */
const PER_SECOND = 5;
/** About 60 MB of spans. */
const PER_RUN = 20_000;
/** Of a load that runs as fast as the system answers. */
const UNPACED = 0.01;

export function traceShare({ ratePerSecond, durationMs, closed }: LoadPlan): number {
  const operations = closed?.count ?? (ratePerSecond * durationMs) / 1000;
  return Math.min(1, ratePerSecond > 0 ? PER_SECOND / ratePerSecond : UNPACED, PER_RUN / operations);
}
