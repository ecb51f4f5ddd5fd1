/** Least squares by Levenberg and Marquardt, for a function that is slow and a little noisy. */

/** For the slopes: wide enough that noise does not decide them. */
const WIDTH = 0.35;
const ROUNDS = 6;
/** Tried in each round, from a bold step to a careful one. */
const DAMPINGS = [0.02, 0.1, 0.5, 2];

type Vector = readonly number[];

/** @returns the parameters with the least sum of squares that was seen, from all of them at 0 */
export async function leastSquares(count: number, errorsOf: (at: Vector) => Promise<Vector>): Promise<Vector> {
  let at: Vector = Array(count).fill(0);
  let errors = await errorsOf(at);
  for (let round = 0; round < ROUNDS; round++) {
    const from = at;
    const before = errors;
    const width = round % 2 === 0 ? WIDTH : -WIDTH;
    const slopes: Vector[] = [];
    for (const [place, value] of from.entries()) {
      const moved = await errorsOf(from.with(place, value + width));
      slopes.push(moved.map((error, i) => (error - before[i]!) / width));
    }
    for (const damping of DAMPINGS) {
      const rows = slopes.map((a, i) => [
        ...slopes.map((b, j) => dot(a, b) + (i === j ? damping : 0)),
        -dot(a, before),
      ]);
      const next = solve(rows).map((step, place) => from[place]! + step);
      const found = await errorsOf(next);
      if (dot(found, found) < dot(errors, errors)) [at, errors] = [next, found];
    }
  }
  return at;
}

function dot(a: Vector, b: Vector): number {
  return a.reduce((sum, value, i) => sum + value * b[i]!, 0);
}

/** By Gauss and Jordan. @param rows of a positive definite matrix, each with its right-hand side at the end; they are changed */
function solve(rows: number[][]): Vector {
  for (const [place, pivot] of rows.entries())
    for (const row of rows) {
      const factor = row === pivot ? 0 : row[place]! / pivot[place]!;
      for (const [column, value] of pivot.entries()) row[column]! -= factor * value;
    }
  return rows.map((row, place) => row.at(-1)! / row[place]!);
}
