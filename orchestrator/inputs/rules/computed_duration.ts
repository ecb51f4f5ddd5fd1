/**
 * Evaluates ranges and offsets in PromQL, which may be computed, as in `[2 * 30s]`. A number without a unit means
 * seconds.
 */
import type { SyntaxNode } from '@lezer/common';
import { parsePrometheusDuration } from '../../model/duration.ts';

const OPERATORS: Readonly<Record<string, (a: number, b: number) => number>> = {
  Add: (a, b) => a + b,
  Sub: (a, b) => a - b,
  Mul: (a, b) => a * b,
  Div: (a, b) => a / b,
  Mod: (a, b) => a % b,
  Pow: (a, b) => a ** b,
};

/** Returns the duration in milliseconds, or null if it depends on the query, as `step()` does. */
export function computedDuration(node: SyntaxNode, text: string): number | null {
  const seconds = evaluateSeconds(node, text);
  return Number.isFinite(seconds) ? Math.round(seconds * 1000) : null;
}

function evaluateSeconds(node: SyntaxNode, text: string): number {
  const written = text.slice(node.from, node.to);
  if (node.name === 'NumberDurationLiteralInDurationContext') {
    const ms = parsePrometheusDuration(written);
    return ms === null ? Number(written) : ms / 1000;
  }
  const values: number[] = [];
  let operator: string | undefined;
  for (let child = node.firstChild; child !== null; child = child.nextSibling) {
    if (child.name in OPERATORS) operator = child.name;
    else if (child.name !== 'UnaryOp') values.push(evaluateSeconds(child, text));
  }
  const [a = Number.NaN, b] = values;
  if (operator !== undefined && b !== undefined) return OPERATORS[operator]!(a, b);
  return node.firstChild?.name === 'UnaryOp' && written.startsWith('-') ? -a : a;
}
