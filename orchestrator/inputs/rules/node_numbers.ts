/**
 * Series from a team's `prometheus.yml` have no label `node`. Queries that are written for Gameday, such as those of
 * dashboards and of `metrics.series`, get it from each node's `instance`. The team's own rules never do.
 */
import type { SyntaxNode } from '@lezer/common';
import { anyOf } from '../../model/jobs.ts';
import type { NodeRecord } from '../../model/members.ts';
import { calledFunction, type Edit, edited, labelMatchers, operands, readExpression, textOf } from './expression.ts';
import { meets } from './matching.ts';

/** Matches the series of Gameday and of k6, which have their own label `node` or none. */
const OF_THE_RUN = /^(k6_|gameday_|ALERTS)/;

/** Returns the query as it is if no node has a target of the team, or if the team has its own label `node`. */
export function withNodeNumbers(expr: string, nodes: readonly Pick<NodeRecord, 'index' | 'target'>[]): string {
  const all = nodes.flatMap(({ index, target }) => (target ? [{ node: String(index), target }] : []));
  if (all.length === 0 || all.some(({ target }) => target.node !== undefined)) return expr;
  const expression = readExpression(expr);
  if (expression.unreadAt !== undefined) return expr;
  const { root, text } = expression;
  // Replicas that share a target have the number of the first.
  const numbered = all
    .map(({ node, target }) => ({ node, instance: target.instance! }))
    .filter(({ instance }, place) => all.findIndex(({ target }) => target.instance === instance) === place);
  const quoted = (some: typeof numbered) => JSON.stringify(anyOf(some.map(({ instance }) => instance)));

  const withInstances = (selector: string) =>
    labelMatchers(selector)
      .filter(({ label }) => label === 'node')
      .reduce((written, matcher) => {
        const takesOthers = meets({}, matcher);
        const listed = numbered.filter((labels) => meets(labels, matcher) !== takesOthers);
        return written.replace(matcher.text, () => `instance${takesOthers ? '!~' : '=~'}${quoted(listed)}`);
      }, selector);

  const visit = (part: SyntaxNode): Edit[] => {
    const selector = selectorRead(part, text);
    if (selector === undefined) return operands(part).flatMap(visit);
    const written = textOf(selector, text);
    if (OF_THE_RUN.test(written)) return [];
    const labelled = numbered.reduce(
      (inner, each) => `label_replace(${inner}, "node", "${each.node}", "instance", ${quoted([each])})`,
      textOf(part, text).replace(written, () => withInstances(written)),
    );
    return [{ from: part.from, to: part.to, text: labelled }];
  };
  return edited(text, visit(root));
}

/** Returns the selector of a part such as `a`, `a offset 1m` or `rate(a[1m])`, within which no function may be put. */
function selectorRead(part: SyntaxNode, text: string): SyntaxNode | undefined {
  const inner = (node: SyntaxNode): SyntaxNode | undefined => {
    if (node.name === 'VectorSelector') return node;
    return /^(MatrixSelector|OffsetExpr|StepInvariantExpr)$/.test(node.name) ? inner(operands(node)[0]!) : undefined;
  };
  if (part.name !== 'FunctionCall') return inner(part);
  const needsSelector = (operand: SyntaxNode) =>
    calledFunction(part, text) === 'timestamp' || textOf(operand, text).includes('[');
  return operands(part).filter(needsSelector).map(inner).find(Boolean);
}
