/** Detects ranges that are too short for the sample interval, so that a rule would miss events. */

import { formatDuration } from '../../model/duration.ts';
import { SCRAPE_MS } from '../../model/scrape_times.ts';
import { type Selector, selectorsOf } from './expression.ts';
import { type AlertingRule, dependencies, type Rule, type RuleSet } from './rule_set.ts';

/** The fewest samples that a range must span: a rate needs two, one may be lost, and the edges fall between samples. */
export const SAMPLES_IN_RANGE_MIN = 4;

/**
 * Matches the metrics of k6, the orchestrator and the checkers, which have a sample every second regardless of the
 * nodes' scrape interval.
 */
const NON_NODE_METRIC = /^(?:k6|gameday)_(?!node_)/;

/** Explains why the selector's range is too short for the interval; null if it is long enough or there is no range. */
export function shortRange({ name }: Rule, { text, range, rangeMs }: Selector, intervalMs: number): string | null {
  const neededMs = SAMPLES_IN_RANGE_MIN * intervalMs;
  if (rangeMs === null || rangeMs >= neededMs) return null;
  return `${name} reads \`${text}${range}\`, and there is a sample every ${formatDuration(intervalMs)}: a range shorter than ${SAMPLES_IN_RANGE_MIN} samples (${formatDuration(neededMs)}) may miss events; scrape more often, or use a rule with a longer range`;
}

/**
 * Applies `shortRange` to all node metrics that an alert reads. With the default scrape interval any range is accepted.
 */
export function shortRangeOfNodes(rule: AlertingRule, rules: RuleSet, scrapeIntervalMs: number): string | null {
  if (scrapeIntervalMs <= SCRAPE_MS) return null;
  for (const part of [rule, ...dependencies(rule, rules)]) {
    for (const selector of selectorsOf(part.expression)) {
      const { name } = selector;
      if (name !== null && (NON_NODE_METRIC.test(name) || rules.recordings.has(name))) continue;
      const short = shortRange(part, selector, scrapeIntervalMs);
      if (short !== null) return short;
    }
  }
  return null;
}
