/** What a team's rule files say about the jobs that they watch, and which of their alerts a run cannot judge. */

import { readText } from '../files/index.ts';
import {
  type FileRule,
  type LabelMatcher,
  labelMatchers,
  readExpression,
  readRuleFile,
  type Selector,
  selectorsOf,
} from '../inputs/index.ts';
import type { AlertNotJudged } from '../model/index.ts';
import { EXIT, formatProblem, GamedayError } from '../model/index.ts';

type Labels = Readonly<Record<string, string>>;

/** @throws RULES_INVALID with the place of each mistake */
export function readTeamRules(files: readonly string[]): FileRule[] {
  const read = files.map((name) => readRuleFile({ name, text: readText(name) }));
  const errors = read.flatMap(({ problems }) => problems.filter(({ severity }) => severity === 'error'));
  const details = { problems: errors, exitCode: EXIT.usage };
  if (errors.length > 0) throw new GamedayError('RULES_INVALID', errors.map(formatProblem).join('\n'), details);
  return read.flatMap(({ groups }) => groups.flatMap(({ rules }) => rules));
}

/** Returns the values that the rules give as `job="…"`, the most frequent first. */
export function jobsNamedBy(rules: readonly FileRule[]): string[] {
  const selectors = rules.flatMap(({ expr }) => selectorsIn(expr));
  const named = selectors
    .flatMap(({ text }) => labelMatchers(text))
    .flatMap(({ label, operator, value }) => (label === 'job' && operator === '=' ? value : []));
  const countOf = (job: string) => named.filter((each) => each === job).length;
  return [...new Set(named)].sort((a, b) => countOf(b) - countOf(a));
}

/**
 * Returns the alerts that would fire in every run, whatever the system does: watchdogs, and alerts on the absence of a
 * target that a run does not have.
 * @param targets the labels of each scraped target
 */
export function unfitAlerts(rules: readonly FileRule[], targets: readonly Labels[]): AlertNotJudged[] {
  const unfit = rules.flatMap(({ alert, expr }) => {
    const reason = alert ? whyUnfit(expr, targets) : undefined;
    return reason === undefined ? [] : [[alert!, { alert: alert!, reason }] as const];
  });
  return [...new Map(unfit).values()];
}

function whyUnfit(expr: string, targets: readonly Labels[]): string | undefined {
  if (/^\s*vector\(\d+\)\s*$/.test(expr)) return 'it always fires';
  if (!/\babsent(_over_time)?\s*\(/.test(expr)) return undefined;
  const selectors = selectorsIn(expr);
  const isLacking = selectors.map(({ name, text }) => {
    // Only `up` is known to have no labels but those of its target.
    const matchers = labelMatchers(text).filter(({ label }) => name === 'up' || label === 'job');
    return matchers.length > 0 && !targets.some((labels) => matchers.every((matcher) => matches(matcher, labels)));
  });
  return selectors.length > 0 && isLacking.every(Boolean) ? 'a run does not have its target' : undefined;
}

/** Returns no selector for an expression that cannot be read. `gameday check` and a run say what is wrong with it. */
function selectorsIn(expr: string): readonly Selector[] {
  const expression = readExpression(expr);
  return expression.unreadAt === undefined ? selectorsOf(expression) : [];
}

function matches({ label, operator, value }: LabelMatcher, labels: Labels): boolean {
  const actual = labels[label] ?? '';
  try {
    const isSame = operator.endsWith('~') ? new RegExp(`^(?:${value})$`).test(actual) : actual === value;
    return isSame !== operator.startsWith('!');
  } catch {
    // The pattern has syntax that only Go knows. The alert is then judged.
    return true;
  }
}
