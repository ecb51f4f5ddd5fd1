import type { FaultPlan } from '../model/scenario.ts';
import type { Span } from '../model/verdict.ts';

/** The next k6 starts this long before its turn, or after a quarter of a shorter segment. */
const AHEAD_MS = 120_000;
/** The time that k6 gets to start and run setup() before a fault. */
const START_MS = 30_000;

/**
 * Returns when to start the k6 that follows a segment. All times count from the start of the load. A script's setup() may need the
 * system, so k6 starts before a fault that would leave it no time.
 */
export function nextStartMs(
  { from, to }: Span,
  faults: readonly Pick<FaultPlan, 'atMs' | 'healAfterMs' | 'repeat' | 'isPermanent'>[],
): number {
  const beforeFaults = faults.flatMap(({ atMs, healAfterMs, repeat, isPermanent }) => {
    if (isPermanent || atMs >= to) return [];
    const lastMs = repeat
      ? atMs + repeat.everyMs * Math.min(repeat.count - 1, Math.floor((to - atMs) / repeat.everyMs))
      : atMs;
    return lastMs + healAfterMs > to - START_MS ? [lastMs - START_MS] : [];
  });
  return Math.max(from, Math.min(to - Math.min(AHEAD_MS, 0.75 * (to - from)), ...beforeFaults));
}
