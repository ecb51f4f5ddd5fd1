/** Reads from a team's rules which labels they expect. */

import { labelMatchers, readExpression, type Selector, selectorsOf } from '../inputs/rules/expression.ts';
import type { FileRule } from '../inputs/rules/file.ts';

/** Returns the values that the rules give a label, as in `job="…"`, the most frequent first. */
export function valuesNamedBy(rules: readonly FileRule[], wanted: string): string[] {
  const selectors = rules.flatMap(({ expr }) => selectorsIn(expr));
  const named = selectors
    .flatMap(({ text }) => labelMatchers(text))
    .flatMap(({ label, operator, value }) => (label === wanted && operator === '=' ? value : []));
  const countOf = (value: string) => named.filter((each) => each === value).length;
  return [...new Set(named)].sort((a, b) => countOf(b) - countOf(a));
}

/** Returns no selector for an expression that cannot be read. `gameday check` and a run say what is wrong with it. */
export function selectorsIn(expr: string): readonly Selector[] {
  const expression = readExpression(expr);
  return expression.unreadAt === undefined ? selectorsOf(expression) : [];
}
