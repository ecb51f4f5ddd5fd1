/** Puts a gate's progress and the cause of a regression into words. */

import { changeLimit, FIGURE_KEYS, FIGURES, type Figure } from '../figures.ts';
import type { Cost, SystemResult, Trials } from '../record.ts';
import { outcomeOf } from '../regression/findings.ts';
import { answersOf, figureText } from '../regression/measures.ts';
import { mergeRounds } from '../regression/statistics.ts';
import { costText } from './tables.ts';

/** Returns the progress line for the latest pair. It has a coarse figure only if that is over its limit. */
export function pairText({ isPaired, base, head }: Trials): string {
  const last = (isPaired ? [base, head] : [head]).map((side) => side.at(-1)!);
  const isShown = (figure: Figure) => {
    const { limit } = FIGURES[figure];
    const values = last.map((trial) => trial[figure]!);
    if (limit === undefined || !values.every((value) => value > 0)) return false;
    return limit.kind === 'fine' || values.at(-1)! / values[0]! - 1 >= changeLimit(limit, values[0]!);
  };
  const texts = FIGURE_KEYS.filter(isShown).map(
    (figure) => `${figure} ${last.map((trial) => figureText(FIGURES[figure], trial[figure]!)).join(' → ')}`,
  );
  return `${isPaired ? 'pair' : 'trial'} ${head.length}: ${texts.join(', ') || 'measured'}`;
}

/** Adds to the findings of a failure what has grown most: a counter, or else the CPU time of a service. */
export function withCause(found: SystemResult): SystemResult {
  const { result, findings, costs = [], routes = [] } = found;
  const growth = ({ base = 0, head = 0 }: Cost) => head - base;
  const grown = (kind: Cost['kind']) =>
    costs.filter((cost) => cost.kind === kind && cost.hasChanged && growth(cost) > 0);
  const isOfWorst = ({ route }: Cost) => route === undefined || route === routes[0]?.name;
  const [cost] = [...grown('counter').filter(isOfWorst), ...grown('cpu').sort((a, b) => growth(b) - growth(a))];
  if (result !== 'fail' || cost === undefined) return found;
  const subject = cost.series ?? `the CPU time of ${cost.service}`;
  const unit = cost.route === undefined ? 'per request' : `for each ${cost.route}`;
  const over = cost.route === undefined && routes.length > 1 ? ` over all routes${shareOfSlower(found, cost)}` : '';
  const values = `from ${costText(cost, cost.base)} to ${costText(cost, cost.head)}`;
  const text = `${subject} went ${values} ${unit}${over}`;
  return {
    ...found,
    ...outcomeOf([...findings, { kind: 'change', result: 'not judged', text, subject: cost.service }]),
  };
}

/** If one route is slower, this says what the growth would be if that route caused all of it. */
function shareOfSlower({ routes = [], rounds }: SystemResult, cost: Cost): string {
  const [slower, ...more] = routes.filter(({ status }) => status === 'slower');
  if (slower === undefined || more.length > 0) return '';
  const { head } = mergeRounds(rounds);
  const all = routes.reduce((sum, { name }) => sum + answersOf(head, name), 0);
  const growth = ((cost.head! - cost.base!) * all) / answersOf(head, slower.name);
  return `, or ${costText(cost, growth)} more for each ${slower.name}`;
}
