/** Replaces metrics in an expression with constants. It is used for objectives, which only a run exports. */

import type { SyntaxNode } from '@lezer/common';
import { GamedayError } from '../../model/error.ts';
import { binaryOperands, children, type Edit, type Expression, edited, operands, textOf } from './expression.ts';

/**
 * Replaces each selector by the value that `constantOf` returns for its metric, unless that is null. A join with such a
 * value becomes a comparison with a scalar: `x > on () group_left () objective / 2` turns into `x > 0.05 / 2`, which
 * also keeps the labels of `x`. Anywhere else the value becomes `vector(0.05)`. Throws EXPRESSION_UNSUPPORTED if the
 * metric is read with a range or an offset.
 */
export function withConstants(expression: Expression, constantOf: (name: string) => number | null): string {
  const { text } = expression;
  const edits: Edit[] = [];
  const constant = (node: SyntaxNode): number | null => {
    const name = node.name === 'VectorSelector' ? node.getChild('Identifier') : null;
    return name === null ? null : constantOf(textOf(name, text));
  };
  const isNumber = (node: SyntaxNode): boolean => {
    if (node.name === 'NumberDurationLiteral' || constant(node) !== null) return true;
    const built = node.name === 'ParenExpr' || node.name === 'UnaryExpr' || node.name === 'BinaryExpr';
    return built && !isJoined(node) && operands(node).every(isNumber);
  };
  const visit = (node: SyntaxNode, scalar: boolean): void => {
    const value = constant(node);
    if (value !== null) {
      if (node.parent?.name === 'MatrixSelector' || node.parent?.name === 'OffsetExpr')
        throw new GamedayError(
          'EXPRESSION_UNSUPPORTED',
          `\`${textOf(node.parent, text)}\` needs the history of an objective, but objectives are constants`,
        );
      edits.push({ from: node.from, to: node.to, text: scalar ? String(value) : `vector(${value})` });
      return;
    }
    const join = node.getChild('MatchingModifierClause');
    if (node.name === 'BinaryExpr' && join !== null && keepsAllLabels(join, text)) {
      const [left, right] = binaryOperands(node);
      if (isNumber(right)) {
        visit(left, false);
        edits.push({ from: join.from, to: right.from, text: '' });
        visit(right, true);
        return;
      }
    }
    for (const child of children(node)) visit(child, scalar);
  };
  visit(expression.root, false);
  return edited(text, edits);
}

function isJoined(node: SyntaxNode): boolean {
  return ['MatchingModifierClause', 'And', 'Or', 'Unless'].some((kind) => node.getChild(kind) !== null);
}

/**
 * Returns whether the join is `on () group_left ()`, which matches every left series to the right one and keeps its
 * labels.
 */
function keepsAllLabels(join: SyntaxNode, text: string): boolean {
  return /^on\s*\(\s*\)\s*group_left\s*(\(\s*\))?$/i.test(textOf(join, text));
}
