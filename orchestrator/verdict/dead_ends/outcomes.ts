/**
 * Most libraries export `requests_total{code="500"}` only after the first error, so a healthy service lacks the series
 * that its error rule reads. This finds the selectors whose absence means "no errors", and not a mistake in the rule.
 */

import {
  type Expression,
  edited,
  type LabelMatcher,
  readExpression,
  type Selector,
} from '../../inputs/rules/expression.ts';
import { compileMatcher } from '../../inputs/rules/matching.ts';
import { partsIn } from '../../inputs/rules/stretch/parts.ts';

/** The labels that tell how something ended. `job`, `handler` and the like must always match. */
export const OUTCOME = /(^|_)(r?code|status|statuscode|result|outcome|error|exception|success|level)$/i;

/** A convention for the values of an outcome label, such as HTTP status codes. */
interface Notation {
  /** The names of the labels that use this convention. By default any label may. */
  readonly label?: RegExp;
  readonly success: RegExp;
  /** All values that mean a failure. Absent if each program chooses its own words. */
  readonly failures?: readonly string[];
}

const GRPC_FAILURES = `Canceled Cancelled Unknown InvalidArgument DeadlineExceeded NotFound AlreadyExists
  PermissionDenied ResourceExhausted FailedPrecondition Aborted OutOfRange Unimplemented Internal Unavailable DataLoss
  Unauthenticated`.split(/\s+/);

const numbers = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, i) => String(from + i));

const NOTATIONS: readonly Notation[] = [
  // The pattern `5*` matches 555, and no status that exists.
  { success: /^2\d\d$/, failures: numbers(400, 599).filter((status) => status !== '555') },
  { success: /^2xx$/, failures: ['4xx', '5xx'] },
  { success: /^2XX$/, failures: ['4XX', '5XX'] },
  { success: /^NOERROR$/, failures: ['FORMERR', 'SERVFAIL', 'NXDOMAIN', 'NOTIMP', 'REFUSED'] },
  { label: /(code|status|error|exception)$/i, success: /^0$/, failures: numbers(1, 16) },
  { label: /success$/i, success: /^1$/, failures: ['0'] },
  { label: /success$/i, success: /^true$/, failures: ['false'] },
  { label: /(error|exception)$/i, success: /^false$/, failures: ['true'] },
  {
    success: /^OK$/,
    failures: [...GRPC_FAILURES, ...GRPC_FAILURES.map((name) => name.replaceAll(/\B[A-Z]/g, '_$&').toUpperCase())],
  },
  { success: /^(ok|success|successful|succeeded|completed|none|info|debug|warn|warning)$/i },
];

/** `err` counts only as a word, since it is also in `interrupts` and `underreplicated`. */
const FAILURE_WORD = /(?<![a-z])err|err(or|no|s)|fail|fatal|crit|panic|time_?out|timed_?out|reject|denied|abort|drop/i;

/** Matches the names of counters that a healthy system may never touch. */
const FAILURE_COUNTER = /exception|retr(y|ies)|refus|invalid|dead_?letter|dlq|throttl|unavailable|lost|5xx|4xx|crash/i;

export function isFailureWord(word: string): boolean {
  return FAILURE_WORD.test(word) || FAILURE_COUNTER.test(word);
}

/** Whether a selector is about errors by the name of its metric, or by a matcher. Its series may appear with the first one. */
export function isAboutErrors({ name, matchers }: Selector): boolean {
  return isFailureWord(name ?? '') || matchers.some(({ value }) => isFailureWord(value));
}

export interface ErrorSelector {
  /** The matcher that selects errors. */
  readonly matcher: LabelMatcher;
  /** The selector without that matcher, for the series that have its label. */
  readonly anyOutcome: string;
}

/** Splits a selector that has one matcher on an outcome; null for any other. */
export function errorSelector({ text, matchers }: Selector): ErrorSelector | null {
  const [matcher, ...more] = matchers.filter(({ label }) => OUTCOME.test(label));
  if (matcher === undefined || more.length > 0) return null;
  return { matcher, anyOutcome: text.replace(matcher.text, () => `${JSON.stringify(matcher.label)}!=""`) };
}

/**
 * Whether the matcher would select a failure of a program that has these values of its label, and selects none of its
 * successes. So `code="5xx"` beside `code="200"` is not accepted, and neither is `code=~"2.."`.
 * @returns `presumably` for a word such as `failure`, of which nothing shows that the program uses it
 */
export function selectsErrors(matcher: LabelMatcher, values: readonly string[]): 'yes' | 'presumably' | 'no' {
  const matches = compileMatcher(matcher);
  if (matches === null) return 'no';
  const notations = NOTATIONS.filter(({ label, success }) => {
    const successes = values.filter((value) => success.test(value));
    return (label?.test(matcher.label) ?? true) && successes.length > 0 && !successes.some(matches);
  });
  if (notations.some(({ failures }) => failures?.some(matches))) return 'yes';
  const words = notations.find(({ failures }) => failures === undefined);
  if (words === undefined) return 'no';
  const others = values.filter((value) => !words.success.test(value));
  // Another word may be the program's own for a failure, which the rule does not know.
  if (others.length > 0) return others.some(matches) ? 'yes' : 'no';
  if (matcher.operator.startsWith('!')) return 'yes';
  return FAILURE_WORD.test(matcher.value) ? 'presumably' : 'no';
}

/** Replaces each selector of the expression that `instead` has an entry for. */
export function withSelectors(expression: Expression, instead: ReadonlyMap<string, string>): Expression {
  const { root, text } = expression;
  const edits = partsIn({ node: root, text }).flatMap(({ node: { name, from, to } }) => {
    const other = name === 'VectorSelector' ? instead.get(text.slice(from, to)) : undefined;
    return other === undefined ? [] : [{ from, to, text: other }];
  });
  return edits.length === 0 ? expression : readExpression(edited(text, edits));
}
