/** Analyses a PromQL expression: its vector selectors, how far back each looks, and which of them are required. */

import type { SyntaxNode, Tree } from '@lezer/common';
import { parser } from '@prometheus-io/lezer-promql';
import { GamedayError } from '../../model/error.ts';
import { computedDuration } from './computed_duration.ts';
import { unescaped } from './string_literal.ts';

export interface Expression {
  readonly text: string;
  readonly root: SyntaxNode;
  /**
   * The position, from 1, at which this parser failed; Prometheus may still accept the expression. If it is set, the
   * selectors are unknown.
   */
  readonly unreadAt?: number;
}

export interface Selector {
  /** The instant selector as written, without range and offset: `up{job="kv"}`. */
  readonly text: string;
  /** The metric's name, or null when the selector does not pin it to one. */
  readonly name: string | null;
  /** The label matchers, without the metric name in any of its forms. */
  readonly matchers: readonly LabelMatcher[];
  /** How far back the selector looks: the sum of its range, its offset and those of the enclosing subqueries. */
  readonly reachMs: number;
  /** The range and the offset as written, such as `[30s]` and ` offset 5m`, for querying whether it has data. */
  readonly range: string;
  readonly offset: string;
  /** The length of `range`; null without one. */
  readonly rangeMs: number | null;
  /** False when the rule can fire although the selector matches nothing; see docs/adr/0003. */
  readonly required: boolean;
}

/** Parses an expression. Throws EXPRESSION_INVALID with the position of the error. */
export function parseExpression(text: string): Expression {
  const tooLarge = exceededLimit(text);
  if (tooLarge !== null) throw new GamedayError('EXPRESSION_INVALID', `too large: ${tooLarge}`);
  const expression = readExpression(text);
  if (expression.unreadAt === undefined) return expression;
  throw new GamedayError('EXPRESSION_INVALID', `not PromQL: \`${text}\` (at character ${expression.unreadAt})`);
}

const CHARACTERS_MAX = 100_000;
/**
 * The deepest nesting, limited because the analysis is recursive. Each operator, call and pair of parentheses is a
 * level, and so is each `or` in a chain.
 */
const LEVELS_MAX = 500;

/** Describes the limit that the expression exceeds; null if it is within both. */
export function exceededLimit(text: string): string | null {
  if (text.length > CHARACTERS_MAX)
    return `the expression is longer than ${CHARACTERS_MAX} characters, which is the limit: move parts into recording rules`;
  // Each level takes at least one character, so a short text need not be parsed.
  if (text.length <= LEVELS_MAX || nestingDepth(parseTree(text)) <= LEVELS_MAX) return null;
  return `the expression is nested more than ${LEVELS_MAX} levels deep, which is the limit: move parts into recording rules`;
}

function nestingDepth(tree: Tree): number {
  let level = 0;
  let deepest = 0;
  tree.iterate({
    enter({ type }) {
      if (type.is('Expr')) level += 1;
      deepest = Math.max(deepest, level);
    },
    leave({ type }) {
      if (type.is('Expr')) level -= 1;
    },
  });
  return deepest;
}

function parseTree(text: string): Tree {
  // Prometheus accepts `5.` as a number and this parser does not. Only positions matter, so `50` can stand in.
  return parser.parse(text.replaceAll(/(?<=\d)\.(?!\d)/g, '0'));
}

/**
 * Parses a rule's expression without throwing, since Prometheus decides whether it is valid. The text must be within
 * the limits of `exceededLimit`.
 */
export function readExpression(text: string): Expression {
  const tree = parseTree(text);
  let errorAt = -1;
  tree.iterate({
    enter(node) {
      if (node.type.isError && errorAt < 0) errorAt = node.from;
    },
  });
  // Comments may precede the expression.
  const root = children(tree.topNode).find((node) => node.type.is('Expr'));
  if (errorAt >= 0 || root === undefined) return { text, root: NOTHING, unreadAt: Math.max(errorAt, 0) + 1 };
  const [from, to] = misplacedModifier(root) ?? [];
  return from === undefined
    ? { text, root }
    : readExpression(`${text.slice(0, from)}(${text.slice(from, to)})${text.slice(to)}`);
}

/**
 * Whether the text is a rule of Loki. Each of those passes a selector without a metric name to a function. The parser recovers from
 * errors, so it finds that selector before a pipeline, too, and does not find one in PromQL that has a syntax error.
 */
