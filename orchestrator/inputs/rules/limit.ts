/** Finds what a rule compares its value with. */
import type { SyntaxNode } from '@lezer/common';
import { binaryOperands, children, type Expression, isComparison, operands, textOf } from './expression.ts';
import { isScalar } from './required_series.ts';

/** A comparison with `<`, `<=`, `>` or `>=` whose result is a rule's value. */
export interface Comparison {
  /** The PromQL of the side that gives the value. */
  readonly value: string;
  /** The PromQL of the other side. */
  readonly limit: string;
  /** The operator, mirrored if necessary so that the value is on the left. */
  readonly operator: '<' | '<=' | '>' | '>=';
  /** PromQL with the labels of the rule's results and the limit as their value, at all times that have both sides. */
  readonly limitBySeries: string;
}

const OPERATORS = { Lss: ['<', '>'], Lte: ['<=', '>='], Gtr: ['>', '<'], Gte: ['>=', '<='] } as const;

/**
 * Returns the comparison that gives the rule's value. Returns null if there is none, as in `up == 0`, or if `or` joins
 * several.
 */
export function comparisonOf(expression: Expression): Comparison | null {
  const [only, ...more] = comparisonsOf(expression) ?? [];
  return only === undefined || more.length > 0 ? null : only;
}

/** Returns one comparison for each branch of `or`, or null if a branch has none. */
export function comparisonsOf({ root, text }: Expression): Comparison[] | null {
  const found = splitAtOr(root).map((branch) => comparisonIn(branch, text));
  return found.every((comparison) => comparison !== null) ? found : null;
}

/** Returns PromQL that has a result whenever the rule has one, with the same labels and the limit as its value. */
export function limitExpression({ root, text }: Expression): string | null {
  const parts = splitAtOr(root).map((branch) => {
    const comparison = comparisonIn(branch, text);
    return comparison && `((${comparison.limitBySeries}) and (${textOf(branch, text)}))`;
  });
  return parts.includes(null) ? null : parts.join(' or ');
}

function splitAtOr(node: SyntaxNode): SyntaxNode[] {
  const isChoice = node.name === 'ParenExpr' || (node.name === 'BinaryExpr' && node.getChild('Or') !== null);
  return isChoice ? operands(node).flatMap(splitAtOr) : [node];
}

/** Finds the comparison that gives the node's value. For `and` and `unless` that is on the left side. */
function comparisonIn(node: SyntaxNode, text: string): Comparison | null {
  if (node.name === 'ParenExpr' || node.getChild('And') !== null || node.getChild('Unless') !== null)
    return comparisonIn(operands(node)[0]!, text);
  if (!isComparison(node) || node.getChild('BoolModifier') !== null) return null;
  const sign = children(node).find(({ name }) => name in OPERATORS);
  if (sign === undefined) return null;
  const [left, right] = binaryOperands(node);
  // The result has the value of the vector, which in `0.9 > availability` is on the right.
  const isSwapped = isScalar(left, text) && !isScalar(right, text);
  const value = textOf(isSwapped ? right : left, text);
  const limit = textOf(isSwapped ? left : right, text);
  return {
    value,
    limit,
    operator: OPERATORS[sign.name as keyof typeof OPERATORS][isSwapped ? 1 : 0],
    // The first factor is 1 for each series, so the product joins the two sides as the comparison does.
    limitBySeries: `((${value}) >= bool -Inf) * ${matchingOf(node, text)} (${limit})`,
  };
}

/**
 * Returns an operator's `on` or `ignoring` with its grouping, for use before a parenthesis. After `group_left` without a
 * list, PromQL would read the parenthesis as that list.
 */
export function matchingOf(node: SyntaxNode, text: string): string {
  const matching = node.getChild('MatchingModifierClause');
  if (matching === null) return '';
  return textOf(matching, text) + (matching.lastChild!.name === 'GroupingLabels' ? '' : ' ()');
}
