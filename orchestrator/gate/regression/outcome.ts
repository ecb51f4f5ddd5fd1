/** Turns the rule's result into pass, fail or inconclusive. A silent rule is a pass only when the data could have shown a regression. */

import { mean } from '../../model/statistics.ts';
import type { Estimate, Figure, SystemResult, Trials } from '../record.ts';
import { observation } from './observation.ts';
import { commonFigures, compareFigures, estimate, mergeRounds } from './statistics.ts';

export const RULE = 'RegressionOver10Percent';

const UPPER_MAX = 0.15;
/** The largest mean share of all processors that other programs may use. */
const OTHERS_MAX = 0.2;
/** The largest change of the control figure between the base and the head. */
const CONTROL_CHANGE_MAX = 0.1;
/**
 * The largest factor by which the control figure may differ between the two halves of the trials. In recorded A/A pairs it differs
 * by 2.1, and taking turns cancels that.
 */
const CONTROL_FACTOR_MAX = 2.5;

export const FIGURE_NAMES: Readonly<Record<Figure, string>> = {
  throughput: 'throughput',
  cpu: 'CPU time per operation',
  p50: 'median latency',
  p95: 'p95 latency',
  mean: 'mean latency',
};

export const percent = (ratio: number) => `${(100 * ratio).toFixed(1)}%`;
export const isCleared = ({ upper }: Estimate) => upper < UPPER_MAX;
/** The p95 of a few seconds is not judged: it varies too much for a limit of 10 %. */
export const isJudged = (figure: Figure) => figure !== 'p95';
export const judgedFigures = (trials: Trials) => commonFigures(trials).filter(isJudged);

/** Returns why the machine, and not the code, may explain the figures, or undefined if it was quiet. */
export function disturbance(trials: Trials): string | undefined {
  const others = Math.max(...[trials.base, trials.head].map((side) => mean(side.map((trial) => trial.others ?? 0))));
  if (others > OTHERS_MAX) return `other programs used ${percent(others)} of the processors`;
  // Without control figures the results below are NaN.
  const times = trials.head.map(({ control }) => control!);
  const halves = [times.slice(0, times.length >> 1), times.slice(times.length >> 1)].map((half) => Math.min(...half));
  const factor = Math.max(...halves) / Math.min(...halves);
  if (factor > CONTROL_FACTOR_MAX)
    return `the time for a fixed computation changed by ${percent(factor - 1)} during the gate`;
  const { change, lower, upper } = estimate(trials, 'control');
  const hasMoved = Math.abs(change) > CONTROL_CHANGE_MAX && (lower > 0 || upper < 0);
  return hasMoved
    ? `a fixed computation took ${percent(Math.abs(change))} ${change > 0 ? 'more' : 'less'} time for the head`
    : undefined;
}

/** Whether a result belongs in the history. Results with wide bounds do: leaving them out would hide drift. */
export function isUndisturbed({ result, rounds, doubts }: SystemResult): boolean {
  if (doubts !== undefined) return false;
  if (result !== 'inconclusive') return result === 'pass' || result === 'fail';
  return disturbance(mergeRounds(rounds)) === undefined;
}

/** @param firing the figures for which the rule fires */
export function decideOutcome(
  rounds: readonly Trials[],
  firing: readonly Figure[],
): Pick<SystemResult, 'result' | 'reason' | 'figures'> {
  const all = mergeRounds(rounds);
  const figures = compareFigures(all);
  const judged = figures.filter(({ figure }) => isJudged(figure));
  const named = judged.map((result) => ({ ...result, name: FIGURE_NAMES[result.figure] }));
  const seen = observation(all, named);
  const inconclusive = (cause: string) =>
    ({ result: 'inconclusive', reason: seen === undefined ? cause : `${seen}; but ${cause}`, figures }) as const;
  const disturbed = disturbance(all);
  if (disturbed !== undefined) return inconclusive(`${disturbed}: repeat it on a quiet machine`);
  const saturated = (['head', 'base'] as const).find((side) => all[side].some((trial) => trial.isSaturated));
  const saturation = saturated && `the fixed rate saturated the ${saturated}, so latencies are not compared`;
  const unfinished = (['head', 'base'] as const).find((side) => all[side].some((trial) => trial.isCutShort));
  const [worst] = figures.filter(({ figure }) => firing.includes(figure)).sort((a, b) => b.change - a.change);
  if (worst !== undefined) {
    const found = `${RULE}: ${FIGURE_NAMES[worst.figure]} is ${percent(worst.change)} worse (at least ${percent(worst.lower)}), confirmed by a repeat`;
    return { result: 'fail', reason: saturation ? `${found}; ${saturation}` : found, figures };
  }
  if (unfinished)
    return inconclusive(`the ${unfinished} did not finish a load: it is very slow, or leaves requests unanswered`);
  if (saturation) return inconclusive(`${saturation}: repeat it`);
  const [widest] = judged.toSorted((a, b) => b.upper - a.upper);
  if (widest === undefined) return inconclusive('the two sides have no figure in common');
  if (isCleared(widest))
    return {
      result: 'pass',
      reason: `no judged figure is more than ${percent(Math.max(0, widest.upper))} worse`,
      figures,
    };
  const advice = all.isPaired ? 'measure longer with --pairs' : 'a commit as the base gives narrower bounds';
  return inconclusive(
    `${FIGURE_NAMES[widest.figure]} may be up to ${percent(widest.upper)} worse, and a pass needs less than 15%: ${advice}`,
  );
}

/** Missing evidence makes a pass inconclusive, and leaves a failure as it is. Each doubt is a message with advice. */
export function withDoubts<Outcome extends Pick<SystemResult, 'result' | 'reason'>>(
  outcome: Outcome,
  doubts: readonly string[],
): Outcome & Pick<SystemResult, 'doubts'> {
  if (doubts.length === 0) return outcome;
  const result = outcome.result === 'pass' ? 'inconclusive' : outcome.result;
  const link = outcome.result === 'inconclusive' ? 'and' : 'but';
  return { ...outcome, result, reason: `${outcome.reason}; ${link} ${doubts.join('; and ')}`, doubts };
}
