/**
 * Widens the ranges and offsets of an expression, so that it works with samples that are further apart. Thresholds keep
 * their rate: three events in 20 s become nine in a minute.
 */
import type { SyntaxNode } from '@lezer/common';
import { durationLiteral } from '../../model/units.ts';
import { computedDuration } from './computed_duration.ts';
import {
  binaryOperands,
  calledFunction,
  children,
  type Edit,
  type Expression,
  edited,
  isComparison,
  operands,
  textOf,
} from './expression.ts';
import { SAMPLES_IN_RANGE_MIN } from './short_range.ts';
import { unitOf } from './unit.ts';

/** A duration as it was written, and as it is exported. */
export interface DurationChange {
  readonly fromMs: number;
  readonly toMs: number;
}

/** A part of the expression that reads the past: `rate(x[10s])`, or `x offset 10s`. */
export interface Lookback {
  readonly text: string;
  /** The function and the series. Lookbacks of one subject differ in their durations only. */
  readonly subject: string;
  /** The range and the offset are 0 if the expression has none. */
  readonly range: DurationChange;
  readonly offset: DurationChange;
  /** Whether the result is scaled back, so that it still refers to the written duration. */
  readonly isScaledBack: boolean;
  /** Whether the result depends on the number of samples, so that widening changes its meaning. */
  readonly isDistorted: boolean;
  /** The number that the result is compared with, as written and as exported, if it was raised with the duration. */
  readonly limit?: { readonly from: number; readonly to: number };
}

export interface Widened {
  readonly expr: string;
  readonly lookbacks: readonly Lookback[];
}

/** With a shorter offset, a scrape that is a little late is compared with itself. */
export const SAMPLES_IN_OFFSET_MIN = 2;
/** The step of a subquery without one is the global `evaluation_interval`, whatever its group has. This is the default. */
export const GLOBAL_STEP_MS = 60_000;

/** Functions whose result grows with the range. */
const TOTALS = new Set(['increase', 'delta']);
/** Functions whose result depends on how many samples there are. */
const OF_SAMPLES = new Set(['changes', 'resets', 'idelta', 'count_over_time', 'sum_over_time']);
/** Aggregations whose result doubles when their input does. */
const PROPORTIONAL = new Set(['sum', 'min', 'max', 'avg']);
const WRAPPERS = new Set(['ParenExpr', 'OffsetExpr', 'StepInvariantExpr']);

/**
 * @param isAlert true if the expression's value is only displayed; other rules compute with the value of a recording
 * rule
 */
export function widened(expression: Expression, intervalMs: number, isAlert: boolean): Widened {
  const widener = new Widener(expression.text, intervalMs, isAlert);
  const visit = (node: SyntaxNode): Lookback[] => [...children(node).flatMap(visit), ...widener.widen(node)];
  const lookbacks = visit(expression.root);
  return { expr: edited(expression.text, widener.edits), lookbacks };
}

type Outcome = Pick<Lookback, 'isScaledBack' | 'isDistorted' | 'limit'>;
const KEPT: Outcome = { isScaledBack: false, isDistorted: false };
const NONE: DurationChange = { fromMs: 0, toMs: 0 };

/** A comparison with a number that decides whether the rule has a result. */
interface Threshold {
  readonly literal: SyntaxNode;
  readonly value: number;
  /**
   * Whether it only tests if anything has happened: `> 0` or `== 0`, and for whole numbers also `>= 1`, `> 0.5` or `<=
   * -1`.
   */
  readonly isAny: boolean;
  /** Whether it is `==` or `!=`. */
  readonly isExact: boolean;
}

class Widener {
  readonly edits: Edit[] = [];
  readonly #text: string;
  readonly #intervalMs: number;
  readonly #isAlert: boolean;

  constructor(text: string, intervalMs: number, isAlert: boolean) {
    this.#text = text;
    this.#intervalMs = intervalMs;
    this.#isAlert = isAlert;
  }

  widen(node: SyntaxNode): Lookback[] {
    if (node.name === 'MatrixSelector' || node.name === 'SubqueryExpr') return this.#range(node);
    const isInstant = node.name === 'OffsetExpr' && unwrapped(node).name === 'VectorSelector';
    return isInstant ? this.#earlierValue(node) : [];
  }

