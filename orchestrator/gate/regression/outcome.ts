/** Turns the rules' result into findings. A silent rule is a pass only when the data could have shown a regression. */

import { counted } from '../../../basics/counted.ts';
import { listNames, listText } from '../../../basics/list_text.ts';
import type { Finding } from '../../model/findings.ts';
import { mean } from '../../model/statistics.ts';
import type { RouteResult, SystemResult, Trials } from '../record.ts';
import { type Outcome, outcomeOf } from './findings.ts';
import { growthTexts, unconfirmedTexts } from './growth.ts';
import {
  CROSSED_SHARE_MAX,
  crossedByHead,
  crossings,
  isCleared,
  isCoarse,
  isOpen,
  type Measure,
  measuresOf,
  percent,
  sizeText,
} from './measures.ts';
import { observation } from './observation.ts';
import { type Answered, judgeRoutes } from './routes.ts';
import { compareCost, compareFigures, mergeRounds } from './statistics.ts';

const RULES = { fine: 'RegressionOver10Percent', coarse: 'RegressionOverLimit' };

/** The largest mean share of all processors that other programs may use. */
const OTHERS_MAX = 0.2;
/** The largest change of the control figure between the base and the head. */
const CONTROL_CHANGE_MAX = 0.1;
/**
 * The largest factor by which the control figure may differ between the two halves of the trials. In recorded A/A pairs it differs
 * by 2.1, and taking turns cancels that.
 */
const CONTROL_FACTOR_MAX = 2.5;

/** Returns why the machine, and not the code, may explain the figures. In pairs both sides meet the same machine. */
export function disturbance(trials: Trials): string | undefined {
  return trials.isPaired ? undefined : unrest(trials);
}

/** Says how the machine was busy or unsteady, or returns undefined if it was quiet. */
function unrest(trials: Trials): string | undefined {
  const others = Math.max(...[trials.base, trials.head].map((side) => mean(side.map((trial) => trial.others ?? 0))));
  if (others > OTHERS_MAX) return `other programs used ${percent(others)} of the CPU`;
  // Without control figures the results below are NaN.
  const times = trials.head.map(({ control }) => control!);
  const halves = [times.slice(0, times.length >> 1), times.slice(times.length >> 1)].map((half) => Math.min(...half));
  const factor = Math.max(...halves) / Math.min(...halves);
  if (factor > CONTROL_FACTOR_MAX)
    return `the duration of a fixed CPU benchmark changed by ${percent(factor - 1)} during the gate`;
  const { change = 0, lower = 0, upper = 0 } = compareCost(trials, ({ control }) => control) ?? {};
  const hasMoved = Math.abs(change) > CONTROL_CHANGE_MAX && (lower > 0 || upper < 0);
  return hasMoved
    ? `a fixed CPU benchmark took ${percent(Math.abs(change))} ${change > 0 ? 'more' : 'less'} time for the head`
    : undefined;
}

/** Whether a result belongs in the history. Wide bounds on a quiet machine do: leaving them out would hide drift. */
export function isUndisturbed({ result, rounds, doubts, answersWrongly }: SystemResult): boolean {
  if (doubts !== undefined || answersWrongly) return false;
  if (result !== 'inconclusive') return result === 'pass' || result === 'fail';
  return unrest(mergeRounds(rounds)) === undefined;
}

/** @param firing the keys of the measures for which a rule fires */
export function decideOutcome(
  rounds: readonly Trials[],
  firing: readonly string[],
  answered: readonly Answered[] = [],
): Outcome & Pick<SystemResult, 'figures' | 'routes' | 'notes'> {
  const all = mergeRounds(rounds);
  const measures = measuresOf(all);
  // Only the fine measures are evidence for a pass.
  const judged = measures.filter(
    (each) => !isCoarse(each) && (isCleared(each) || isOpen(each) || firing.includes(each.key)),
  );
  const shared = crossedByHead(all, -1).filter((text) => !crossedByHead(all, CROSSED_SHARE_MAX).includes(text));
  const found = {
    figures: compareFigures(all),
    routes: judgeRoutes(all, firing, answered),
    notes: shared.map((text) => crossingText(all, text)),
  };
  const disturbed = disturbance(all);
  const fired = disturbed ? [] : measures.filter(({ key }) => firing.includes(key));
  const failures = disturbed ? [] : failuresOf(rounds, fired);
  const grown = unconfirmedTexts(measures.filter(({ figure }) => !fired.some((each) => each.figure === figure)));
  const remarks = grown.map((text) => ofRule('not judged', text, RULES.coarse));
  if (failures.length > 0) return { ...outcomeOf([...failures, ...remarks]), ...found };
  const cause = disturbed
    ? `${disturbed}: repeat it on a quiet machine`
    : (whyOpen(all, judged) ?? whyVanished(found.routes));
  if (cause === undefined) return { ...outcomeOf([ofRule('pass', passText(judged, found.routes, grown))]), ...found };
  const seen = observation(all, judged);
  const open = ofRule('inconclusive', seen === undefined ? cause : `${seen}; but ${cause}`);
  return { ...outcomeOf([open, ...remarks]), ...found };
}

