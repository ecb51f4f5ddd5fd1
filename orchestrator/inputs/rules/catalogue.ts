/** Summarises a system's alert rules for the checks of a scenario. */

import { resolve } from 'node:path';
import { GamedayError } from '../../model/error.ts';
import { isOwnRule } from '../../model/other_alerts.ts';
import { isNeverExcused } from '../../model/speed.ts';
import type { AlertShape } from '../scenario/check_input.ts';
import { analysisOf } from './analysis.ts';
import type { RuleSource } from './file.ts';
import { comparisonOf } from './limit.ts';
import {
  type AlertingRule,
  checkJudgeable,
  judgedSpan,
  neededSelectors,
  parseRules,
  type RuleSet,
  readRuleSources,
} from './rule_set.ts';
import { obstacleOf } from './stretch/traits.ts';

/** Runs scrape and evaluate once a second (`prometheus/prometheus.yml`). */
export const EVALUATION_INTERVAL_MS = 1000;

/**
 * Reads and parses rule files.
 * @param files absolute paths, or relative to `root`
 * @param more rules that are not stored in a file
 */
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
    const shapes = named.map((rule) => ruleShape(rule, rules));
    // An alert fires as soon as one of its rules does.
    const [quickest] = shapes.toSorted((a, b) => a.forMs + a.rangeMs - b.forMs - b.rangeMs);
    const [unjudged] = shapes.flatMap((shape) => shape.unjudged ?? []);
    const metrics = [...new Set(shapes.flatMap((shape) => shape.metrics))];
    const shape = {
      name,
      ...quickest!,
      metrics,
      unjudged,
      isOwn: named.some(isOwnRule),
      declaredSpeeds: named.flatMap(({ annotations }) => annotations.depends_on_speed ?? []),
      isNeverExcused: named.some((rule) => isNeverExcused({ ...rule, ...analysisOf(rule, rules) })),
    };
    // Each scenario asks, and the answer takes a walk through the expressions.
    let obstacles: string[] | undefined;
    const stretchObstacle = () => {
      obstacles ??= named.flatMap((rule) => obstacleOf(rule, rules) ?? []);
      return obstacles[0];
    };
    const valueAbove = (metric: string) =>
      named
        .flatMap(({ expression }) => comparisonOf(expression) ?? [])
        .find(({ limit, operator }) => limit === metric && operator.startsWith('>'))?.value;
    return unjudged === undefined ? { ...shape, stretchObstacle, valueAbove } : shape;
  });
}

function ruleShape(rule: AlertingRule, rules: RuleSet): Omit<AlertShape, 'name' | 'isOwn'> {
  // A rule that cannot be judged is an error only in a scenario that names it.
  const unjudged = whyUnjudged(rule, rules);
  if (unjudged !== null) return { metrics: [], forMs: rule.forMs, rangeMs: 0, unjudged };
  const metrics = neededSelectors(rule, rules).flatMap((selector) => selector.name ?? []);
  return { metrics, forMs: rule.forMs, rangeMs: judgedSpan(rule, rules) };
}

/** Explains why a valid Prometheus rule cannot be judged after a run; null if it can. */
export function whyUnjudged(rule: AlertingRule, rules: RuleSet): string | null {
  try {
    checkJudgeable(rule, rules);
    return null;
  } catch (error) {
    if (error instanceof GamedayError) return error.message;
    throw error;
  }
}
