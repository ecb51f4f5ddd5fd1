/** Applies the label matchers of a selector as Prometheus does. */
import { orUndefined } from '../../../basics/or_undefined.ts';
import { goRegexp } from '../go_regexp.ts';
import type { LabelMatcher } from './expression.ts';

type Predicate = (value: string) => boolean;

/** Compiling is slow, and one matcher is applied to many series. */
const compiled = new WeakMap<LabelMatcher, Predicate | null>();

/** Returns a predicate for the values of the matcher's label, or null if its regular expression is not valid. */
export function compileMatcher(matcher: LabelMatcher): Predicate | null {
  const { operator, value } = matcher;
  const isNegated = operator.startsWith('!');
  if (!operator.endsWith('~')) return (text) => (text === value) !== isNegated;
  if (!compiled.has(matcher)) {
    // The pattern is not put into a group, since it may end within `\Q`.
    const pattern = orUndefined(() => goRegexp(`(?s)${value}`));
    compiled.set(matcher, pattern ? (text) => pattern.matches(text) !== isNegated : null);
  }
  return compiled.get(matcher) ?? null;
}

/** Returns whether labels meet a matcher. A pattern that is not valid counts as met. */
export function meets(labels: Readonly<Record<string, string>>, matcher: LabelMatcher): boolean {
  return compileMatcher(matcher)?.(labels[matcher.label] ?? '') ?? true;
}

/** Returns the predicate for labels that meet all the matchers. */
export function meetsAll(matchers: readonly LabelMatcher[]): (labels: Readonly<Record<string, string>>) => boolean {
  return (labels) => matchers.every((matcher) => meets(labels, matcher));
}
