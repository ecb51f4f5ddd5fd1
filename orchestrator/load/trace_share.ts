/** Computes the default for `--traces`: the share of a load's operations that are traced. */
import type { LoadPlan } from '../model/scenario.ts';

/** This many traces per second catch the slow operations before an alert fires, at negligible cost. */
const PER_SECOND = 5;
/** The limit for a whole run, which is about 60 MB of spans. */
const PER_RUN = 20_000;
/** The share for an unpaced load, whose rate is not known in advance. */
const UNPACED = 0.01;

export function traceShare({ ratePerSecond, durationMs, closed }: LoadPlan): number {
  const operations = closed?.count ?? (ratePerSecond * durationMs) / 1000;
  return Math.min(1, ratePerSecond > 0 ? PER_SECOND / ratePerSecond : UNPACED, PER_RUN / operations);
}