export function isLogQl(text: string): boolean {
  const cursor = parseTree(text).cursor();
  while (cursor.next())
    if (cursor.name === 'LabelMatchers' && /[(,]$/.test(text.slice(0, cursor.from).trimEnd()))
      return cursor.node.getChild('QuotedLabelName') === null && !textOf(cursor.node, text).includes('__name__');
  return false;
}

/** An empty syntax node. */
const NOTHING = parser.parse('').topNode;

const MODIFIED = new Set(['OffsetExpr', 'StepInvariantExpr']);

/**
 * Finds the range that needs parentheses so that this parser agrees with Prometheus. It reads `a - b offset 5m` as
 * `(a - b) offset 5m`, and Prometheus as `a - (b offset 5m)`.
 */
function misplacedModifier(node: SyntaxNode): [from: number, to: number] | undefined {
  let inner = node;
  while (MODIFIED.has(inner.name)) inner = operands(inner)[0]!;
  if (inner === node || inner.name !== 'BinaryExpr')
    return children(node).reduce<ReturnType<typeof misplacedModifier>>(
      (found, child) => found ?? misplacedModifier(child),
      undefined,
    );
  while (inner.name === 'BinaryExpr') inner = binaryOperands(inner)[1];
  return [inner.from, node.to];
}

export function children(node: SyntaxNode): SyntaxNode[] {
  const list: SyntaxNode[] = [];
  for (let child = node.firstChild; child !== null; child = child.nextSibling) list.push(child);
  return list;
}

export function textOf(node: SyntaxNode, text: string): string {
  return text.slice(node.from, node.to);
}

/** Returns the children that are expressions themselves, in order; for a call or an aggregation, its arguments. */
export function operands(node: SyntaxNode): SyntaxNode[] {
  const body = node.getChild('FunctionCallBody');
  // The second argument of `info` chooses labels, and is no expression.
  return children(body ?? node)
    .filter((child) => child.type.is('Expr'))
    .slice(0, isInfo(node) ? 1 : undefined);
}

function isInfo(node: SyntaxNode): boolean {
  return node.getChild('FunctionIdentifier')?.firstChild?.name === 'Info';
}

/** Returns the metric from which a call of `info` takes labels, or null if a pattern chooses it. */
function infoMetric(node: SyntaxNode, text: string): { name: string | null; list: SyntaxNode | undefined } {
  const list = children(node.getChild('FunctionCallBody')!).filter((child) => child.type.is('Expr'))[1];
  const isChosen = list
    ?.getChild('LabelMatchers')
    ?.getChildren('UnquotedLabelMatcher')
    .some((each) => textOf(each.firstChild!, text) === '__name__');
  return { name: isChosen ? (namePart(list!, text)?.name ?? null) : 'target_info', list };
}

/** Returns the name of the function that a `FunctionCall` calls. */
export function calledFunction(node: SyntaxNode, text: string): string {
  const identifier = node.getChild('FunctionIdentifier');
  return identifier === null ? '' : textOf(identifier, text);
}

const ABSENT = new Set(['absent', 'absent_over_time']);
export function isAbsent(node: SyntaxNode, text: string): boolean {
  return node.name === 'FunctionCall' && ABSENT.has(calledFunction(node, text));
}

const COMPARISONS = new Set(['Eql', 'Neq', 'Gte', 'Gtr', 'Lte', 'Lss']);
export function isComparison(node: SyntaxNode): boolean {
  return node.name === 'BinaryExpr' && children(node).some((child) => COMPARISONS.has(child.name));
}

/**
 * Returns whether nothing in the expression filters, so that it has a value whenever its selectors do. On the right of
 * `or` such an expression is a default value, and the left side may be missing.
 */
export function isUnfiltered(node: SyntaxNode, text: string): boolean {
  if (isComparison(node) && node.getChild('BoolModifier') === null) return false;
  if (node.getChild('And') !== null || node.getChild('Unless') !== null) return false;
  if (isAbsent(node, text)) return false;
  return operands(node).every((operand) => isUnfiltered(operand, text));
}

/** Memoizes an analysis for each expression, because a recording rule is analysed for every alert that reads it. */
function memoize<Result>(analyse: (expression: Expression) => Result): (expression: Expression) => Result {
  const results = new WeakMap<Expression, Result>();
  return (expression) => {
    if (!results.has(expression)) results.set(expression, analyse(expression));
    return results.get(expression)!;
  };
}

type Place = Omit<Selector, 'text' | 'name' | 'matchers'>;

/** Returns every vector selector of the expression, in the order of the text. */
export const selectorsOf = memoize(findSelectors);

function findSelectors(expression: Expression): readonly Selector[] {
  const found: Selector[] = [];
  const { text } = expression;
  const visit = (node: SyntaxNode, place: Place): void => {
    if (node.name === 'VectorSelector') {
      const name = namePart(node, text)?.name ?? null;
      found.push({ ...place, text: textOf(node, text), name, matchers: matchersOf(node, text) });
      return;
    }
    const inside = reached(node, text, place);
    if (node.name === 'BinaryExpr') {
      const [left, right] = binaryOperands(node);
      const hasDefault = (node.getChild('Or') !== null && isUnfiltered(right, text)) || isFilled(node, 'Left');
      const isOptional = node.getChild('Unless') !== null || isFilled(node, 'Right');
      visit(left, { ...inside, required: inside.required && !hasDefault });
      visit(right, { ...inside, required: inside.required && !isOptional });
      return;
    }
    const required = inside.required && !isAbsent(node, text);
    for (const operand of operands(node)) visit(operand, { ...inside, required });
    if (!isInfo(node)) return;
    const { name, list } = infoMetric(node, text);
    found.push({ ...place, required: false, text: name ?? textOf(list!, text), name, matchers: [] });
  };
  visit(expression.root, { required: true, reachMs: 0, range: '', rangeMs: null, offset: '' });
  return found;
}

/** Returns whether `fill` gives this side of an operator a value where it has no series. */
function isFilled(node: SyntaxNode, side: 'Left' | 'Right'): boolean {
  return ['FillClause', `Fill${side}Clause`].some((clause) => node.getChild('FillModifier')?.getChild(clause));
}

/**
 * Finds a part of the expression that changes its meaning in a range query, which the judge uses. Returns its text with
 * the reason, or null.
 */
export const unsupportedInRangeQuery = memoize(findUnsupported);

function findUnsupported({ root, text }: Expression): string | null {
  const visit = (node: SyntaxNode, inSubquery: boolean): string | null => {
    const shown = `\`${textOf(node, text)}\``;
    if (node.name === 'StepInvariantExpr' && (inSubquery || !isNow(node)))
      return `${shown}, which is the same at every evaluation: write it without \`@\``;
    if (node.name === 'DurationStep' || node.name === 'DurationRange')
      return `${shown}, which depends on the client that runs the query: write the duration out, such as 5m`;
    for (const child of children(node)) {
      const found = visit(child, inSubquery || node.name === 'SubqueryExpr');
      if (found !== null) return found;
    }
    return null;
  };
  return visit(root, false);
}

/** Returns whether the node is `@ end()` or `@ start()`, which in a rule mean the evaluation time. */
function isNow(node: SyntaxNode): boolean {
  return node.name === 'StepInvariantExpr' && node.getChild('AtModifierPreprocessors') !== null;
}

export function binaryOperands(node: SyntaxNode): [SyntaxNode, SyntaxNode] {
  const [left, right] = operands(node);
  if (left === undefined || right === undefined)
    throw new GamedayError('EXPRESSION_INVALID', 'a binary operator without two operands');
  return [left, right];
}

/** Adds the node's range or offset to the reach of the selectors inside it. */
function reached(node: SyntaxNode, text: string, place: Place): Place {
  if (node.name === 'MatrixSelector' || node.name === 'SubqueryExpr') {
    const range = node.getChild('DurationExpr');
    if (range === null) return place;
    const rangeMs = computedDuration(range, text) ?? 0;
    const reachMs = place.reachMs + rangeMs;
    // A subquery evaluates its inner expression at many times, so its range only adds reach.
    if (node.name === 'SubqueryExpr') return { ...place, reachMs, range: '', rangeMs: null };
    return { ...place, reachMs, range: `[${textOf(range, text)}]`, rangeMs };
  }
  if (node.name === 'OffsetExpr') {
    const offset = node.getChild('OffsetDurationExpr');
    if (offset === null) return place;
    return {
      ...place,
      reachMs: place.reachMs + Math.max(0, computedDuration(offset, text) ?? 0),
      offset: ` offset ${textOf(offset, text)}`,
    };
  }
  return place;
}

interface NamePart {
  readonly node: SyntaxNode;
  readonly name: string;
  readonly quoted: boolean;
}

/** Finds the metric name in a selector: `name{…}`, `{"name", …}` or `{__name__="name"}`. */
function namePart(selector: SyntaxNode, text: string): NamePart | null {
  const identifier = selector.getChild('Identifier');
  if (identifier !== null) return { node: identifier, name: textOf(identifier, text), quoted: false };
  const matchers = selector.getChild('LabelMatchers');
  if (matchers === null) return null;
  for (const matcher of children(matchers)) {
    const string = matcher.getChild('StringLiteral');
    if (string === null) continue;
    const label = matcher.getChild('LabelName');
    const equals = matcher.getChild('MatchOp')?.getChild('EqlSingle') ?? null;
    const pinned =
      matcher.name === 'QuotedLabelName' || (label !== null && textOf(label, text) === '__name__' && equals !== null);
    if (pinned) return { node: string, name: unquote(textOf(string, text)), quoted: true };
  }
  return null;
}

export interface LabelMatcher {
  readonly label: string;
  /** `=`, `!=`, `=~` or `!~`. */
  readonly operator: string;
  readonly value: string;
  /** The matcher as written. */
  readonly text: string;
}

/** Throws EXPRESSION_INVALID for anything but an instant selector. */
export function parseSelector(selector: string): Selector {
  const expression = parseExpression(selector);
  if (expression.root.name === 'VectorSelector') return selectorsOf(expression)[0]!;
  throw new GamedayError('EXPRESSION_INVALID', `\`${selector}\` is not a selector`);
}

export function labelMatchers(selector: string): readonly LabelMatcher[] {
  return parseSelector(selector).matchers;
}

function matchersOf(selector: SyntaxNode, text: string): LabelMatcher[] {
  const list = selector.getChild('LabelMatchers');
  return (list === null ? [] : children(list)).flatMap((matcher) => {
    const operator = matcher.getChild('MatchOp');
    const value = matcher.getChild('StringLiteral');
    const quoted = matcher.getChild('QuotedLabelName');
    const label = matcher.getChild('LabelName') ?? quoted;
    if (operator === null || value === null || label === null) return [];
    const name = quoted === null ? textOf(label, text) : unquote(textOf(label, text));
    if (name === '__name__') return [];
    return [
      {
        label: name,
        operator: textOf(operator, text),
        value: unescaped(textOf(value, text)),
        text: textOf(matcher, text),
      },
    ];
  });
}

function unquote(literal: string): string {
  return literal.slice(1, -1);
}

export interface RangeQueryOptions {
  /** Returns the metric name to read instead, or null to keep it. */
  readonly rename: (metric: string) => string | null;
  /** The step for subqueries that have none. It is written out because the default is a setting of each Prometheus. */
  readonly subqueryStepMs: number;
}

/**
 * Rewrites a rule's expression for a range query, so that each step gives the result of a rule evaluation. `@ end()`
 * and `@ start()` are removed, since they would refer to the whole range.
 */
export function forRangeQuery({ root, text }: Expression, { rename, subqueryStepMs }: RangeQueryOptions): string {
  const edits: Edit[] = [];
  const visit = (node: SyntaxNode): void => {
    for (const child of children(node)) visit(child);
    if (isNow(node)) edits.push({ from: node.getChild('At')!.from, to: node.to, text: '' });
    if (node.name === 'SubqueryExpr' && node.getChildren('DurationExpr').length === 1)
      edits.push({ from: node.to - 1, to: node.to - 1, text: `${subqueryStepMs}ms` });
    const { name: implied, list } = isInfo(node) ? infoMetric(node, text) : {};
    const info = implied && !(list && namePart(list, text)) ? rename(implied) : null;
    const at = list ? list.from + 1 : node.to - 1;
    if (info) edits.push({ from: at, to: at, text: list ? `__name__="${info}", ` : `, {__name__="${info}"}` });
    const part = node.name === 'VectorSelector' ? namePart(node, text) : null;
    const name = part === null ? null : rename(part.name);
    if (part !== null && name !== null)
      edits.push({ from: part.node.from, to: part.node.to, text: part.quoted ? JSON.stringify(name) : name });
  };
  visit(root);
  return edited(text, edits);
}

export interface Edit {
  readonly from: number;
  readonly to: number;
  readonly text: string;
}

export function edited(text: string, edits: readonly Edit[]): string {
  let result = '';
  let copied = 0;
  for (const { from, to, text: instead } of [...edits].sort((a, b) => a.from - b.from)) {
    result += text.slice(copied, from) + instead;
    copied = to;
  }
  return result + text.slice(copied);
}