  #range(node: SyntaxNode): Lookback[] {
    const [written, step] = node.getChildren('DurationExpr');
    const fromMs = written === undefined ? null : computedDuration(written, this.#text);
    if (written === undefined || !fromMs) return [];
    const range = { fromMs, toMs: Math.max(fromMs, SAMPLES_IN_RANGE_MIN * this.#intervalMs) };
    this.#write(written, range);
    if (node.name === 'SubqueryExpr' && step === undefined && range.toMs < SAMPLES_IN_RANGE_MIN * GLOBAL_STEP_MS)
      this.edits.push({ from: node.to - 1, to: node.to - 1, text: durationLiteral(this.#intervalMs) });

    let call = node;
    let offset = NONE;
    while (call.parent !== null && call.name !== 'FunctionCall') {
      call = call.parent;
      if (call.name === 'OffsetExpr') offset = this.#offset(call, range);
    }
    const name = calledFunction(call, this.#text);
    const subject = `${name} ${textOf(operands(node)[0]!, this.#text)}`;
    return [{ text: textOf(call, this.#text), subject, range, offset, ...this.#adjustCall(call, name, range) }];
  }

  #adjustCall(call: SyntaxNode, name: string, range: DurationChange): Outcome {
    if (range.toMs === range.fromMs) return KEPT;
    if (TOTALS.has(name)) return this.#adjustTotal(call, range);
    return { ...KEPT, isDistorted: OF_SAMPLES.has(name) && !this.#findThreshold(call)?.isAny };
  }

  /** Widens `x offset 10s`. `x - x offset 10s` is a total, as `delta(x[10s])` is. */
  #earlierValue(node: SyntaxNode): Lookback[] {
    const offset = this.#offset(node, NONE);
    const subject = textOf(unwrapped(node), this.#text);
    const lookback = { text: textOf(node, this.#text), subject, range: NONE, offset, ...KEPT };
    const side = this.#proportionalTo(node);
    const operation = side.parent;
    if (offset.toMs === offset.fromMs || operation?.name !== 'BinaryExpr') return [lookback];
    const plain = (part: SyntaxNode) => textOf(part, this.#text).replaceAll(/\soffset\s+\w+|[\s()]/gi, '');
    const [left, right] = binaryOperands(operation);
    if (plain(left) !== plain(right)) return [lookback];
    if (operation.getChild('Sub') !== null) return [{ ...lookback, ...this.#adjustTotal(operation, offset) }];
    return [{ ...lookback, isDistorted: operation.getChild('Div') !== null }];
  }

  /**
   * Widens an offset. If the widened range would overlap it, it grows in proportion, so that consecutive windows stay
   * consecutive.
   */
  #offset(node: SyntaxNode, range: DurationChange): DurationChange {
    const written = node.getChild('OffsetDurationExpr');
    const fromMs = written === null ? 0 : (computedDuration(written, this.#text) ?? 0);
    if (written === null || fromMs <= 0) return { fromMs, toMs: fromMs };
    const grownMs = fromMs < range.toMs ? Math.ceil((fromMs * range.toMs) / range.fromMs / 1000) * 1000 : fromMs;
    const offset = { fromMs, toMs: Math.max(grownMs, SAMPLES_IN_OFFSET_MIN * this.#intervalMs) };
    this.#write(written, offset);
    return offset;
  }

  /** Raises the threshold of a total as much as its duration, or else scales the total back. */
  #adjustTotal(total: SyntaxNode, { fromMs, toMs }: DurationChange): Outcome {
    const threshold = this.#findThreshold(total);
    if (threshold?.isAny) return KEPT;
    if (threshold?.isExact) return { ...KEPT, isDistorted: true };
    if (threshold !== undefined) {
      const { from, to } = threshold.literal;
      const limit = { from: threshold.value, to: Number(((threshold.value * toMs) / fromMs).toPrecision(12)) };
      this.edits.push({ from, to, text: String(limit.to) });
      return { ...KEPT, limit };
    }
    const isOperation = total.name === 'BinaryExpr';
    this.edits.push({ from: total.from, to: total.from, text: isOperation ? '((' : '(' });
    const factor = `${isOperation ? ')' : ''} * ${fromMs / 1000} / ${toMs / 1000})`;
    this.edits.push({ from: total.to, to: total.to, text: factor });
    return { ...KEPT, isScaledBack: true };
  }

  #findThreshold(node: SyntaxNode): Threshold | undefined {
    const side = this.#proportionalTo(node);
    const comparison = side.parent;
    if (comparison === null || !isComparison(comparison) || this.#isValueRead(comparison)) return undefined;
    const [left, right] = binaryOperands(comparison);
    const isLeft = left.from === side.from;
    const literal = isLeft ? right : left;
    const value = Number(textOf(literal, this.#text));
    if (!Number.isFinite(value)) return undefined;
    const isOneOf = (...names: string[]) => names.some((name) => comparison.getChild(name) !== null);
    const isExact = isOneOf('Eql', 'Neq');
    const isFromOne = isLeft === value > 0 ? isOneOf('Gte', 'Lss') : isOneOf('Lte', 'Gtr');
    const separatesZeroFromOne = Math.abs(value) === 1 ? isFromOne : Math.abs(value) < 1 && !isExact;
    // A value with a unit, such as seconds or a ratio, is not a whole number.
    const isAny = value === 0 || (separatesZeroFromOne && unitOf(textOf(side, this.#text)) === null);
    return { literal, value, isAny, isExact };
  }

  /** Returns whether anything computes with the values that pass the comparison. */
  #isValueRead(comparison: SyntaxNode): boolean {
    if (comparison.getChild('BoolModifier') !== null) return false;
    for (let outer = comparison.parent; outer !== null; outer = outer.parent) {
      if (outer.type.isTop) return !this.#isAlert;
      if (['count', 'group'].includes(this.#aggregationOperator(outer))) return false;
      const isSetOperation = ['And', 'Or', 'Unless'].some((name) => outer.getChild(name) !== null);
      if (!isSetOperation && !['ParenExpr', 'FunctionCallBody', 'AggregateExpr'].includes(outer.name)) return true;
    }
    return true;
  }

  /** Returns the largest expression around the node whose value is proportional to the node's. */
  #proportionalTo(node: SyntaxNode): SyntaxNode {
    const outer = node.parent?.name === 'FunctionCallBody' ? node.parent.parent : node.parent;
    const isProportional = outer?.name === 'ParenExpr' || (outer && PROPORTIONAL.has(this.#aggregationOperator(outer)));
    return outer && isProportional ? this.#proportionalTo(outer) : node;
  }

  /** Returns the operator of an aggregation, such as `sum`, or an empty string for any other node. */
  #aggregationOperator(node: SyntaxNode): string {
    const operator = node.getChild('AggregateOp');
    return operator === null ? '' : textOf(operator, this.#text).toLowerCase();
  }

  #write({ from, to }: SyntaxNode, { fromMs, toMs }: DurationChange): void {
    if (toMs !== fromMs) this.edits.push({ from, to, text: durationLiteral(toMs) });
  }
}

function unwrapped(node: SyntaxNode): SyntaxNode {
  return WRAPPERS.has(node.name) ? unwrapped(operands(node)[0]!) : node;
}
