/**
 * A quantile of a classic histogram is never larger than its largest finite bucket. With buckets up to 1 s, `p99 > 2`
 * stays silent even if every request takes a minute. So such a rule is evaluated a second time, with the observations
 * beyond the last bucket treated as very large.
 */
import type { SyntaxNode } from '@lezer/common';
import {
  calledFunction,
  type Expression,
  edited,
  forRangeQuery,
  operands,
  parseExpression,
  selectorsOf,
  textOf,
} from '../inputs/rules/expression.ts';
import { dependencies, type RecordingRule, type Rule, type RuleSet } from '../inputs/rules/rule_set.ts';
import { judgedName } from './materialise.ts';

export interface Uncapped {
  readonly expression: Expression;
  /** The rewritten recording rules, keyed by their originals. They must be materialised first, in this order. */
  readonly recordings: ReadonlyMap<RecordingRule, RecordingRule>;
}

const QUANTILE = 'histogram_quantile';
const SUFFIX = ':uncapped';
const INFINITE_BUCKET = 'label_replace(vector(1), "le", "+Inf", "", "")';

/** Rewrites the rule with one more, very large bucket in each histogram. Returns null if it reads no quantile. */
export function uncapped(rule: Rule, rules: RuleSet): Uncapped | null {
  const read = dependencies(rule, rules);
  const names = new Set<string | null>();
  const readsQuantile = ({ expression }: Rule) =>
    hasQuantile(expression) || selectorsOf(expression).some(({ name }) => names.has(name));
  // `read` is in dependency order, so one pass finds all rules that depend on a quantile.
  for (const one of read) if (readsQuantile(one)) names.add(one.name);
  if (!readsQuantile(rule)) return null;
  const rename = (name: string) => (names.has(name) ? judgedName(name, rules) + SUFFIX : null);
  const rewritten = ({ expression }: Rule) =>
    parseExpression(forRangeQuery(withLargeBucket(expression), { rename, subqueryStepMs: rules.evaluationIntervalMs }));
  const recordings = read
    .filter(({ name }) => names.has(name))
    .map((one) => [one, { ...one, name: one.name + SUFFIX, expression: rewritten(one) }] as const);
  return { expression: rewritten(rule), recordings: new Map(recordings) };
}

function hasQuantile({ root, text }: Expression): boolean {
  return histogramsIn(root, text).length > 0;
}

/** Adds a very large bucket as a copy of `+Inf`. Native histograms have no label `le` and stay unchanged. */
function withLargeBucket({ root, text }: Expression): Expression {
  const edits = histogramsIn(root, text).map((node) => {
    const buckets = `(${textOf(node, text)})`;
    const large = `label_replace(${buckets} and on (le) ${INFINITE_BUCKET}, "le", "1e30", "", "")`;
    return { from: node.from, to: node.to, text: `${buckets} or ${large}` };
  });
  return parseExpression(edited(text, edits));
}

/** The second argument of each `histogram_quantile`. */
function histogramsIn(node: SyntaxNode, text: string): SyntaxNode[] {
  if (calledFunction(node, text) === QUANTILE) return operands(node).slice(1);
  return operands(node).flatMap((operand) => histogramsIn(operand, text));
}
