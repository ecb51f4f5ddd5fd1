import { expect, test } from '@jest/globals';
import { cadenceMs, slowestCadenceMs } from './observed.ts';

test('how often there is a sample, as a person would have configured it', () => {
  expect(cadenceMs([0, 15_001, 29_998, 45_003, 105_000])).toBe(15_000);
  expect(cadenceMs([0, 248, 500, 751])).toBe(300);
  expect(cadenceMs([7])).toBeNull();
  // Two samples far apart do not speak for a series that has many.
  expect(
    slowestCadenceMs([
      [0, 90_000],
      [0, 15_000, 30_000, 45_000, 60_000],
    ]),
  ).toBe(15_000);
  expect(slowestCadenceMs([[0, 30_000], [1]])).toBe(30_000);
  expect(slowestCadenceMs([[1], []])).toBeNull();
});
