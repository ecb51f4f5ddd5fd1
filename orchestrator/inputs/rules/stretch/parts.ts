/** Recognises the parts of a PromQL expression that matter to `stretch: auto`. */
import type { SyntaxNode } from '@lezer/common';
import { parsePrometheusDuration } from '../../../model/duration.ts';
import { computedDuration } from '../computed_duration.ts';
import { binaryOperands, calledFunction, operands, selectorsOf, textOf } from '../expression.ts';
import { dependencies, type Rule, type RuleSet } from '../rule_set.ts';

/** A node with the text of its whole expression. */
export interface Part {
  readonly node: SyntaxNode;
  readonly text: string;
}

/** Returns the part and all expressions within it. */
export function partsIn({ node, text }: Part): Part[] {
  return [{ node, text }, ...operands(node).flatMap((operand) => partsIn({ node: operand, text }))];
}

/** Returns all parts of a rule and of the recording rules that it reads. */
export function partsOf(rule: Rule, rules: RuleSet): Part[] {
  return [rule, ...dependencies(rule, rules)].flatMap(({ expression: { root, text } }) =>
    partsIn({ node: root, text }),
  );
}

/** Whether one of the functions is called within the part. */
export function hasCall(part: Part, ...functions: readonly string[]): boolean {
  return partsIn(part).some(({ node, text }) => functions.includes(calledFunction(node, text)));
}

/** Whether the part is a default such as `vector(0)` or `0 * requests`. */
export function isZero({ node: outer, text }: Part): boolean {
  const node = withoutParentheses(outer);
  if (calledFunction(node, text) === 'vector') return true;
  return (
    node.getChild('Mul') !== null && binaryOperands(node).some((side) => evaluateConstant({ node: side, text }) === 0)
  );
}

/** Returns the part as a message quotes it. */
export function quoted({ node, text }: Part): string {
  return `\`${textOf(node, text).replaceAll(/\s+/g, ' ')}\``;
}

export function withoutParentheses(node: SyntaxNode): SyntaxNode {
  return node.name === 'ParenExpr' ? withoutParentheses(operands(node)[0]!) : node;
}

/** Returns the metric that the part selects, or an empty string if it is no selector. */
export function selectedMetric({ node, text }: Part): string {
  return node.name === 'VectorSelector' ? (selectorsOf({ root: node, text })[0]?.name ?? '') : '';
}

/** Returns the duration after `offset`, or 0 for any other part. */
export function offsetLengthMs({ node, text }: Part): number {
  const written = node.name === 'OffsetExpr' ? node.getChild('OffsetDurationExpr') : null;
  return written === null ? 0 : (computedDuration(written, text) ?? 0);
}

const ARITHMETIC: Readonly<Record<string, (a: number, b: number) => number>> = {
  Add: (a, b) => a + b,
  Sub: (a, b) => a - b,
  Mul: (a, b) => a * b,
  Div: (a, b) => a / b,
};

/** Returns the value of a part such as `60 * 30`, or NaN if it depends on anything but numbers. */
export function evaluateConstant({ node: outer, text }: Part): number {
  const node = withoutParentheses(outer);
  if (node.name === 'NumberDurationLiteral') {
    const written = textOf(node, text);
    const ms = /[a-z]$/.test(written) ? parsePrometheusDuration(written) : null;
    return ms === null ? Number(written) : ms / 1000;
  }
  const operator = Object.keys(ARITHMETIC).find((name) => node.getChild(name) !== null);
  if (node.name !== 'BinaryExpr' || operator === undefined) return Number.NaN;
  const [left, right] = binaryOperands(node);
  return ARITHMETIC[operator]!(evaluateConstant({ node: left, text }), evaluateConstant({ node: right, text }));
}
