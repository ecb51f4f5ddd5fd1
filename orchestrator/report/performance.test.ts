import { expect, test } from '@jest/globals';
import { describeSaturation } from './saturation.ts';

const ramp = (served: number[], used = {}) =>
  served.map((each, i) => ({
    offered: 100 * (i + 1),
    served: each,
    processors: 0.3,
    cores: 0.2,
    fsync: 0.001,
    ...used,
  }));

test('a ramp that never saturates says what to do; a slow start is no bend', () => {
  expect(describeSaturation(ramp([60, 200, 295]))).toBe(
    'The system kept up to the end, at 295/s. Raise the rate to find its limit.',
  );
});

test.each([
  [{ processors: 0.99, fsync: 0.2 }, 'The CPU'],
  [{ fsync: 0.2 }, 'The disk'],
  [{ cores: 1 }, 'One process'],
  [{}, 'Neither'],
])('the bend names the resource: %j', (used, resource) => {
  expect(describeSaturation(ramp([100, 200, 230, 210], used))).toContain(
    `at a load of 300/s; its peak is 230/s. ${resource}`,
  );
});

test('processors that run out just after the bend are the limit', () => {
  const periods = ramp([100, 200, 230, 210]).map((period, index) => ({ ...period, processors: 0.7 + index / 11 }));
  expect(describeSaturation(periods)).toContain('The CPU was the bottleneck: 97 %');
});

test('a slow disk at the bend is the limit, whatever follows', () => {
  const periods = ramp([100, 200, 230, 210]).map((period, index) => ({
    ...period,
    ...(index === 3 ? { processors: 1 } : { fsync: 0.2 }),
  }));
  expect(describeSaturation(periods)).toContain('The disk');
});
