import { expect, test } from '@jest/globals';
import { fittedRate } from './peak.ts';

test.each([
  ['serves the step', 3200, 8.2, 100],
  ['refuses half of it', 1600, 8, 50],
  ['takes twice as long for it', 3200, 16, 50],
  ['serves nothing', 0, 8, 25],
])('a system that %s gets its share of the rate, and at least a quarter', (_, succeeded, seconds, rate) => {
  expect(fittedRate(100, { ratePerSecond: 400, planned: 3200, succeeded, failed: 3200 - succeeded, seconds })).toBe(
    rate,
  );
});
