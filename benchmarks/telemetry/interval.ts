/** The mean of paired ratios, with its interval. */

/** Student's t for 95 % on one side, by degrees of freedom from 1. The last one serves for more. */
const T_95 = [6.314, 2.92, 2.353, 2.132, 2.015, 1.943, 1.895, 1.86, 1.833, 1.812, 1.796, 1.782, 1.771, 1.761, 1.753];

/** By how much the ratios exceed 1: the geometric mean, and bounds that hold with 95 % each. Needs two ratios. */
export function excess(ratios: readonly number[]): {
  readonly mean: number;
  readonly lower: number;
  readonly upper: number;
} {
  const logs = ratios.map(Math.log);
  const mean = logs.reduce((sum, each) => sum + each, 0) / logs.length;
  const variance = logs.reduce((sum, each) => sum + (each - mean) ** 2, 0) / (logs.length - 1);
  const margin = T_95[Math.min(logs.length - 1, T_95.length) - 1]! * Math.sqrt(variance / logs.length);
  return { mean: Math.expm1(mean), lower: Math.expm1(mean - margin), upper: Math.expm1(mean + margin) };
}
