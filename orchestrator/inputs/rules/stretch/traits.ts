/**
 * Finds the properties of an alerting rule and its recording rules that limit stretching, or change how its result is
 * read.
 */
import type { SyntaxNode } from '@lezer/common';
import { binaryOperands, calledFunction, isAbsent, isComparison, operands, textOf } from '../expression.ts';
import { type AlertingRule, dependencies, type Rule, type RuleSet } from '../rule_set.ts';
import {
  differenceSpanMs,
  evaluateConstant,
  isCount,
  offsetLengthMs,
  type Part,
  partsIn,
  partsOf,
  quoted,
  rangeLengthMs,
  selectedMetric,
  withoutParentheses,
} from './parts.ts';

export interface Traits {
  /** Why the rule would mean something else in stretched time. */
  readonly obstacle?: string;
  /**
   * Of the ages that the rule compares, the one with the highest limit. An unknown limit is infinite. Ages cannot be
   * stretched, because no clock is.
   */
  readonly age?: { readonly quoted: string; readonly limitMs: number };
  /** The shortest of two windows on one metric that the rule compares, so that they must keep their proportion. */
  readonly comparedMs?: number;
  /** Whether it has a count, which grows with its range. */
  readonly hasCounts: boolean;
  /** Whether it reads how often something happens, other than in a ratio of two such rates. */
  readonly readsEvents: boolean;
  /** Whether it only tests if values are too high, so that an idle system cannot make it fire. */
  readonly isRising: boolean;
}

export function findTraits(rule: AlertingRule, rules: RuleSet): Traits {
  const parts = partsOf(rule, rules);
  const [age] = parts
    .filter(isAge)
    .map((part) => ({
      quoted: quoted(part.node.name === 'FunctionCall' ? around(part) : part),
      limitMs: ageLimitMs(part),
    }))
    .sort((a, b) => b.limitMs - a.limitMs);
  const windows = new Windows(rule, rules);
  const compared = parts.flatMap((part) => windows.compared(part));
  const isRatio = ({ node, text }: Part) =>
    node.getChild('Div') !== null && binaryOperands(node).every((side) => windows.hasRange({ node: side, text }));
  return {
    obstacle: parts.flatMap((part) => obstacleIn(part) ?? [])[0],
    age,
    comparedMs: compared.length === 0 ? undefined : Math.min(...compared),
    hasCounts: parts.some((part) => (isCount(part) && !isInHistogram(part)) || differenceSpanMs(part) > 0),
    readsEvents: parts.some(isOfEvents) && !parts.some(isRatio),
    isRising: age === undefined && compared.length === 0 && !parts.some(mayHoldWhenIdle),
  };
}

const OF_HISTOGRAMS = new Set(['histogram_quantile', 'histogram_fraction', 'histogram_avg']);

/**
 * Returns whether the part is inside a histogram function such as `histogram_quantile`, where only the proportions of
 * the buckets matter.
 */
export function isInHistogram({ node, text }: Part): boolean {
  for (let outer = node.parent; outer !== null; outer = outer.parent)
    if (OF_HISTOGRAMS.has(calledFunction(outer, text))) return true;
  return false;
}

const TRENDS = new Set(['predict_linear', 'deriv', 'double_exponential_smoothing', 'holt_winters']);
const SPREADS = new Set(['stddev_over_time', 'stdvar_over_time', 'mad_over_time']);
const CALENDAR = new Set(['minute', 'hour', 'day_of_week', 'day_of_month', 'day_of_year', 'month', 'year']);
const TIMESTAMP = /(timestamp|last_\w*time)(_seconds)?$/;

function obstacleIn(part: Part): string | undefined {
  const { node, text } = part;
  const name = calledFunction(node, text);
  if (TRENDS.has(name)) return `\`${name}\` follows a trend, and that of a few seconds says nothing about hours`;
  if (SPREADS.has(name)) return `\`${name}\` needs more samples than a short run has`;
  if (CALENDAR.has(name) && operands(node).length === 0) return `\`${name}()\` depends on when the run takes place`;
  if (!isComparison(node) || node.getChild('Eql') === null) return undefined;
  const [left, right] = binaryOperands(node);
  const isTimestamp = partsIn({ node: left, text }).some((inner) => TIMESTAMP.test(selectedMetric(inner)));
  return isTimestamp && evaluateConstant({ node: right, text }) === 0
    ? `${quoted(part)} waits for a periodic job, which a new process may not have had its turn for`
    : undefined;
}

const INSTANT = /_time(stamp)?_seconds$/;

/**
 * Returns whether the part is the time since something. `expiry - time()` is not: what is left does not depend on the
 * run.
 */
