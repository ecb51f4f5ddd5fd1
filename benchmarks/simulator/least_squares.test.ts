import { expect, test } from '@jest/globals';
import { leastSquares } from './least_squares.ts';

test('it finds the factors of a curve from points on it', async () => {
  const curve = ([a = 0, b = 0]: readonly number[], x: number) => Math.log(Math.exp(a) + Math.exp(b) * x);
  const found = await leastSquares(2, async (at) => [0, 1, 5, 20].map((x) => curve(at, x) - curve([0.7, -0.5], x)));
  expect(found).toEqual([expect.closeTo(0.7, 2), expect.closeTo(-0.5, 2)]);
});
