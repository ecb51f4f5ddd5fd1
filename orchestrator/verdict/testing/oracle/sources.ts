/** Invents the series that an alert reads, from its selectors and from the functions around them. */
import type { SyntaxNode } from '@lezer/common';
import {
  calledFunction,
  children,
  isComparison,
  type LabelMatcher,
  labelMatchers,
  operands,
  parseExpression,
  textOf,
} from '../../../inputs/rules/expression.ts';
import type { Alert } from './rules.ts';

export type Labels = Readonly<Record<string, string>>;

/** A `trend` is a gauge whose slope is read. `changing` and `resetting` are gauges whose changes or resets are counted. */
export type Kind = 'counter' | 'gauge' | 'trend' | 'timestamp' | 'changing' | 'resetting';

/** One quantity of an invented system. */
export interface Source {
  readonly kind: Kind;
  readonly name: string;
  /** The series to which the quantity adds. A bucket of a histogram is the sum of several. */
  readonly series: readonly Labels[];
  /** Whether it counts failed or slow requests. */
  readonly isTrouble: boolean;
  /** Whether the alert also has a meaning without the series, as under `absent`. */
  readonly mayBeAbsent: boolean;
}

interface Use {
  readonly name: string;
  readonly matchers: readonly LabelMatcher[];
  readonly kind: Kind;
  readonly mayBeAbsent: boolean;
  /** For the buckets of a histogram: the limit of the quantile. */
  readonly limit?: number;
}

const KIND_BY_FUNCTION: Readonly<Record<string, Kind>> = {
  rate: 'counter',
  irate: 'counter',
  increase: 'counter',
  delta: 'trend',
  deriv: 'trend',
  predict_linear: 'trend',
  changes: 'changing',
  resets: 'resetting',
};

const OUTCOME_LABEL = /code|status|result|outcome/;
const SUCCESSES = ['200', 'OK', 'NOERROR', 'success'];

export function sourcesOf(alert: Alert): Source[] {
  const uses = usesIn(alert, alert.expr);
  const sources = new Map<string, Source>();
  for (const source of uses.flatMap((use) => sourcesOfUse(use, uses))) {
    const key = JSON.stringify(source.series);
    if ((sources.get(key)?.kind ?? 'gauge') === 'gauge') sources.set(key, source);
  }
  return [...sources.values()];
}

/** Returns whether a selector, given as its text, matches a series. */
export function selects(selector: string, labels: Labels): boolean {
  return (
    nameIn(selector) === labels.__name__ &&
    labelMatchers(selector).every((matcher) => accepts(matcher, labels[matcher.label] ?? ''))
  );
}

function nameIn(selector: string): string {
  return /^[\w:]+/.exec(selector)?.[0] ?? example(/__name__=~?"(.*?)"/.exec(selector)?.[1] ?? 'a');
}

function usesIn(alert: Alert, expr: string): Use[] {
  const { root, text } = parseExpression(expr);
  const visit = (node: SyntaxNode, around: Omit<Use, 'name' | 'matchers'>): Use[] => {
    const written = textOf(node, text);
    if (node.name === 'VectorSelector') {
      const name = nameIn(written);
      const recorded = alert.recordings.get(name);
      return recorded === undefined ? [{ ...around, name, matchers: labelMatchers(written) }] : usesIn(alert, recorded);
    }
    const called = calledFunction(node, text);
    const parts = operands(node).map((operand) => textOf(operand, text));
    const isAge = node.getChild('Sub') !== null && parts.includes('time()');
    const kind = isAge ? 'timestamp' : (KIND_BY_FUNCTION[called] ?? around.kind);
    const limit = called === 'histogram_quantile' ? limitAround(node, text) : around.limit;
    return operands(node).flatMap((operand, i) => {
      const isOptional = called.startsWith('absent') || (i === 1 && node.getChild('Unless') !== null);
      return visit(operand, { kind, limit, mayBeAbsent: around.mayBeAbsent || isOptional });
    });
  };
  return visit(root, { kind: 'gauge', mayBeAbsent: false });
}

/** Returns the number with which the node's value is compared, or 1. */
export function limitAround(node: SyntaxNode | null, text: string): number {
  if (node === null) return 1;
  const number = isComparison(node) && children(node).find(({ name }) => name === 'NumberDurationLiteral');
  return number ? Number(textOf(number, text)) : limitAround(node.parent, text);
}

function sourcesOfUse(use: Use, all: readonly Use[]): Source[] {
  const { name, kind, mayBeAbsent, limit } = use;
  const labels = labelsOf(use, all);
  const source = { name, kind, mayBeAbsent, isTrouble: false };
  if (limit !== undefined || (name.endsWith('_bucket') && labels.le === undefined)) {
    const bound = limit ?? all.find((other) => other.limit !== undefined)?.limit ?? 1;
    const buckets = [bound / 2, bound, bound * 3, '+Inf'].map((le) => ({ ...labels, le: String(le) }));
    return [
      { ...source, series: buckets.slice(2), isTrouble: true },
      { ...source, series: buckets },
    ];
  }
  const outcome = all
    .filter((other) => other.name === name && other.kind === 'counter')
    .flatMap(({ matchers }) => matchers)
    .find(({ label }) => OUTCOME_LABEL.test(label));
  if (outcome === undefined) return [{ ...source, series: [labels], isTrouble: /fail|err/.test(name) }];
  const selected = valueFor([outcome], ['500', 'error']) ?? 'a';
  const others = /^\d+$/.test(selected) ? ['200', '500', 'OK'] : ['OK', 'error'];
  return [selected, others.find((value) => !accepts(outcome, value)) ?? 'b'].map((value) => ({
    ...source,
    series: [{ ...labels, [outcome.label]: value }],
    isTrouble: !SUCCESSES.includes(value),
  }));
}

/** All series of an alert get the same labels, so that they match in its operators, unless their selectors differ. */
function labelsOf(use: Use, all: readonly Use[]): Labels {
  const isOutcome = (other: Use, { label }: LabelMatcher) => other.kind === 'counter' && OUTCOME_LABEL.test(label);
  const shared = all.flatMap((other) => other.matchers.filter((matcher) => !isOutcome(other, matcher)));
  const labels: Record<string, string> = { __name__: use.name, job: 'shop' };
  for (const label of new Set(shared.map((matcher) => matcher.label))) {
    const on = (matchers: readonly LabelMatcher[]) => matchers.filter((matcher) => matcher.label === label);
    const value = (label === 'le' ? undefined : valueFor(on(shared), ['a'])) ?? valueFor(on(use.matchers), ['']);
    if (value) labels[label] = value;
  }
  return labels;
}

function valueFor(matchers: readonly LabelMatcher[], fallbacks: readonly string[]): string | undefined {
  const examples = matchers.map(({ operator, value }) => (operator === '=~' ? example(value) : value));
  return [...examples, ...fallbacks].find((value) => value !== '' && matchers.every((each) => accepts(each, value)));
}

/** Returns a text that a simple regular expression matches. */
function example(pattern: string): string {
  const innermost = /\((?:\?i:?)?([^()|]*)[^()]*\)/;
  if (innermost.test(pattern)) return example(pattern.replace(innermost, '$1'));
  return pattern.split('|')[0]!.replaceAll('.*', '').replaceAll('.+', 'a').replaceAll('.', '0');
}

function accepts({ operator, value: asked }: LabelMatcher, value: string): boolean {
  const pattern = () => new RegExp(`^(?:${asked.replaceAll('(?i)', '').replaceAll('(?i:', '(')})$`);
  return (operator.endsWith('~') ? pattern().test(value) : asked === value) !== operator.startsWith('!');
}
