/** What a team's rule files say about the jobs that they watch, and which of their alerts a run cannot judge. */

import { readText } from '../files/read_text.ts';
import { labelMatchers, readExpression, type Selector, selectorsOf } from '../inputs/rules/expression.ts';
import { type FileRule, readRuleFile } from '../inputs/rules/file.ts';
import { GamedayError } from '../model/error.ts';
import { EXIT } from '../model/exit_code.ts';
import { formatProblem } from '../model/problems.ts';
import type { AlertNotJudged } from '../model/scenario.ts';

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

/** Returns the watchdogs, which fire in every run, whatever the system does. */
export function unfitAlerts(rules: readonly FileRule[]): AlertNotJudged[] {
  const watchdogs = rules.flatMap(({ alert, expr }) => (alert && /^\s*vector\(\d+\)\s*$/.test(expr) ? alert : []));
  return [...new Set(watchdogs)].map((alert) => ({ alert, reason: 'it always fires' }));
}

/** Returns no selector for an expression that cannot be read. `gameday check` and a run say what is wrong with it. */
function selectorsIn(expr: string): readonly Selector[] {
  const expression = readExpression(expr);
  return expression.unreadAt === undefined ? selectorsOf(expression) : [];
}
