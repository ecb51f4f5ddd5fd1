/**
 * The one analysis of an alerting rule, from the parser's tree. Whatever depends on what a rule is about asks here, so that
 * a comment, a label's value or a part of a longer name never decides a verdict.
 */

import { declaredDependence, type SpeedDependence } from '../../model/speed.ts';
import { calledFunction, type Expression, readExpression, type Selector, selectorsOf, textOf } from './expression.ts';
import { comparisonsOf } from './limit.ts';
import { type AlertingRule, type RuleSet, recordingsRead } from './rule_set.ts';
import { partsIn } from './stretch/parts.ts';
import { unitOf } from './unit.ts';

/**
 * What a rule or a metric is about.
 * - `data`: lost or wrong data, or another violation of safety.
 * - `latency`: how long the clients waited.
 * - `service`: the clients' failed or dropped operations, and recoveries.
 */
export type Kind = 'data' | 'latency' | 'service' | 'other';

export interface Analysis {
  /** The selectors of the rule, then those of its recording rules. */
  readonly selectors: readonly Selector[];
  /** The names of their metrics. */
  readonly metrics: readonly string[];
  /** The objectives that it reads, each with its unit: `write_p99_seconds`. */
  readonly objectives: readonly string[];
  /** The checkers that it waits for, as with `gameday_checker_pending{checker="bank"}`. */
  readonly checkers: readonly string[];
  readonly kind: Kind;
  /** What it declares, or else what follows from its expression. */
  readonly dependsOnSpeed: SpeedDependence;
}

/** A rule as a file or a stored criterion has it. */
interface Written {
  readonly expr: string;
  readonly labels?: AlertingRule['labels'];
  readonly annotations?: AlertingRule['annotations'];
}

/** The part of the analysis that depends only on the expression. */
interface Reading extends Omit<Analysis, 'dependsOnSpeed'> {
  readonly isOnDuration: boolean;
}

const OBJECTIVE_PREFIX = 'gameday_objective_';

/** These match whole words of a metric's name. The first kind that one metric of a rule has is the rule's. */
const METRICS: readonly (readonly [Kind, RegExp])[] = [
  ['data', /(^|[_:])(stale_reads|duplicate_writes)([_:]|$)/],
  ['latency', /^k6_(operation|http_req|iteration)_(duration|waiting)(_|$)/],
  ['service', /^k6_(operations|attempts|dropped_iterations|http_reqs?|checks)(_|$)|^gameday_recover(y|ing)_/],
];

/** A starved machine explains a rule on these, even if the rule does not say so. */
const OF_PROGRESS = ['k6_operations_total', 'k6_dropped_iterations_total'];

export function kindOfMetrics(...names: readonly string[]): Kind {
  return METRICS.find(([, pattern]) => names.some((name) => pattern.test(name)))?.[0] ?? 'other';
}

const readings = new WeakMap<RuleSet, Map<string, Reading>>();

/**
 * Never throws: an expression that cannot be parsed reads nothing.
 * @param rules has the recording rules to look through
 */
export function analysisOf(rule: AlertingRule | Written, rules?: RuleSet): Analysis {
  const { labels = {}, annotations = {} } = rule;
  const expr = 'expression' in rule ? rule.expression.text : rule.expr;
  const known = rules && readings.getOrInsertComputed(rules, () => new Map());
  const { isOnDuration, ...reading } = known?.getOrInsertComputed(expr, () => read(expr, rules)) ?? read(expr);
  const declared = declaredDependence(annotations);
  const stays = annotations.stays !== undefined;
  const isOnSafety = declared === 'never' || (stays && declared === undefined && reading.objectives.length === 0);
  const isOnProgress = reading.metrics.some((name) => OF_PROGRESS.includes(name));
  const inferred = isOnDuration && !stays ? 'latency' : isOnProgress ? 'progress_outside_faults' : 'never';
  return {
    ...reading,
    kind: reading.kind === 'other' && labels.severity === 'critical' && isOnSafety ? 'data' : reading.kind,
    dependsOnSpeed: declared ?? inferred,
  };
}

function read(expr: string, rules?: RuleSet): Reading {
  const own = readExpression(expr);
  // The loop also visits what it adds, and each expression once, even in a cycle.
  const expressions = new Set([own]);
  for (const expression of expressions)
    for (const selector of selectorsOf(expression))
      for (const recording of rules ? recordingsRead(selector, rules) : []) expressions.add(recording.expression);
  const selectors = [...expressions].flatMap((expression) => selectorsOf(expression));
  const metrics = new Set(selectors.flatMap(({ name }) => name ?? []));
  const checkers = selectors
    .filter(({ name }) => name?.startsWith('gameday_'))
    .flatMap(({ matchers }) => matchers.filter(({ label, operator }) => label === 'checker' && operator === '='))
    .map(({ value }) => value);
  const objectives = [...metrics].flatMap((name) =>
    name.startsWith(OBJECTIVE_PREFIX) ? name.slice(OBJECTIVE_PREFIX.length) : [],
  );
  const hasUpperLimit = comparisonsOf(own)?.every(({ operator }) => operator.startsWith('>')) ?? false;
  return {
    selectors,
    metrics: [...metrics],
    objectives,
    checkers,
    kind: checkers.length > 0 ? 'data' : kindOfMetrics(...metrics),
    isOnDuration: hasUpperLimit && (objectives.some(isInSeconds) || [...expressions].some(measuresDurations)),
  };
}

export function isInSeconds(name: string): boolean {
  return name.endsWith('_seconds');
}

/** Whether it reads a quantile or the sum of observed durations. An age or a time that is left is neither. */
function measuresDurations(expression: Expression): boolean {
  const { root, text } = expression;
  const isStatistic = ({ name, matchers }: Selector) =>
    name?.endsWith('_seconds_sum') || (isInSeconds(name ?? '') && matchers.some(({ label }) => label === 'quantile'));
  return (
    selectorsOf(expression).some(isStatistic) ||
    partsIn({ node: root, text }).some(
      ({ node }) => calledFunction(node, text) === 'histogram_quantile' && unitOf(textOf(node, text)) === 'seconds',
    )
  );
}

/** Whether the expression is a constant such as `vector(1)`, with which an alert always fires. */
export function alwaysFires(expr: string): boolean {
  const expression = readExpression(expr);
  return calledFunction(expression.root, expression.text) === 'vector' && selectorsOf(expression).length === 0;
}