function ofRule(result: Finding['result'], text: string, alert = RULES.fine): Finding {
  return { kind: 'alert', result, text, alert };
}

function failuresOf(rounds: readonly Trials[], firing: readonly Measure[]): Finding[] {
  const all = mergeRounds(rounds);
  const [first, repeat = []] = rounds.map((round) => crossedByHead(round));
  const failures = repeat
    .filter((subject) => first!.includes(subject))
    .map((subject): Finding => ({ kind: 'threshold', result: 'fail', text: crossingText(all, subject), subject }));
  const { fine = [], coarse = [] } = Object.groupBy(firing, ({ limit }) => limit.kind);
  if (coarse.length > 0)
    failures.unshift(
      ofRule('fail', `${RULES.coarse}: ${listText(growthTexts(coarse))}, confirmed by a repeat`, RULES.coarse),
    );
  const routes = fine.filter(isRoute);
  const [worst] = (routes.length > 0 ? routes : fine).toSorted((a, b) => b.change - a.change);
  if (worst !== undefined) {
    const size = `${sizeText(worst.change)} ${isRoute(worst) ? 'slower' : 'worse'} (at least ${sizeText(worst.lower)})`;
    const others = routes.length > 1 ? `, the worst of ${routes.length} slower routes` : '';
    failures.unshift(ofRule('fail', `${RULES.fine}: ${worst.name} is ${size}${others}, confirmed by a repeat`));
  }
  const text = saturation(all);
  if (failures.length > 0 && text !== undefined) failures.push({ kind: 'load', result: 'not judged', text });
  return failures;
}

/** Says what keeps the trials from a pass, with advice. */
function whyOpen(all: Trials, judged: readonly Measure[]): string | undefined {
  const unfinished = (['head', 'base'] as const).find((side) => all[side].some((trial) => trial.isCutShort));
  if (unfinished) return `the ${unfinished} did not finish a load: it is very slow, or leaves requests unanswered`;
  const saturated = saturation(all);
  if (saturated) return `${saturated}: repeat it`;
  if (judged.length === 0) return 'the two sides have no metric in common';
  const advice = all.isPaired ? 'measure longer with --pairs' : 'a commit as the base gives narrower bounds';
  const [crossed] = crossedByHead(all, CROSSED_SHARE_MAX);
  if (crossed !== undefined) return `${crossingText(all, crossed)}: ${advice}`;
  const [widest] = judged.filter((each) => isOpen(each)).sort((a, b) => b.upper - a.upper);
  if (widest?.limit.kind !== 'fine') return undefined;
  const busy = unrest(all);
  const bound = `${widest.name} may be up to ${sizeText(widest.upper)} worse, and a pass needs less than ${100 * widest.limit.upperMax}%`;
  return `${bound}${busy ? ` (${busy}, which widens the bounds)` : ''}: ${advice}`;
}

/** Both sides get the same script, so it stops asking for a route only because of an answer, such as an empty list. */
function whyVanished(routes: readonly RouteResult[]): string | undefined {
  const gone = routes.find(({ status, answers }) => status === 'gone' && answers.head === undefined);
  const hasSuccessor = routes.some(({ status, answers }) => status === 'new' && answers.base === undefined);
  if (gone === undefined || hasSuccessor) return undefined;
  return `${gone.name} is never requested with the head, and no new route replaces it: check the responses that should take the script there`;
}

/** A busy neighbour may saturate a side now and then. The bounds then allow for that pair. */
function saturation(all: Trials): string | undefined {
  const isMostly = (trials: Trials['head']) =>
    mean(trials.map(({ isSaturated }) => Number(isSaturated === true))) >= 0.5;
  const side = (['head', 'base'] as const).find((each) => isMostly(all[each]));
  return side && `the fixed rate saturated the ${side}`;
}

function crossingText({ base, head }: Trials, text: string): string {
  const ofHead = `the head crossed the script's threshold "${text}" in ${crossings(head, text)} of ${head.length} trials`;
  return `${ofHead}, and the base in ${crossings(base, text) || 'none'}`;
}

/** @param grown what has grown without failing. It comes first, so that no reader and no shortened line misses it. */
function passText(judged: readonly Measure[], routes: readonly RouteResult[], grown: readonly string[]): string {
  const { totals, ofRoutes } = Object.groupBy(judged, (each) => (isRoute(each) ? 'ofRoutes' : 'totals'));
  const most = (some: readonly Measure[]) => percent(Math.max(0, ...some.map(({ upper }) => upper)));
  const bounds = [
    totals ? `${listNames(totals)} ${totals.length === 1 ? 'is' : 'are'} at most ${most(totals)} worse` : [],
    ofRoutes ? `no judged route is more than ${most(ofRoutes)} slower` : [],
  ].flat();
  const unjudged = Object.entries({ new: 'new', gone: 'gone', rare: 'too rare to judge' }).flatMap(([status, word]) => {
    const { length } = routes.filter((route) => route.status === status);
    return length === 0 ? [] : [`${counted(length, 'route')} ${length === 1 ? 'is' : 'are'} ${word}`];
  });
  return [...grown, bounds.join(', and '), ...unjudged].join('; ');
}

function isRoute({ answers }: Measure): boolean {
  return answers !== undefined;
}
