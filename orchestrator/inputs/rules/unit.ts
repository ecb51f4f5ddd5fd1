/**
 * Derives the unit of an expression from Prometheus' naming conventions. An expression that the conventions do not
 * cover has no unit.
 */
import type { SyntaxNode } from '@lezer/common';
import { binaryOperands, calledFunction, isComparison, operands, readExpression, textOf } from './expression.ts';

export type Unit = 'seconds' | 'ratio' | 'bytes' | 'per_second' | 'bytes_per_second';

/** `instant` is a time in seconds since 1970, and `count` a number of events. Neither is shown with a unit. */
type Kind = Unit | 'instant' | 'count' | null;

const SUFFIXES: readonly (readonly [RegExp, Kind])[] = [
  [/_(timestamp|time)_seconds$/, 'instant'],
  [/_bytes_per_second$/, 'bytes_per_second'],
  [/_per_second$/, 'per_second'],
  [/_seconds(_total|_sum)?$/, 'seconds'],
  [/_bytes(_total|_sum)?$/, 'bytes'],
  [/_ratio$/, 'ratio'],
  [/_(total|count|bucket)$/, 'count'],
];

/** Functions whose result has the unit of their first argument. */
const KEEPING =
  /^((min|max|avg|last)_over_time|abs|ceil|floor|round|clamp(_min|_max)?|increase|i?delta|label_(replace|join)|predict_linear)$/;
const KEEPING_AGGREGATIONS = /^(sum|min|max|avg|topk|bottomk|quantile)$/i;
const WRAPPERS = new Set(['ParenExpr', 'MatrixSelector', 'SubqueryExpr', 'OffsetExpr', 'UnaryExpr']);

export function unitOf(promql: string): Unit | null {
  const { root, text } = readExpression(promql);
  const kind = inferKind(root, text);
  return kind === 'instant' || kind === 'count' ? null : kind;
}

function inferKind(node: SyntaxNode, text: string): Kind {
  if (WRAPPERS.has(node.name)) return inferKind(operands(node)[0]!, text);
  if (node.name === 'VectorSelector') return kindOfName(metricName(node, text));
  if (node.name === 'FunctionCall') return kindOfCall(node, text);
  if (node.name === 'BinaryExpr') return kindOfBinary(node, text);
  if (node.name !== 'AggregateExpr') return null;
  const keeps = KEEPING_AGGREGATIONS.test(textOf(node.getChild('AggregateOp')!, text));
  return keeps ? inferKind(operands(node).at(-1)!, text) : null;
}

function metricName(selector: SyntaxNode, text: string): string {
  const name = selector.getChild('Identifier');
  return name === null ? '' : textOf(name, text);
}

/**
 * Derives the kind from a metric's suffix. Recording rules get none, because one may keep a metric's suffix and hold
 * its rate.
 */
function kindOfName(name: string): Kind {
  return name.includes(':') ? null : (SUFFIXES.find(([suffix]) => suffix.test(name))?.[1] ?? null);
}

function kindOfCall(node: SyntaxNode, text: string): Kind {
  const name = calledFunction(node, text);
  const [first, second] = operands(node);
  if (name === 'time') return 'instant';
  if (name === 'histogram_quantile') return kindOfHistogram(second, text);
  if (first === undefined) return null;
  if (KEEPING.test(name)) return inferKind(first, text);
  if (name !== 'rate' && name !== 'irate') return null;
  const counted = inferKind(first, text);
  return counted === 'bytes' ? 'bytes_per_second' : counted === 'count' ? 'per_second' : null;
}

/** Returns the unit of a histogram's buckets, which a quantile has too, whatever is done with their counts. */
function kindOfHistogram(node: SyntaxNode | undefined, text: string): Kind {
  if (node === undefined || node.name === 'BinaryExpr') return null;
  if (node.name !== 'VectorSelector') return kindOfHistogram(operands(node)[0], text);
  const kind = kindOfName(metricName(node, text).replace(/_bucket$/, ''));
  return kind === 'count' ? null : kind;
}

function kindOfBinary(node: SyntaxNode, text: string): Kind {
  const [left, right] = binaryOperands(node);
  const [one, other] = [inferKind(left, text), inferKind(right, text)];
  if (isComparison(node)) return node.getChild('BoolModifier') === null ? one : null;
  if (node.getChild('And') !== null || node.getChild('Unless') !== null) return one;
  if (node.getChild('Or') !== null) return one === other || textOf(right, text) === 'vector(0)' ? one : null;
  if (node.getChild('Sub') !== null && one === 'instant') return other === 'instant' ? 'seconds' : null;
  if (node.getChild('Add') !== null || node.getChild('Sub') !== null) return one === other ? one : null;
  return null;
}
