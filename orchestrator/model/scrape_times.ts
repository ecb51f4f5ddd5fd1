/** How often the nodes are scraped, and what follows from it. */
import type { SystemMetrics } from '../../kit/system.ts';

/** Where the manifest says nothing: failures last seconds here, so somebody has to look every second. */
export const SCRAPE_MS = 1000;

export interface ScrapeTimes {
  readonly intervalMs: number;
  readonly timeoutMs: number;
  /** How much later than usual the last scrape of a run is in. */
  readonly lateMs: number;
}

/** Prometheus accepts no time-out that is longer than the interval. */
export function scrapeTimes({ timeoutSeconds, intervalSeconds }: Partial<SystemMetrics> = {}): ScrapeTimes {
  const intervalMs = (intervalSeconds ?? timeoutSeconds ?? SCRAPE_MS / 1000) * 1000;
  const timeoutMs = timeoutSeconds === undefined ? intervalMs : timeoutSeconds * 1000;
  return { intervalMs, timeoutMs, lateMs: intervalMs + timeoutMs - 2 * SCRAPE_MS };
}

/** How long a condition must hold for a rule to see it for certain: two evaluations, or one after a scrape that takes longer to come. */
export function noticeMs(evaluationIntervalMs: number, scrapeIntervalMs: number): number {
  return evaluationIntervalMs + Math.max(evaluationIntervalMs, scrapeIntervalMs);
}

/** How long a fault must last for scrapes to show it for so long: each of them shows it until the next. */
export function lastingMs(shownMs: number, scrapeIntervalMs: number): number {
  return scrapeIntervalMs <= SCRAPE_MS ? shownMs : Math.ceil(shownMs / scrapeIntervalMs) * scrapeIntervalMs;
}

/** `rule_query_offset` of a run's Prometheus: rules never look at its last seconds. */
export const QUERY_OFFSET_MS = 3000;
/** The shortest settling. From a checker's result to the second evaluation of a rule that has seen it: a scrape, the offset, two evaluations. */
export const RESULTS_SEEN_MS = 7000;
