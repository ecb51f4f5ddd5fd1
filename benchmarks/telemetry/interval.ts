/** The mean of paired ratios, with its interval. */
import { estimateFromLogRatios } from '../../orchestrator/gate/index.ts';

/** By how much the ratios exceed 1: the geometric mean, and bounds that hold with 95 % each. Needs two ratios. */
export function excess(ratios: readonly number[]): {
  readonly mean: number;
  readonly lower: number;
  readonly upper: number;
} {
  const { change: mean, lower, upper } = estimateFromLogRatios(ratios.map(Math.log));
  return { mean, lower, upper };
}
