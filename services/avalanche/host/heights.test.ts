import { expect, test } from '@jest/globals';
import { Heights } from './heights.ts';

test('a process lags when a third of the stake is so far ahead that its vertices would be void', () => {
  const heights = new Heights([1, 1, 1, 1]);
  heights.heard(1, 1_000_000);
  expect(heights.lagOf(0)).toBe(0);
  heights.heard(2, 30);
  expect([0, 21, 22, 40].map((height) => heights.lagOf(height))).toEqual([30, 9, 0, 0]);
});

test('the height of a process is unknown until it is heard, and does not fall with a late message', () => {
  const heights = new Heights([1, 1]);
  expect(heights.isKnown(1)).toBe(false);
  heights.heard(1, 0);
  expect(heights.isKnown(1)).toBe(true);
  heights.heard(1, 30);
  heights.heard(1, 5);
  expect(heights.lagOf(0)).toBe(30);
});
