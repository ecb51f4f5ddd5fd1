/** Fits lines to points, and tells how fast they grow. */
import { mean } from '../../../../orchestrator/index.ts';

export type Point = readonly [x: number, y: number];

export interface Fit {
  readonly points: readonly Point[];
  readonly slope: number;
  readonly intercept: number;
  readonly r2: number;
}

/** A line through two points always fits, so a fit needs three. */
const POINTS_MIN = 3;

/** Fits a line by least squares; undefined for too few points. */
export function fitLine(points: readonly Point[]): Fit | undefined {
  if (points.length < POINTS_MIN) return undefined;
  const meanX = mean(points.map(([x]) => x));
  const meanY = mean(points.map(([, y]) => y));
  const xy = mean(points.map(([x, y]) => (x - meanX) * (y - meanY)));
  const xx = mean(points.map(([x]) => (x - meanX) ** 2));
  const yy = mean(points.map(([, y]) => (y - meanY) ** 2));
  return { points, slope: xy / xx, intercept: meanY - (xy / xx) * meanX, r2: yy === 0 ? 1 : xy ** 2 / (xx * yy) };
}

/** Returns the largest y / x of the later points, divided by that of the first. Below 1, y grows more slowly than x at every size. */
export function relativeGrowth({ points }: Fit): number {
  const [first, ...others] = points.toSorted(([a], [b]) => a - b).map(([x, y]) => y / x);
  return Math.max(...others) / first!;
}

/** For a fit against log N, returns the R² of a line against N itself. If that is higher, the growth is not logarithmic. */
export function linearRSquared({ points }: Fit): number {
  return fitLine(points.map(([x, y]) => [10 ** x, y]))!.r2;
}
