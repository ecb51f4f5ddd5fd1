/** Estimates the change from base to head as the mean log-ratio, with Student's confidence interval. */
import { mean } from '../../model/statistics.ts';
import { asCost, FIGURE_KEYS, FIGURES, type Figure } from '../figures.ts';
import type { Estimate, FigureResult, RouteAnswers, Side, Trial, Trials } from '../record.ts';

/** The chance that the truth lies beyond a bound. */
export const RISK = 0.05;

/**
 * The machine's variation from day to day, as a standard deviation. Paired trials cancel it; a comparison with a stored
 * run does not.
 */
const DRIFT = 0.05;

/** An estimate with the geometric mean of each side, and the number of pairs that have the value. */
export type Comparison = Estimate & Readonly<Record<Side | 'pairs', number>>;

/** Returns the one-sided critical value of Student's t, by Newton's method on the series of Abramowitz and Stegun 26.7.3 and 26.7.4. */
function criticalValue(degrees: number, risk: number): number {
  const isOdd = degrees % 2 === 1;
  let angle = 0;
  for (let step = 1; step > 1e-7; angle += step) {
    const cosine = Math.cos(angle);
    let term = isOdd ? cosine : 1;
    let series = 0;
    for (let power = Number(isOdd); power <= degrees - 2; power += 2) {
      series += term;
      term *= (cosine ** 2 * (power + 1)) / (power + 2);
    }
    const scale = isOdd ? 2 / Math.PI : 1;
    const within = scale * ((isOdd ? angle : 0) + Math.sin(angle) * series);
    step = (1 - 2 * risk - within) / ((scale * degrees * term) / cosine);
  }
  return Math.sqrt(degrees) * Math.tan(angle);
}

function variance(values: readonly number[]): number {
  const middle = mean(values);
  return values.reduce((sum, each) => sum + (each - middle) ** 2, 0) / (values.length - 1);
}

function interval(middle: number, squaredError: number, count: number, risk = RISK, lowerRisk = risk): Estimate {
  const margin = (chance: number) => criticalValue(count - 1, chance) * Math.sqrt(squaredError);
  return {
    change: Math.expm1(middle),
    lower: Math.expm1(middle - margin(lowerRisk)),
    upper: Math.expm1(middle + margin(risk)),
  };
}

/** Estimates the change from at least two log-ratios. */
export function estimateFromLogRatios(logs: readonly number[], risk = RISK, lowerRisk = risk): Estimate {
  return interval(mean(logs), variance(logs) / logs.length, logs.length, risk, lowerRisk);
}

/** Compares a cost, which is worse if it is higher. Returns undefined unless two pairs have it. */
export function compareCost(
  trials: Trials,
  costOf: (trial: Trial) => number | undefined,
  risk = RISK,
  lowerRisk = risk,
): Comparison | undefined {
  const has = (trial: Trial) => costOf(trial)! > 0;
  const logs = (own: readonly Trial[], others: readonly Trial[]) =>
    own
      .filter((trial, pair) => has(trial) && (!trials.isPaired || has(others[pair]!)))
      .map((trial) => Math.log(costOf(trial)!));
  const base = logs(trials.base, trials.head);
  const head = logs(trials.head, trials.base);
  if (head.length < 2 || base.length === 0) return undefined;
  const typical = { base: Math.exp(mean(base)), head: Math.exp(mean(head)), pairs: head.length };
  if (trials.isPaired) {
    const ratios = head.map((each, pair) => each - base[pair]!);
    return { ...typical, ...estimateFromLogRatios(ratios, risk, lowerRisk) };
  }
  // A single stored trial is assumed to have the variance of the new ones.
  const ofBase = variance(base.length > 1 ? base : head) / base.length;
  const squaredError = ofBase + variance(head) / head.length + DRIFT ** 2;
  return { ...typical, ...interval(mean(head) - mean(base), squaredError, head.length, risk, lowerRisk) };
}

/** @param part a route or a service, in place of the total */
export function costOfFigure(figure: Figure, part?: string): (trial: Trial) => number {
  return (trial) => asCost(FIGURES[figure], (part === undefined ? trial[figure] : trial.parts?.[figure]?.[part])!);
}

/** Returns undefined unless most pairs have the figure. */
export function compareFigure(
  trials: Trials,
  { figure, part }: { readonly figure: Figure; readonly part?: string | undefined },
  risk = RISK,
  lowerRisk = risk,
): FigureResult | undefined {
  const found = compareCost(trials, costOfFigure(figure, part), risk, lowerRisk);
  if (found === undefined || 2 * found.pairs <= trials.head.length) return undefined;
  const { pairs: _, base, head, ...estimate } = found;
  return { figure, base: asCost(FIGURES[figure], base), head: asCost(FIGURES[figure], head), ...estimate };
}

export function compareFigures(trials: Trials): FigureResult[] {
  return FIGURE_KEYS.flatMap((figure) => compareFigure(trials, { figure }) ?? []);
}

export function mergeRounds(rounds: readonly Trials[]): Trials {
  const { isPaired = true, base = [] } = rounds[0] ?? {};
  return {
    isPaired,
    base: isPaired ? rounds.flatMap((round) => round.base) : base,
    head: rounds.flatMap(({ head }) => head),
  };
}

/** Returns the chance that the head gets at least this many of all errors if the sides are equal: Fisher's exact test. */
export function chanceOfMoreErrors(base: RouteAnswers, head: RouteAnswers): number {
  const logFactorials = [0];
  for (let count = 1; count <= base.all + head.all; count++)
    logFactorials.push(logFactorials[count - 1]! + Math.log(count));
  const logChoices = (all: number, some: number) =>
    logFactorials[all]! - logFactorials[some]! - logFactorials[all - some]!;
  const errors = base.failed + head.failed;
  let chance = 0;
  for (let own = head.failed; own <= Math.min(errors, head.all); own++)
    chance += Math.exp(
      logChoices(head.all, own) + logChoices(base.all, errors - own) - logChoices(base.all + head.all, errors),
    );
  return chance;
}
