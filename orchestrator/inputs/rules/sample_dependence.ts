/** Finds comparisons whose meaning depends on the scrape interval, even though none of their ranges is too short for it. */
import type { SyntaxNode } from '@lezer/common';
import { formatDuration } from '../../model/duration.ts';
import { SCRAPE_MS } from '../../model/scrape_times.ts';
import { conditionsOf } from './conditions.ts';
import { binaryOperands, calledFunction, type Expression, operands, readExpression, textOf } from './expression.ts';
import { SAMPLES_IN_OFFSET_MIN } from './widening.ts';

const SUMS_OF_SAMPLES = new Set(['count_over_time', 'sum_over_time']);

/**
 * Describes each such comparison in one clause. The rule is not changed, because only its author knows the interval
 * that it was written for.
 */
export function sampleDependences(expression: Expression, intervalMs: number): string[] {
  if (intervalMs <= SCRAPE_MS) return [];
  const interval = formatDuration(intervalMs);
  return conditionsOf(expression).flatMap(({ value, comparison }) => {
    const limit = Number(comparison?.limit);
    if (!(limit > 0)) return [];
    const { root, text } = readExpression(value);
    const node = innermost(root, text);
    const shown = `\`${textOf(node, text).replaceAll(/\s+/g, ' ')}\``;
    if (limit > 1 && addsUpSamples(node, text))
      return [`${shown} grows with the number of samples, and there is one every ${interval}`];
    if (limit * 1000 < SAMPLES_IN_OFFSET_MIN * intervalMs && isAge(node, text))
      return [
        `${shown} is compared with ${formatDuration(limit * 1000)}, and grows by ${interval} between two scrapes`,
      ];
    return [];
  });
}

/** Returns the expression within parentheses, and within the aggregations that keep its scale. */
function innermost(node: SyntaxNode, text: string): SyntaxNode {
  const aggregation = node.getChild('AggregateOp');
  const keepsScale = aggregation !== null && /^(sum|min|max|avg)$/i.test(textOf(aggregation, text));
  return node.name === 'ParenExpr' || keepsScale ? innermost(operands(node).at(-1)!, text) : node;
}

function addsUpSamples(node: SyntaxNode, text: string): boolean {
  if (node.name !== 'FunctionCall' || !SUMS_OF_SAMPLES.has(calledFunction(node, text))) return false;
  // A subquery with a step has its own number of samples.
  const [range] = operands(node);
  return range?.name !== 'SubqueryExpr' || range.getChildren('DurationExpr').length < 2;
}

function isAge(node: SyntaxNode, text: string): boolean {
  return (
    node.getChild('Sub') !== null && node.name === 'BinaryExpr' && textOf(binaryOperands(node)[0], text) === 'time()'
  );
}
