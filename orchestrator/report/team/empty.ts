/** Says why a query of a panel shows nothing, and whether it would show nothing at home, too. */

import {
  binaryOperands,
  parseExpression,
  parseSelector,
  readExpression,
  type Selector,
  selectorsOf,
} from '../../inputs/rules/expression.ts';
import { hasCall, isZero, partsIn } from '../../inputs/rules/stretch/parts.ts';
import { hasCode } from '../../model/error.ts';
import { findDeadEnd, type Probe, whyNoSeries } from '../../verdict/index.ts';
import { variablesIn } from '../interpolate.ts';
import { type Answer, errorText } from './open.ts';
import type { Scope, Selection } from './variables.ts';

export interface Cause {
  readonly isDead: boolean;
  readonly reason: string;
  /** Set if the run lacks a whole program. That explains a query better than anything else in it. */
  readonly isOfRun?: true;
}

const dead = (reason: string): Cause => ({ isDead: true, reason });
const onlyEmpty = (reason: string): Cause => ({ isDead: false, reason });

/** Returns undefined for a query that shows data. Throws like `Probe`. */
export async function whyEmpty(answer: Answer, scope: Scope, probe: Probe): Promise<Cause | undefined> {
  const { expr, matrices, error } = answer;
  if (error !== undefined) return whyRefused(answer, scope, probe);
  const hasNumbers = matrices.some(({ points }) => points.some(([, value]) => !Number.isNaN(value)));
  const expression = hasNumbers ? readExpression(expr) : parseExpression(expr);
  const whole = { node: expression.root, text: expression.text };
  if (hasNumbers && !hasCall(whole, 'vector')) return undefined;
  const all = selectorsOf(expression);
  const selectors = hasNumbers ? all : all.filter(({ required }) => required);
  const found = [];
  for (const selector of selectors) found.push(await whyUnselected(selector, answer.target.expr, scope, probe));
  const causes = found.filter((cause) => cause !== undefined);
  // `or` often joins the names that a metric has had in different versions.
  const hasAlternatives = partsIn(whole).some(
    ({ node, text }) => node.getChild('Or') !== null && !isZero({ node: binaryOperands(node)[1], text }),
  );
  const isDead = hasAlternatives ? found.every((cause) => cause?.isDead) : causes.some((cause) => cause.isDead);
  const cause = causes.find(({ isOfRun }) => isOfRun) ?? causes.find((each) => each.isDead === isDead);
  if (hasNumbers) return cause?.isDead ? dead(`its default value hides a problem: ${cause.reason}`) : undefined;
  if (cause !== undefined) return cause;
  // The query as it was sent has ranges that are long enough, and the written one gives the mend in the team's words.
  const end = (await findDeadEnd(probe, answer.sent)) && (await findDeadEnd(probe, expr));
  if (end !== undefined) return dead(end.mended === undefined ? end.cause : `${end.cause}; try \`${end.mended}\``);
  if (matrices.some(({ histograms }) => histograms.length > 0))
    return onlyEmpty('the report cannot draw native histograms');
  if (matrices.length > 0) return onlyEmpty('every value is NaN, for example from 0 / 0 while nothing happens');
  if (all.some(({ offset }) => offset !== '')) return onlyEmpty('its `offset` reaches back before the run');
  return onlyEmpty('its series exist, and nothing in this run met its condition');
}

async function whyRefused(answer: Answer, scope: Scope, probe: Probe): Promise<Cause> {
  const { error, target } = answer;
  // Grafana may ask only once for a range vector, which the report cannot draw.
  if (!hasCode(error, 'QUERY_FAILED') || /too many samples|invalid expression type/.test(error.message))
    return onlyEmpty(`the query got no answer: ${errorText(answer)}`);
  // A variable within a string cannot break the query.
  const outsideStrings = target.expr.replaceAll(/"(\\.|[^"\\])*"|'(\\.|[^'\\])*'/g, '');
  return (
    (await ofVariables(outsideStrings, scope, probe)) ?? dead(`Prometheus rejects the query: ${errorText(answer)}`)
  );
}

async function whyUnselected(
  selector: Selector,
  written: string,
  scope: Scope,
  probe: Probe,
): Promise<Cause | undefined> {
  const found = await whyNoSeries(probe, selector);
  if (found === undefined) return undefined;
  // With its variables, the written query is no PromQL yet.
  const blame = (labels: readonly string[]) => {
    const matchers = [...written.matchAll(/\b(\w+)\s*(?:=~?|![=~])\s*["']([^"']*)/g)];
    const values = matchers.flatMap(([, label, value]) => (labels.includes(label!) ? value : []));
    return ofVariables(values.join(' '), scope, probe);
  };
  const { matcher, kind, text, meant, lack, harmless } = found;
  const cause = harmless ? onlyEmpty(harmless) : dead(meant === undefined ? text : `${text}; try \`${meant.text}\``);
  if (matcher !== undefined) return (await blame([matcher.label])) ?? cause;
  if (kind === 'mistake' || selector.name === null) return cause;
  // Without a target, the metric's new name has no series either.
  const ofTarget = await blame(['job', 'instance']);
  const ofName = ofTarget && (await whyNoSeries(probe, parseSelector(`{__name__=${JSON.stringify(selector.name)}}`)));
  if (ofName?.kind === 'mistake') return dead(ofName.text);
  if (lack?.of === 'program') return { ...onlyEmpty(lack.what), isOfRun: true };
  return ofTarget?.isDead ? ofTarget : cause;
}

/** Blames a variable in the text that is not defined, or has no values. */
async function ofVariables(text: string, scope: Scope, probe: Probe): Promise<Cause | undefined> {
  const names = variablesIn(text).filter((name) => /^[a-z]/i.test(name));
  const missing = names.find((name) => !scope.selections.has(name));
  if (missing !== undefined) return dead(`the dashboard has no variable \`$${missing}\``);
  const selection = names.map((name) => scope.selections.get(name)!).find(({ options }) => options.length === 0);
  if (selection === undefined) return undefined;
  // Its query may have another variable without values. In a circle, this one is not blamed again.
  const cleared = { ...selection, options: [{ text: '', value: '' }] };
  const selections = new Map(scope.selections).set(selection.variable.name, cleared);
  const { isDead, reason } = await whyNoOptions(selection, { ...scope, selections }, probe);
  if (reason.startsWith('the variable')) return { isDead, reason };
  return { isDead, reason: `the variable \`$${selection.variable.name}\` has no values: ${reason}` };
}

async function whyNoOptions({ variable, query, error }: Selection, scope: Scope, probe: Probe): Promise<Cause> {
  if (error !== undefined) return dead(error);
  if (query === undefined) return onlyEmpty('they do not come from Prometheus');
  for (const selector of selectorsOf(parseExpression(query)).filter(({ name }) => name !== null)) {
    const cause = await whyUnselected(selector, variable.query, scope, probe);
    if (cause !== undefined) return cause;
  }
  if (variable.regex !== '') return onlyEmpty(`nothing in this run matches \`${variable.regex}\``);
  return onlyEmpty(`\`${variable.query}\` finds none in this run`);
}
