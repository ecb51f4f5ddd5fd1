import { expect, test } from '@jest/globals';
import { Heights } from './heights.ts';

test('a process lags when a third of the stake is so far ahead that its vertices would be void', () => {
  const heights = new Heights([1, 1, 1, 1]);
  heights.heard(1, 1_000_000);
  expect(heights.lagOf(0)).toBe(0);
  heights.heard(2, 30);
  expect([0, 21, 22, 40].map((height) => heights.lagOf(height))).toEqual([30, 9, 0, 0]);
});
