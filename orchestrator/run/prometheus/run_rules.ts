/**
 * A run's Prometheus differs from a user's own in two ways: each node's series have the label `node`, and the
 * orchestrator is a target. Rules that either difference would affect are rewritten, so that they keep their meaning in
 * a run. With a team's `prometheus.yml` or chart there is no label `node`.
 */
import type { SyntaxNode } from '@lezer/common';
import {
  children,
  type Edit,
  type Expression,
  edited,
  isAbsent,
  type LabelMatcher,
  labelMatchers,
  operands,
  readExpression,
  selectorsOf,
  textOf,
} from '../../inputs/rules/expression.ts';
import type { FileRule } from '../../inputs/rules/file.ts';
import { meets } from '../../inputs/rules/matching.ts';
import { isOwnRule } from '../../model/other_alerts.ts';
import type { RunRecord } from '../../model/record.ts';
import { nodeMatchers } from '../../model/scrape_targets.ts';
import { droppedLabels, groupingLabels } from './label_use.ts';

/** The parts of a rule that determine its meaning. */
interface RuleParts {
  readonly expression: Expression;
  readonly labels?: FileRule['labels'];
  readonly annotations?: FileRule['annotations'];
}

/** Returns the function that rewrites the rules for this run. */
export function rewriterOf({ teamIntervals, nodes }: Pick<RunRecord, 'teamIntervals' | 'nodes'>): typeof ruleOfRun {
  if (teamIntervals === undefined) return ruleOfRun;
  const targets = nodes.filter(({ target, lastingLabels }) => target && !lastingLabels).map(nodeMatchers);
  const ofPods = nodes.flatMap(({ index, lastingLabels: target }) => (target ? nodeMatchers({ index, target }) : []));
  // Gameday has a target of its own for each replica that shares one with others.
  const alone = targets.filter((each) => targets.indexOf(each) === targets.lastIndexOf(each));
  const upOfNodes = ['job="gameday", node!=""', ...alone, ...new Set(ofPods)]
    .map((matchers) => `up{${matchers}}`)
    .join(' or ');
  return (rule) => {
    if (!isOwnRule({ labels: rule.labels ?? {} }))
      return { ...rule, expr: rule.expr.replace('up{node!=""}', () => upOfNodes) };
    const expression = readExpression(rule.expr);
    const edits = orchestratorEdits({ expression }, true);
    return edits.length === 0 ? rule : { ...rule, expr: edited(expression.text, edits) };
  };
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

/** Matches the metrics that Prometheus stores about each target. */
const OF_TARGET = /^(up|scrape_(duration_seconds|samples_\w+|series_added))$/;
const NOT_THE_ORCHESTRATOR = 'job!="gameday"';

/**
 * Returns edits that exclude the orchestrator from aggregations of `up`: `sum(up) < 3` must not count it in place of a
 * dead node.
 * @param isStrict whether Gameday has further targets, which no selector may see
 */
export function orchestratorEdits({ expression: { root, text } }: RuleParts, isStrict = false): Edit[] {
  const visit = (node: SyntaxNode, isCounted: boolean): Edit[] => {
    if (node.name !== 'VectorSelector') {
      const counts = isCounted || node.name === 'AggregateExpr' || isAbsent(node, text);
      return operands(node).flatMap((operand) => visit(operand, counts));
    }
    const name = node.getChild('Identifier');
    if (!isCounted || name === null || !OF_TARGET.test(textOf(name, text))) return [];
    const decides = (matcher: LabelMatcher) =>
      matcher.label === 'job'
        ? matcher.value === 'gameday' || !meets({ job: 'gameday' }, matcher)
        : !isStrict && ['instance', 'node'].includes(matcher.label) && !meets({}, matcher);
    if (labelMatchers(textOf(node, text)).some(decides)) return [];
    const list = node.getChild('LabelMatchers');
    if (list === null) return [{ from: node.to, to: node.to, text: `{${NOT_THE_ORCHESTRATOR}}` }];
    return [{ from: list.from + 1, to: list.from + 1, text: `${NOT_THE_ORCHESTRATOR}, ` }];
  };
  return visit(root, isStrict);
}