function isAge(part: Part): boolean {
  const { node, text } = part;
  if (/uptime/i.test(selectedMetric(part))) return node.parent?.name !== 'MatrixSelector';
  if (calledFunction(node, text) === 'time') {
    const operation = around(part).node;
    return operation.getChild('Sub') === null || operands(operation)[0]!.to >= node.to;
  }
  if (node.name !== 'BinaryExpr' || node.getChild('Sub') === null) return false;
  const [now, since] = binaryOperands(node).map((side) => selectedMetric({ node: withoutParentheses(side), text }));
  return INSTANT.test(now!) && /_(boot|start)_time_seconds$/.test(since!);
}

/** Returns the operation or call of which the part is an operand, or the part itself if it is the root. */
function around({ node, text }: Part): Part {
  let outer = node.parent;
  while (outer?.name === 'ParenExpr' || outer?.name === 'FunctionCallBody') outer = outer.parent;
  return { node: outer === null || outer.type.isTop ? node : outer, text };
}

/** Returns the constant that an age is compared with, in milliseconds. */
function ageLimitMs(part: Part): number {
  const isClock = part.node.name === 'FunctionCall';
  let age = isClock ? around(part) : part;
  if (isClock && age.node.getChild('Sub') === null) return Number.POSITIVE_INFINITY;
  while (around(age).node !== age.node && keepsValue(around(age))) age = around(age);
  const { node, text } = around(age);
  const limits = isComparison(node) ? binaryOperands(node).map((side) => evaluateConstant({ node: side, text })) : [];
  return (limits.find((limit) => limit >= 0) ?? Number.POSITIVE_INFINITY) * 1000;
}

function keepsValue({ node, text }: Part): boolean {
  const operator = node.getChild('AggregateOp');
  return operator !== null && /^(min|max|avg)$/i.test(textOf(operator, text));
}

const OF_EVENTS = new Set(['rate', 'irate', 'increase', 'delta', 'idelta', 'changes', 'resets']);

function isOfEvents(part: Part): boolean {
  return OF_EVENTS.has(calledFunction(part.node, part.text)) || differenceSpanMs(part) > 0;
}

function mayHoldWhenIdle(part: Part): boolean {
  const { node, text } = part;
  if (isAbsent(node, text) || offsetLengthMs(part) !== 0) return true;
  if (node.getChild('Unless') !== null || node.getChild('Sub') !== null) return true;
  if (!isComparison(node)) return false;
  const limit = evaluateConstant({ node: binaryOperands(node)[1], text });
  if (node.getChild('Neq') !== null) return limit !== 0;
  return Number.isNaN(limit) || (node.getChild('Gtr') === null && node.getChild('Gte') === null);
}

/** A metric that an expression reads, with the sums of the ranges and of the offsets around it. */
interface Window {
  readonly metric: string;
  readonly rangeMs: number;
  readonly offsetMs: number;
}

/** The windows on raw metrics that the parts of a rule have, through recording rules. */
class Windows {
  readonly #recorded = new Map<string, Window[]>();

  constructor(rule: Rule, rules: RuleSet) {
    for (const { name, expression } of dependencies(rule, rules)) {
      const found = [...(this.#recorded.get(name) ?? []), ...this.#windowsIn(expression.root, expression.text)];
      this.#recorded.set(name, [...new Map(found.map((window) => [JSON.stringify(window), window])).values()]);
    }
  }

  hasRange({ node, text }: Part): boolean {
    return this.#windowsIn(node, text).some(({ rangeMs }) => rangeMs > 0);
  }

  /**
   * Finds the metrics that the two sides of an operation read with different ranges or offsets, and returns the
   * shortest duration for each.
   */
  compared({ node, text }: Part): number[] {
    const isOfSets = ['And', 'Or', 'Unless'].some((name) => node.getChild(name) !== null);
    if (node.name !== 'BinaryExpr' || isOfSets) return [];
    const [left, right] = binaryOperands(node).map((side) => this.#windowsIn(side, text));
    return (['rangeMs', 'offsetMs'] as const).flatMap((kind) =>
      left!.flatMap(({ metric }) => {
        const [ones, others] = [left!, right!].map((side) =>
          side.filter((window) => window.metric === metric && window[kind] > 0).map((window) => window[kind]),
        );
        const isSame = ones!.every((ms) => others!.includes(ms)) && others!.every((ms) => ones!.includes(ms));
        return isSame || ones!.length === 0 || others!.length === 0 ? [] : [Math.min(...ones!, ...others!)];
      }),
    );
  }

  #windowsIn(node: SyntaxNode, text: string): Window[] {
    const metric = selectedMetric({ node, text });
    if (metric !== '') return this.#recorded.get(metric) ?? [{ metric, rangeMs: 0, offsetMs: 0 }];
    return operands(node)
      .flatMap((operand) => this.#windowsIn(operand, text))
      .map((window) => ({
        ...window,
        rangeMs: window.rangeMs + rangeLengthMs({ node, text }),
        offsetMs: window.offsetMs + offsetLengthMs({ node, text }),
      }));
  }
}
