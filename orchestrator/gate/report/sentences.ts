/** Puts a gate's progress and result into words. */

import { type Cost, FIGURES, type GateRecord, isExpected, type SystemResult, type Trials } from '../record.ts';
import { answersOf, isJudged } from '../regression/measures.ts';
import { mergeRounds } from '../regression/statistics.ts';
import { costText, figureText, ROUTES_SHOWN } from './tables.ts';

const WORDS = {
  pass: '✔ PASS',
  fail: '✘ FAIL',
  inconclusive: '? INCONCLUSIVE',
  skipped: '– SKIPPED',
  error: '✘ COULD NOT RUN',
};

/** Returns the progress line for the latest pair. */
export function pairText({ isPaired, base, head }: Trials): string {
  const last = (isPaired ? [base, head] : [head]).map((side) => side.at(-1)!);
  const figures = FIGURES.filter((figure) => isJudged(figure) && last.every((trial) => trial[figure]! > 0));
  const texts = figures.map(
    (figure) => `${figure} ${last.map((trial) => figureText(figure, trial[figure]!)).join(' → ')}`,
  );
  return `${isPaired ? 'pair' : 'trial'} ${head.length}: ${texts.join(', ') || 'measured'}`;
}

export function verdictText(found: SystemResult, record: GateRecord): string {
  const { system, result, reason } = found;
  if (isExpected(found, record)) return `! EXPECTED  ${system}: ${reason}; announced by ${record.expected}`;
  return `${WORDS[result]}  ${system}: ${reason}`;
}

/** Returns the lines below the tables, each with a label. */
export function remarks({ differences = [], notes = [], routes = [] }: SystemResult): (readonly [string, string])[] {
  const unshown =
    routes.length > ROUTES_SHOWN ? [`the table has ${ROUTES_SHOWN} of the ${routes.length} routes in gate.json`] : [];
  return [
    ...differences.map((text) => ['differs', text] as const),
    ...[...notes, ...unshown].map((text) => ['note', text] as const),
  ];
}

/** Adds to the reason of a failure what has grown most: a counter, or else the CPU time of a service. */
export function withCause(found: SystemResult): SystemResult {
  const { result, reason, costs = [], routes = [] } = found;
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
  return { ...found, reason: `${reason}; ${subject} went ${values} ${unit}${over}` };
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
