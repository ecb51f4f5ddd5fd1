/**
 * Derives the queries that show whether a rule could have fired. The rule's expression is rewritten to have a value
 * whenever the rule could be decided either way: `errors / requests > 0.01` becomes `errors / requests`, and
 * `lag > on() limit` becomes `lag > bool on() limit`. A join whose labels never match gives no evidence, even though
 * both sides have data.
 */
import type { SyntaxNode } from '@lezer/common';
import {
  binaryOperands,
  calledFunction,
  children,
  type Expression,
  isAbsent,
  isComparison,
  isUnfiltered,
  operands,
  textOf,
} from './expression.ts';

/**
 * Returns the PromQL expressions that must all have a value for the rule to be decidable: one for each branch of a
 * top-level `or` of conditions. It is empty if the rule can always be decided (`absent(…)`, `… or vector(0)`).
 */
export function evidenceQueries(expression: Expression): string[] {
  const { text } = expression;
  const branches = (node: SyntaxNode): (string | null)[] => {
    if (node.name === 'ParenExpr') return operands(node).flatMap(branches);
    if (node.name !== 'BinaryExpr' || node.getChild('Or') === null) return [evidence(node, text)];
    const [left, right] = binaryOperands(node);
    return isUnfiltered(right, text) ? [evidence(node, text)] : [...branches(left), ...branches(right)];
  };
  return [...new Set(branches(expression.root).filter((branch) => branch !== null))];
}

/**
 * Returns the operands of comparisons that must be a number at some time. A quantile without observations is NaN, and
 * so is an error ratio without requests; the rule is then silent but proves nothing. Operands that filter are left out,
 * since they may have no value.
 */
export function measuredQueries(expression: Expression): string[] {
  const { text } = expression;
  const sides = (node: SyntaxNode): string[] => {
    if (isComparison(node))
      return binaryOperands(node)
        .filter((side) => evidence(side, text) !== null && isUnfiltered(side, text))
        .map((side) => textOf(side, text));
    if (node.name !== 'ParenExpr' && node.name !== 'BinaryExpr') return [];
    const [first, ...more] = operands(node);
    return node.getChild('Unless') === null ? [first!, ...more].flatMap(sides) : sides(first!);
  };
  return [...new Set(sides(expression.root))];
}

/**
 * Returns the evidence expression for a node. Returns null if it needs no data: scalars, literals, `absent`, and
 * anything built only from them.
 */
function evidence(node: SyntaxNode, text: string): string | null {
  switch (node.name) {
    case 'VectorSelector':
    case 'MatrixSelector':
      return textOf(node, text);
    case 'BinaryExpr':
      return binaryEvidence(node, text);
    case 'FunctionCall':
      return isAbsent(node, text) || calledFunction(node, text) === 'scalar' ? null : rebuilt(node, text);
    default:
      return rebuilt(node, text);
  }
}

/** Returns the node's own text with each operand replaced by its evidence, or null when no operand needs anything. */
function rebuilt(node: SyntaxNode, text: string): string | null {
  let result = '';
  let copied = node.from;
  let needs = false;
  for (const operand of operands(node)) {
    const inner = evidence(operand, text);
    needs ||= inner !== null;
    result += text.slice(copied, operand.from) + (inner ?? textOf(operand, text));
    copied = operand.to;
  }
  return needs ? result + text.slice(copied, node.to) : null;
}

function binaryEvidence(node: SyntaxNode, text: string): string | null {
  const [left, right] = binaryOperands(node);
  const leftNeeds = evidence(left, text);
  const rightNeeds = evidence(right, text);
  if (node.getChild('Unless') !== null) return leftNeeds;
  // Either side of `or` is enough, so no data is needed if one side needs none.
  if (node.getChild('Or') !== null && (leftNeeds === null || rightNeeds === null)) return null;
  if (leftNeeds === null) return rightNeeds;
  if (rightNeeds === null) return leftNeeds;
  const [operator] = children(node).filter((child) => child.from >= left.to && !child.type.is('Expr'));
  const bool = isComparison(node) && node.getChild('BoolModifier') === null ? ' bool' : '';
  const operatorEnd = operator?.to ?? left.to;
  return `${leftNeeds} ${text.slice(operator?.from ?? left.to, operatorEnd)}${bool}${text.slice(operatorEnd, right.from)}${rightNeeds}`;
}

/** Returns whether a low value is the bad one: `availability < 0.999`. This decides which extreme a report shows. */
export function lowIsBad(expression: Expression): boolean {
  const { text } = expression;
  let node = expression.root;
  for (;;) {
    const [left, right] = operands(node);
    if (left === undefined) return false;
    if (isComparison(node)) {
      const below = node.getChild('Lss') !== null || node.getChild('Lte') !== null;
      const above = node.getChild('Gtr') !== null || node.getChild('Gte') !== null;
      // The result takes the value of the vector operand, which in `0.9 > availability` is the right one.
      return isScalar(left, text) && right !== undefined && !isScalar(right, text) ? above : below;
    }
    if (node.name !== 'ParenExpr' && node.name !== 'BinaryExpr') return false;
    node = left;
  }
}

const SCALAR_FUNCTIONS = new Set(['scalar', 'time', 'pi']);

export function isScalar(node: SyntaxNode, text: string): boolean {
  if (node.name === 'NumberDurationLiteral') return true;
  if (node.name === 'FunctionCall') return SCALAR_FUNCTIONS.has(calledFunction(node, text));
  const built = node.name === 'ParenExpr' || node.name === 'UnaryExpr' || node.name === 'BinaryExpr';
  return built && operands(node).every((operand) => isScalar(operand, text));
}
