/** Finds the labels that a PromQL expression names outside its selectors. */
import type { SyntaxNode } from '@lezer/common';
import { calledFunction, children, type Expression, operands, textOf } from '../../inputs/rules/expression.ts';

/** Functions whose string arguments are label names, apart from a pattern, a replacement or a separator. */
const LABEL_FUNCTIONS = new Set(['label_replace', 'label_join', 'sort_by_label', 'sort_by_label_desc']);

/**
 * Returns the labels in `by`, `without`, `on`, `ignoring`, `group_left` and `group_right`, and in the arguments of
 * `label_replace` and similar functions.
 */
export function groupingLabels({ root, text }: Expression): Set<string> {
  const found = new Set<string>();
  const visit = (node: SyntaxNode): void => {
    if (node.name === 'GroupingLabels') for (const label of labelsIn(node, text)) found.add(label);
    if (node.name === 'FunctionCall' && LABEL_FUNCTIONS.has(calledFunction(node, text)))
      for (const operand of operands(node))
        if (operand.name === 'StringLiteral') found.add(unquotedName(operand, text));
    for (const child of children(node)) visit(child);
  };
  visit(root);
  return found;
}

/**
 * Returns the labels in `without (…)` of an aggregation, or in `ignoring (…)` of a binary operator, or none for any
 * other node.
 */
export function droppedLabels(node: SyntaxNode, text: string): string[] {
  const modifier = node.getChild('AggregateModifier') ?? node.getChild('MatchingModifierClause');
  const list = modifier?.getChild('GroupingLabels');
  const isDropping = modifier?.getChild('Without') ?? modifier?.getChild('Ignoring');
  return isDropping && list ? labelsIn(list, text) : [];
}

function labelsIn(list: SyntaxNode, text: string): string[] {
  return children(list)
    .filter(({ name }) => name === 'LabelName' || name === 'QuotedLabelName')
    .map((label) => unquotedName(label, text));
}

function unquotedName(node: SyntaxNode, text: string): string {
  return textOf(node, text).replace(/^["'`]|["'`]$/g, '');
}
