/** Splits a rule's expression into its comparisons, so that each value can be drawn with its limit. */
import type { SyntaxNode } from '@lezer/common';
import { binaryOperands, children, type Expression, isComparison, operands, textOf } from './expression.ts';
import { isScalar } from './required_series.ts';

export type Operator = '>' | '>=' | '<' | '<=' | '==' | '!=';

export interface Condition {
  /** The set operator that joins it to the conditions before; absent for the first. */
  readonly joined?: 'and' | 'or' | 'unless';
  /** PromQL. */
  readonly value: string;
  /** It is absent for a condition that holds whenever it has a value, such as `absent(up)`. */
  readonly comparison?: { readonly operator: Operator; readonly limit: string };
}

const MIRRORED: Readonly<Record<Operator, Operator>> = {
  '>': '<',
  '>=': '<=',
  '<': '>',
  '<=': '>=',
  '==': '==',
  '!=': '!=',
};

const SET_OPERATORS = { And: 'and', Or: 'or', Unless: 'unless' } as const;

/** Returns the conditions in the order of the text. An expression that cannot be parsed is one condition. */
export function conditionsOf({ root, text, unreadAt }: Expression): Condition[] {
  if (unreadAt !== undefined) return [{ value: text }];
  const visit = (node: SyntaxNode, joined?: Condition['joined']): Condition[] => {
    if (node.name === 'ParenExpr') return visit(operands(node)[0]!, joined);
    if (isComparison(node) && node.getChild('BoolModifier') === null) return [{ joined, ...compared(node, text) }];
    const [, operator] = Object.entries(SET_OPERATORS).find(([name]) => node.getChild(name) !== null) ?? [];
    if (operator === undefined) return [{ joined, value: textOf(node, text) }];
    const [left, right] = binaryOperands(node);
    return [...visit(left, joined), ...visit(right, operator)];
  };
  return visit(root);
}

function compared(node: SyntaxNode, text: string): Condition {
  const [left, right] = binaryOperands(node);
  const written = children(node).map((child) => textOf(child, text));
  const operator = written.find((word): word is Operator => Object.hasOwn(MIRRORED, word))!;
  // In `0.9 > availability` the value is on the right.
  if (isScalar(left, text) && !isScalar(right, text))
    return { value: textOf(right, text), comparison: { operator: MIRRORED[operator], limit: textOf(left, text) } };
  return { value: textOf(left, text), comparison: { operator, limit: textOf(right, text) } };
}
