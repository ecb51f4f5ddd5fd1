/**
 * A run's Prometheus differs from a user's own in two ways: each node's series have the label `node`, and the
 * orchestrator is a target. Rules that either difference would affect are rewritten, so that they keep their meaning in
 * a run.
 */
import type { SyntaxNode } from '@lezer/common';
import type { FileRule } from '../../inputs/index.ts';
import {
  children,
  type Edit,
  type Expression,
  edited,
  isAbsent,
  labelMatchers,
  operands,
  readExpression,
  selectorsOf,
  textOf,
} from '../../inputs/index.ts';
import { droppedLabels, groupingLabels } from './label_use.ts';

/** The parts of a rule that determine its meaning. */
interface RuleParts {
  readonly expression: Expression;
  readonly labels?: FileRule['labels'];
  readonly annotations?: FileRule['annotations'];
}

/** Rewrites a rule for a run. Returns the same object if no change is needed. */
export function ruleOfRun(rule: FileRule): FileRule {
  const written = { ...rule, expression: readExpression(rule.expr) };
  // The order of the two lists matters if both insert text at the same position.
  const edits = [...orchestratorEdits(written), ...nodeNumberEdits(written)];
  return edits.length === 0 ? rule : { ...rule, expr: edited(written.expression.text, edits) };
}

/**
 * Returns edits that drop the node's number wherever a rule drops `instance`, so that `sum without (instance) (x)`
 * still sums over all nodes. A non-numeric `node` label belongs to the system and is kept.
 */
export function nodeNumberEdits(rule: RuleParts): Edit[] {
  const { root, text } = rule.expression;
  const edits: Edit[] = [];
  const visit = (node: SyntaxNode): void => {
    for (const child of children(node)) visit(child);
    if (!droppedLabels(node, text).includes('instance')) return;
    // If an aggregation has two operands, the first is a scalar or a string.
    const vectors = node.name === 'AggregateExpr' ? operands(node).slice(-1) : operands(node);
    for (const { from, to } of vectors) {
      edits.push({ from, to: from, text: 'label_replace(' });
      edits.push({ from: to, to, text: ', "node", "", "node", "[0-9]+")' });
    }
  };
  visit(root);
  return edits.length === 0 || mentionsNodeLabel(rule) ? [] : edits;
}

/** Returns whether the rule mentions the label `node`. Its author has then decided where the label is kept. */
function mentionsNodeLabel({ expression, labels, annotations }: RuleParts): boolean {
  const matchers = selectorsOf(expression).flatMap(({ text }) => labelMatchers(text));
  const templates = Object.values({ ...labels, ...annotations });
  return (
    groupingLabels(expression).has('node') ||
    matchers.some(({ label }) => label === 'node') ||
    templates.some((template) => /[lL]abels\.node\b/.test(template))
  );
}

const TARGET_LABELS = ['job', 'instance', 'node'];
const NOT_THE_ORCHESTRATOR = 'job!="gameday"';

/**
 * Returns edits that exclude the orchestrator from aggregations of `up`: `sum(up) < 3` must not count it in place of a
 * dead node.
 */
export function orchestratorEdits({ expression: { root, text } }: RuleParts): Edit[] {
  const visit = (node: SyntaxNode, isCounted: boolean): Edit[] => {
    if (node.name !== 'VectorSelector') {
      const counts = isCounted || node.name === 'AggregateExpr' || isAbsent(node, text);
      return operands(node).flatMap((operand) => visit(operand, counts));
    }
    const name = node.getChild('Identifier');
    if (!isCounted || name === null || textOf(name, text) !== 'up') return [];
    if (labelMatchers(textOf(node, text)).some(({ label }) => TARGET_LABELS.includes(label))) return [];
    const list = node.getChild('LabelMatchers');
    if (list === null) return [{ from: node.to, to: node.to, text: `{${NOT_THE_ORCHESTRATOR}}` }];
    return [{ from: list.from + 1, to: list.from + 1, text: `${NOT_THE_ORCHESTRATOR}, ` }];
  };
  return visit(root, false);
}
