/**
 * A run's Prometheus has two things that the Prometheus of a rule's owner has not: the label `node` on the series of each node, and the
 * orchestrator as a target. Rules that would see either by accident are rewritten, so that they mean in a run what they mean at home.
 */
import type { SyntaxNode } from '@lezer/common';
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
} from '../../home/rules/expression.ts';
import type { FileRule } from '../../home/rules/file.ts';
import { droppedLabels, groupingLabels } from '../../home/rules/label_use.ts';

/** A rule as far as its meaning goes. */
interface Written {
  readonly expression: Expression;
  readonly labels?: FileRule['labels'];
  readonly annotations?: FileRule['annotations'];
}

/** The rule as a run evaluates it; the same object where nothing has to change. */
export function ruleOfRun(rule: FileRule): FileRule {
  const written = { ...rule, expression: readExpression(rule.expr) };
  // The order counts where both add text at one place.
  const edits = [...orchestratorEdits(written), ...nodeNumberEdits(written)];
  return edits.length === 0 ? rule : { ...rule, expr: edited(written.expression.text, edits) };
}

/** `sum without (instance) (x)` adds up all nodes only if their numbers are gone, too. A `node` that is no number is the system's, and stays. */
export function nodeNumberEdits(rule: Written): Edit[] {
  const { root, text } = rule.expression;
  const edits: Edit[] = [];
  const visit = (node: SyntaxNode): void => {
    for (const child of children(node)) visit(child);
    if (!droppedLabels(node, text).includes('instance')) return;
    // The first of two operands of an aggregation is a number or a text.
    const vectors = node.name === 'AggregateExpr' ? operands(node).slice(-1) : operands(node);
    for (const { from, to } of vectors) {
      edits.push({ from, to: from, text: 'label_replace(' });
      edits.push({ from: to, to, text: ', "node", "", "node", "[0-9]+")' });
    }
  };
  visit(root);
  return edits.length === 0 || namesNode(rule) ? [] : edits;
}

/** Whether its author knows of a label `node`, and has decided where it stays. */
function namesNode({ expression, labels, annotations }: Written): boolean {
  const matchers = selectorsOf(expression).flatMap(({ text }) => labelMatchers(text));
  const templates = Object.values({ ...labels, ...annotations });
  return (
    groupingLabels(expression).has('node') ||
    matchers.some(({ label }) => label === 'node') ||
    templates.some((template) => /[lL]abels\.node\b/.test(template))
  );
}

const OF_A_TARGET = ['job', 'instance', 'node'];
const NOT_THE_ORCHESTRATOR = 'job!="gameday"';

/** `sum(up) < 3` must not count the orchestrator in the place of a dead node. */
export function orchestratorEdits({ expression: { root, text } }: Written): Edit[] {
  const visit = (node: SyntaxNode, isCounted: boolean): Edit[] => {
    if (node.name !== 'VectorSelector') {
      const counts = isCounted || node.name === 'AggregateExpr' || isAbsent(node, text);
      return operands(node).flatMap((operand) => visit(operand, counts));
    }
    const name = node.getChild('Identifier');
    if (!isCounted || name === null || textOf(name, text) !== 'up') return [];
    if (labelMatchers(textOf(node, text)).some(({ label }) => OF_A_TARGET.includes(label))) return [];
    const list = node.getChild('LabelMatchers');
    if (list === null) return [{ from: node.to, to: node.to, text: `{${NOT_THE_ORCHESTRATOR}}` }];
    return [{ from: list.from + 1, to: list.from + 1, text: `${NOT_THE_ORCHESTRATOR}, ` }];
  };
  return visit(root, false);
}
