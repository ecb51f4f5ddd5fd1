/** The rules of a system as the scenario's checks see them. */

import { resolve } from 'node:path';
import { GamedayError } from '../../model/error.ts';
import { isOwnRule } from '../../model/other_alerts.ts';
import type { AlertShape } from '../scenario/check.ts';
import type { RuleSource } from './file.ts';
import {
  type AlertingRule,
  checkJudgeable,
  judgedSpan,
  needs,
  parseRules,
  type RuleSet,
  readRuleSources,
} from './rule_set.ts';

/** Runs scrape and evaluate once a second (`prometheus/prometheus.yml`). */
export const EVALUATION_INTERVAL_MS = 1000;

/** @param files absolute, or relative to the root; `more` are rules that are in no file */
export async function readRules(
  root: string,
  files: readonly string[],
  more: readonly RuleSource[] = [],
): Promise<RuleSet> {
  const sources = files.length === 0 ? [] : await readRuleSources(files.map((file) => resolve(root, file)));
  return parseRules([...sources, ...more], EVALUATION_INTERVAL_MS);
}

export function alertShapes(rules: RuleSet): AlertShape[] {
  return [...rules.alerts].map(([name, named]) => {
    const shapes = named.map((rule) => shapeOf(rule, rules));
    // It fires as soon as one of them does.
    const [quickest] = shapes.toSorted((a, b) => a.forMs + a.rangeMs - b.forMs - b.rangeMs);
    const [unjudged] = shapes.flatMap((shape) => shape.unjudged ?? []);
    const metrics = [...new Set(shapes.flatMap((shape) => shape.metrics))];
    return { name, ...quickest!, metrics, unjudged, isOwn: named.some(isOwnRule) };
  });
}

function shapeOf(rule: AlertingRule, rules: RuleSet): Omit<AlertShape, 'name' | 'isOwn'> {
  // One that cannot be judged is in the way of nobody who does not ask for it.
  const unjudged = whyUnjudged(rule, rules);
  if (unjudged !== null) return { metrics: [], forMs: rule.forMs, rangeMs: 0, unjudged };
  const metrics = needs(rule, rules).selectors.flatMap((selector) => selector.name ?? []);
  return { metrics, forMs: rule.forMs, rangeMs: judgedSpan(rule, rules) };
}

/** Why the rule, which Prometheus takes, cannot be judged after a run; null when it can. */
export function whyUnjudged(rule: AlertingRule, rules: RuleSet): string | null {
  try {
    checkJudgeable(rule, rules);
    return null;
  } catch (error) {
    if (error instanceof GamedayError) return error.message;
    throw error;
  }
}
