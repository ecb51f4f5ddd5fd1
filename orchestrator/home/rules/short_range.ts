/** Ranges that are too short for how often there is a sample: what happens between two of them would be missed. */

import { formatDuration } from '../../model/duration.ts';
import { SCRAPE_MS } from '../../model/scrape_times.ts';
import { type Selector, selectorsOf } from './expression.ts';
import { type AlertingRule, dependencies, type Rule, type RuleSet } from './rule_set.ts';

/** A range must span so many samples: a rate needs two, one may be lost, and the edges never meet the samples. */
export const SAMPLES_IN_RANGE_MIN = 4;

/** What k6, the orchestrator and the checkers export is there every second, however often nodes are scraped. */
const NOT_OF_NODES = /^(?:k6|gameday)_(?!node_)/;

/** Why the selector's range is too short for samples at that interval; null when it is not, or has none. */
export function shortRange({ name }: Rule, { text, range, rangeMs }: Selector, intervalMs: number): string | null {
  const neededMs = SAMPLES_IN_RANGE_MIN * intervalMs;
  if (rangeMs === null || rangeMs >= neededMs) return null;
  return `${name} reads \`${text}${range}\`, and there is a sample every ${formatDuration(intervalMs)}: a range shorter than ${SAMPLES_IN_RANGE_MIN} of them (${formatDuration(neededMs)}) may miss what happens; scrape more often, or judge by a rule with a longer range`;
}

/** The same of an alert in a run, for all that it reads of nodes. Where they are scraped as often as usual, any range will do. */
export function shortRangeOfNodes(rule: AlertingRule, rules: RuleSet, scrapeIntervalMs: number): string | null {
  if (scrapeIntervalMs <= SCRAPE_MS) return null;
  for (const part of [rule, ...dependencies(rule, rules)]) {
    for (const selector of selectorsOf(part.expression)) {
      const { name } = selector;
      if (name !== null && (NOT_OF_NODES.test(name) || rules.recordings.has(name))) continue;
      const short = shortRange(part, selector, scrapeIntervalMs);
      if (short !== null) return short;
    }
  }
  return null;
}
