import { expect, test } from '@jest/globals';
import { pollParameters, toleratedBy } from './parameters.ts';

test.each([
  [4, 3, 0, 1],
  [7, 6, 1, 1],
  [20, 17, 3, 3],
  [100, 82, 15, 18],
  [10_000, 8167, 1500, 1833],
])('of %i units one poll needs %i, which tolerates %i hostile or %i silent', (stake, alpha, hostile, silent) => {
  expect(pollParameters(stake).alphaAccepted).toBe(alpha);
  expect(toleratedBy(alpha, stake)).toEqual({ hostile, silent });
});

test.each([
  [4, 4, 1, 0],
  [150, 146, 45, 4],
  [10_000, 9667, 3000, 333],
])('of %i units %i confirm, which tolerates %i hostile or %i silent', (stake, alpha, hostile, silent) => {
  expect(pollParameters(stake).alphaConfirmed).toBe(alpha);
  expect(toleratedBy(alpha, stake)).toEqual({ hostile, silent });
});

test('the threshold is the least that leaves more than two thirds without the hostile votes, and all stake reaches it', () => {
  for (let stake = 1; stake <= 200; stake++)
    for (let hostile = 0; 3 * hostile < stake; hostile++) {
      const alpha = pollParameters(stake, hostile / stake).alphaAccepted;
      const isLeast = 3 * (alpha - hostile) > 2 * stake && 3 * (alpha - hostile - 1) <= 2 * stake;
      if (!isLeast || alpha > stake) throw new Error(`${alpha} for ${hostile} of ${stake}`);
      expect(toleratedBy(alpha, stake).hostile).toBe(hostile);
    }
});
