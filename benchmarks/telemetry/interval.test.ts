import { expect, test } from '@jest/globals';
import { excess } from './interval.ts';

test('ten ratios whose logarithms have the mean 0.02 and the standard error 0.01', () => {
  const { mean, lower, upper } = excess(Array.from({ length: 10 }, (_, place) => Math.exp(place % 2 ? 0.05 : -0.01)));
  expect([mean, lower, upper].map((each) => Math.log1p(each).toFixed(5))).toEqual(['0.02000', '0.00167', '0.03833']);
});
