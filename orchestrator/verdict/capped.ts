/**
 * A quantile of a classic histogram is never larger than its largest finite bucket. With buckets up to 1 s, `p99 > 2` is silent while
 * every request takes a minute.
 */
import type { SyntaxNode } from '@lezer/common';
import {
  binaryOperands,
  calledFunction,
  type Edit,
  edited,
  isComparison,
  operands,
  selectorsOf,
  textOf,
} from './expression.ts';
import type { Rule, RuleSet } from './rules.ts';

/** Two expressions. While only the first has a value, the true quantile may be above the limit and the rule cannot tell. */
export interface CappedComparison {
  /** The side of the comparison with the quantile, while that is at the largest bucket. */
  readonly capped: string;
  /** The same, where it is above the limit anyway. */
  readonly exceeding: string;
}

/** One for each comparison of the rule that sets an upper limit to a quantile. */
export function cappedComparisons({ expression: { root, text } }: Rule, rules: RuleSet): CappedComparison[] {
  const visit = (node: SyntaxNode): CappedComparison[] => {
    if (node.getChild('Unless') !== null) return visit(binaryOperands(node)[0]);
    const side = isComparison(node) ? largerSide(node) : null;
    const capped = side && whileCapped(side, text, rules);
    if (side === null || capped === null) return operands(node).flatMap(visit);
    return [{ capped, exceeding: replaced(node, text, [{ from: side.from, to: side.to, text: capped }]) }];
  };
  return visit(root);
}

function largerSide(comparison: SyntaxNode): SyntaxNode | null {
  const [left, right] = binaryOperands(comparison);
  if (comparison.getChild('Gtr') ?? comparison.getChild('Gte')) return left;
  return (comparison.getChild('Lss') ?? comparison.getChild('Lte')) ? right : null;
}

const INFINITE_BUCKET = 'label_replace(vector(1), "le", "+Inf", "", "")';
/** Only a plain selector can stand in these. */
const AROUND_SELECTOR = new Set(['MatrixSelector', 'OffsetExpr', 'StepInvariantExpr']);

/** The expression with only those quantiles that are at their largest bucket; null when it has no quantile. */
function whileCapped(node: SyntaxNode, text: string, rules: RuleSet): string | null {
  if (AROUND_SELECTOR.has(node.name)) return null;
  if (node.name === 'VectorSelector') return recordedWhileCapped(node, text, rules);
  if (node.name === 'FunctionCall' && calledFunction(node, text) === 'histogram_quantile') {
    const buckets = textOf(operands(node).at(-1)!, text);
    // One observation above all buckets. `clamp` drops native histograms, which have no largest bucket.
    const overflow = `clamp(${buckets}, 1, 1) and on (le) ${INFINITE_BUCKET} or clamp(${buckets}, 0, 0)`;
    return `(${textOf(node, text)} == histogram_quantile(1, ${overflow}))`;
  }
  const parts = operands(node).map((operand) => ({ operand, capped: whileCapped(operand, text, rules) }));
  // `and` and `unless` take their value from the left; a default such as `or vector(0)` is no quantile.
  if (node.getChild('And') ?? node.getChild('Unless')) parts.pop();
  const edits = parts.flatMap(({ operand: { from, to }, capped }) =>
    capped === null ? [] : { from, to, text: capped },
  );
  if (edits.length === 0) return null;
  return node.getChild('Or') !== null && edits.length === 1 ? edits[0]!.text : replaced(node, text, edits);
}

function recordedWhileCapped(selector: SyntaxNode, text: string, rules: RuleSet): string | null {
  const name = selectorsOf({ root: selector, text })[0]?.name ?? '';
  const each = (rules.recordings.get(name) ?? []).flatMap(({ expression, labels }) => {
    const capped = whileCapped(expression.root, expression.text, rules);
    const added = Object.keys(labels).map((label) => JSON.stringify(label));
    return capped === null ? [] : `${textOf(selector, text)} == ignoring (${added}) group_left () (${capped})`;
  });
  return each.length === 0 ? null : `(${each.join(' or ')})`;
}

function replaced(node: SyntaxNode, text: string, edits: readonly Edit[]): string {
  return edited(text.slice(0, node.to), edits).slice(node.from);
}
