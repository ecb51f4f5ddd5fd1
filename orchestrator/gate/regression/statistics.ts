/** Estimates the change from base to head as the mean log-ratio, with Student's confidence interval. */
import { mean } from '../../model/statistics.ts';
import { type Estimate, FIGURES, type Figure, type FigureResult, type Trial, type Trials } from '../record.ts';

/** One-sided critical values of Student's t, by degrees of freedom from 1. The last value is used for any more. */
const T = {
  95: [6.314, 2.92, 2.353, 2.132, 2.015, 1.943, 1.895, 1.86, 1.833, 1.812, 1.796, 1.782, 1.771, 1.761, 1.753],
  99: [31.821, 6.965, 4.541, 3.747, 3.365, 3.143, 2.998, 2.896, 2.821, 2.764, 2.7181, 2.681, 2.65, 2.624, 2.602],
};
export type Confidence = keyof typeof T;

/**
 * The machine's variation from day to day, as a standard deviation. Paired trials cancel it; a comparison with a stored
 * run does not.
 */
const DRIFT = 0.05;

function variance(values: readonly number[]): number {
  const middle = mean(values);
  return values.reduce((sum, each) => sum + (each - middle) ** 2, 0) / (values.length - 1);
}

function interval(middle: number, squaredError: number, count: number, confidence: Confidence): Estimate {
  const margin = (T[confidence][count - 2] ?? T[confidence].at(-1)!) * Math.sqrt(squaredError);
  return { change: Math.expm1(middle), lower: Math.expm1(middle - margin), upper: Math.expm1(middle + margin) };
}

/** Estimates the change from at least two log-ratios. */
export function estimateFromLogRatios(logs: readonly number[], confidence: Confidence = 95): Estimate {
  return interval(mean(logs), variance(logs) / logs.length, logs.length, confidence);
}

export function estimate(trials: Trials, figure: Figure | 'control', confidence: Confidence = 95): Estimate {
  const cost = (trial: Trial) => Math.log(trial[figure]!) * (figure === 'throughput' ? -1 : 1);
  const base = trials.base.map(cost);
  const head = trials.head.map(cost);
  if (trials.isPaired)
    return estimateFromLogRatios(
      head.map((each, pair) => each - base[pair]!),
      confidence,
    );
  // A single stored trial is assumed to have the variance of the new ones.
  const ofBase = variance(base.length > 1 ? base : head) / base.length;
  return interval(mean(head) - mean(base), ofBase + variance(head) / head.length + DRIFT ** 2, head.length, confidence);
}

/** Returns the figures that every trial has. */
export function commonFigures({ base, head }: Trials): Figure[] {
  return FIGURES.filter((figure) => [...base, ...head].every((trial) => trial[figure]! > 0));
}

export function mergeRounds(rounds: readonly Trials[]): Trials {
  const [{ isPaired, base }] = rounds as [Trials];
  return {
    isPaired,
    base: isPaired ? rounds.flatMap((round) => round.base) : base,
    head: rounds.flatMap(({ head }) => head),
  };
}

export function compareFigures(trials: Trials): FigureResult[] {
  return commonFigures(trials).map((figure) => {
    const typical = (side: readonly Trial[]) => Math.exp(mean(side.map((trial) => Math.log(trial[figure]!))));
    return { figure, base: typical(trials.base), head: typical(trials.head), ...estimate(trials, figure) };
  });
}
