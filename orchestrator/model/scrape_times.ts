/** The scrape interval of the nodes, and the times derived from it. */
import type { SystemMetrics } from '../../api/system.ts';

/** The default scrape interval. It is short because the failures in a run last only seconds. */
export const SCRAPE_MS = 1000;

export interface ScrapeTimes {
  readonly intervalMs: number;
  /** How long the run's Prometheus waits. Unless the manifest sets it, the scrape proxy waits on for the team's timeout. */
  readonly timeoutMs: number;
  /** How much later the last scrape of a run arrives than with the default interval and timeout. */
  readonly lateMs: number;
}

/** The scrape times for a manifest's `metrics`. Prometheus rejects a timeout that is longer than the interval. */
export function scrapeTimes({ timeoutSeconds, intervalSeconds }: Partial<SystemMetrics> = {}): ScrapeTimes {
  const intervalMs = (intervalSeconds ?? timeoutSeconds ?? SCRAPE_MS / 1000) * 1000;
  const timeoutMs = timeoutSeconds === undefined ? intervalMs : timeoutSeconds * 1000;
  return { intervalMs, timeoutMs, lateMs: intervalMs + timeoutMs - 2 * SCRAPE_MS };
}

/**
 * How long a condition must hold for a rule to be sure to see it: two evaluation intervals, or one plus the scrape
 * interval if that is longer.
 */
export function noticeMs(evaluationIntervalMs: number, scrapeIntervalMs: number): number {
  return evaluationIntervalMs + Math.max(evaluationIntervalMs, scrapeIntervalMs);
}

/** `rule_query_offset` of a run's Prometheus: rules never look at its last seconds. */
export const QUERY_OFFSET_MS = 3000;
/**
 * The shortest settling time. A rule needs this long to see a checker's result twice: one scrape, the query offset and
 * two evaluations.
 */
export const RESULTS_SEEN_MS = 7000;

/** Prometheus hands on a changed list of targets only every 5 s, and then waits for the target's turn. */
export const REDISCOVERY_MS = 7000;

/** The default of prometheus-operator, for scrapes and for rules. */
export const OPERATOR_INTERVAL_MS = 30_000;
