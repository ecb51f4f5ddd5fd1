/**
 * Shortens the durations of rules, which has the same effect as stretching the run: each of its seconds stands for
 * `factor` seconds in which the system behaves as it did in that second. The samples stay where they are, so gauges,
 * rates, ratios, quantiles and the end of a series are those of the run.
 */

import type { SyntaxNode } from '@lezer/common';
import { computedDuration } from '../computed_duration.ts';
import { calledFunction, children, type Expression, operands, readExpression, textOf } from '../expression.ts';
import type { Rule, RuleSet } from '../rule_set.ts';
import { SAMPLES_IN_RANGE_MIN } from '../short_range.ts';
import { differenceSpanMs, isCount, offsetLengthMs, type Part, partsIn, rangeLengthMs } from './parts.ts';
import { isInHistogram } from './traits.ts';

export interface Pace {
  readonly factor: number;
  /** The time between two samples, which limits how short a duration can get. */
  readonly scrapeMs: number;
  /** The time between two evaluations of a shortened rule. */
  readonly stepMs: number;
}

/**
 * How a count such as `increase(x[1h])` is extrapolated to its written range. With `paced`, everything in the shortened
 * range is assumed to continue at that rate. With `steady`, only the lowest rate between two samples continues, and the
 * rest is assumed to have happened once.
 */
export type Reading = 'paced' | 'steady';

/** Returns a duration in stretched time: whole steps, at least `leastMs`, and never longer than it was. */
export function shortenedMs(ms: number, { factor, stepMs }: Pace, leastMs: number): number {
  return Math.min(ms, Math.max(leastMs, Math.round(ms / factor / stepMs) * stepMs));
}

/** Returns a range or an offset in stretched time. */
export function windowMs(ms: number, pace: Pace): number {
  return Math.sign(ms) * shortenedMs(Math.abs(ms), pace, SAMPLES_IN_RANGE_MIN * pace.scrapeMs);
}

export function shortened(expression: Expression, pace: Pace, reading: Reading): Expression {
  if (expression.unreadAt !== undefined || pace.factor === 1) return expression;
  return readExpression(new Shortener(expression.text, pace, reading).written(expression.root));
}

/** Returns the pace of a run with this time between two scrapes of its nodes. */
export function paceOf(factor: number, scrapeIntervalMs: number, { evaluationIntervalMs }: RuleSet): Pace {
  return { factor, scrapeMs: Math.max(scrapeIntervalMs, evaluationIntervalMs), stepMs: evaluationIntervalMs };
}

/** Returns the rule with another expression, evaluated at each step of the pace. */
export function rewritten<Kind extends Rule>(rule: Kind, rewrite: Rewrite, { stepMs }: Pace): Kind {
  return { ...rule, expression: rewrite(rule.expression), group: { ...rule.group, intervalMs: stepMs } };
}

/** Returns the rules with all recording rules rewritten. Their results are stored under the name of the variant. */
export function variantOf(rules: RuleSet, variant: string, rewrite: Rewrite, pace: Pace): RuleSet {
  const changed = [...rules.recordings].map(
    ([name, all]) => [name, all.map((rule) => rewritten(rule, rewrite, pace))] as const,
  );
  return { ...rules, recordings: new Map(changed), variant };
}

type Rewrite = (expression: Expression) => Expression;

class Shortener {
  readonly #text: string;
  readonly #pace: Pace;
  readonly #reading: Reading;

  constructor(text: string, pace: Pace, reading: Reading) {
    this.#text = text;
    this.#pace = pace;
    this.#reading = reading;
  }

  written(node: SyntaxNode): string {
    const part = { node, text: this.#text };
    const plain = this.#duration(node) ?? this.#withChildren(node);
    if (isCount(part) && !isInHistogram(part)) return this.#count(part, plain);
    const apartMs = this.#reading === 'paced' ? differenceSpanMs(part) : 0;
    return apartMs === 0 ? plain : scaled(`(${plain})`, apartMs / windowMs(apartMs, this.#pace));
  }

  #withChildren(node: SyntaxNode): string {
    let result = '';
    let copied = node.from;
    for (const child of children(node)) {
      result += this.#text.slice(copied, child.from) + this.written(child);
      copied = child.to;
    }
    return result + this.#text.slice(copied, node.to);
  }

  /** Returns the text for a range, a step or an offset, or undefined for any other node. */
  #duration(node: SyntaxNode): string | undefined {
    if (node.name !== 'DurationExpr' && node.name !== 'OffsetDurationExpr') return undefined;
    const ms = computedDuration(node, this.#text);
    if (ms === null) return textOf(node, this.#text);
    const isStep = node.name === 'DurationExpr' && node.parent!.getChild('DurationExpr')!.from !== node.from;
    return literal(isStep ? this.#stepMs(ms) : windowMs(ms, this.#pace));
  }

  #stepMs(ms: number): number {
    return shortenedMs(ms, this.#pace, this.#pace.stepMs);
  }

  #count({ node, text }: Part, plain: string): string {
    const [argument] = operands(node);
    const ranged = argument && partsIn({ node: argument, text }).find((part) => rangeLengthMs(part) > 0);
    if (ranged === undefined) return plain;
    const fromMs = rangeLengthMs(ranged);
    const toMs = windowMs(fromMs, this.#pace);
    if (toMs === fromMs) return plain;
    const name = calledFunction(node, text);
    const step = name.endsWith('_over_time') ? ranged.node.getChildren('DurationExpr')[1] : undefined;
    const stepMs = step && computedDuration(step, text);
    // A subquery with a step has a known number of samples, so both readings agree.
    if (stepMs) return scaled(plain, fromMs / stepMs / (toMs / this.#stepMs(stepMs)));
    if (this.#reading === 'paced') return scaled(plain, fromMs / toMs);
    return name === 'increase' ? this.#steadyIncrease(ranged, plain, fromMs, toMs) : plain;
  }

  #steadyIncrease({ node, text }: Part, plain: string, fromMs: number, toMs: number): string {
    const { scrapeMs, stepMs } = this.#pace;
    // `increase` extrapolates to the edges of its range, which in a short one adds much.
    const seen = scaled(plain, (toMs - scrapeMs) / toMs);
    if (node.name !== 'MatrixSelector') return seen;
    const offsetMs = windowMs(offsetLengthMs({ node: node.parent!, text }), this.#pace);
    const rates = `irate(${textOf(operands(node)[0]!, text)}[${literal(toMs)}])[${literal(toMs)}:${literal(stepMs)}]`;
    const lowest = `min_over_time(${rates}${offsetMs === 0 ? '' : ` offset ${literal(offsetMs)}`})`;
    return `(${seen} + ${lowest} * ${(fromMs - toMs + scrapeMs) / 1000} or ${seen})`;
  }
}

function scaled(promql: string, by: number): string {
  return by === 1 ? promql : `(${promql} * ${Number(by.toPrecision(12))})`;
}

function literal(ms: number): string {
  return ms % 1000 === 0 ? `${ms / 1000}s` : `${ms}ms`;
}
