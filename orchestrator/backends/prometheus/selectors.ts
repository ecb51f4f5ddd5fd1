/** Translates a rule's selectors for an external Prometheus, and the labels of the results back. */

import { type LabelMatcher, labelMatchers, type Selector } from '../../inputs/rules/expression.ts';
import { GamedayError } from '../../model/error.ts';

/** Parses `cluster="prod"`, also with braces or several of them with commas. Throws EXPRESSION_INVALID. */
export function parseMatch(text: string): readonly LabelMatcher[] {
  const inner = text.trim().replace(/^\{(.*)\}$/s, '$1');
  const mistake = `\`${text}\` restricts nothing: expected label matchers such as cluster="prod" or job=~"kv-.*"`;
  let found: readonly LabelMatcher[];
  try {
    found = labelMatchers(`x{${inner}}`);
  } catch (cause) {
    throw new GamedayError('EXPRESSION_INVALID', mistake, { cause });
  }
  if (found.length === 0) throw new GamedayError('EXPRESSION_INVALID', mistake);
  return found;
}

/** Matches the metrics of k6 and the orchestrator, which have jobs of their own. */
const RUN_METRIC = /^(?:gameday_|k6_)/;

export interface ForeignSelector {
  /** The selector to send to the external Prometheus. */
  readonly text: string;
  /** Whether the selector was restricted to the system's job, because neither the rule nor a matcher names a job. */
  readonly ofSystem: boolean;
  /** The labels to set on the copied series: the rule's own value for each label whose matcher was replaced. */
  readonly labels: Readonly<Record<string, string>>;
}

/**
 * Adds the matchers to a selector. A matcher replaces the selector's equality matcher on the same label: with
 * `job="kv-prod"`, `up{job="kv"}` is queried as `up{job="kv-prod"}` and stored as `up{job="kv"}`, where the rules look
 * for it.
 *
 * A run's Prometheus scrapes only the system, so a rule may leave out the job, as `up{node!=""}` does. An external one
 * scrapes much more. If neither the rule nor a matcher names a job, the query is restricted to the system's job and to
 * series without a job, which were pushed.
 */
export function foreignSelector(
  { text, name }: Pick<Selector, 'text' | 'name'>,
  matchers: readonly LabelMatcher[],
  system: string,
): ForeignSelector {
  const labels: Record<string, string> = {};
  const own = labelMatchers(text);
  const ofSystem = !RUN_METRIC.test(name ?? '') && ![...own, ...matchers].some(({ label }) => label === 'job');
  const kept = own.filter(({ label, operator, value }) => {
    const instead = operator === '=' && matchers.some((matcher) => matcher.label === label);
    if (instead) labels[label] = value;
    return !instead;
  });
  const all = [
    `__name__=${JSON.stringify(name)}`,
    ...[...kept, ...matchers].map((matcher) => matcher.text),
    ...(ofSystem ? [`job=~"${system}|"`] : []),
  ];
  return { text: `{${all.join(', ')}}`, labels, ofSystem };
}
