import { expect, test } from '@jest/globals';
import { mean } from '../../model/statistics.ts';
import { commonPeriod, isAbrupt, lateTrendSlope, levelChanges, meanBounds, trendSlope } from './shapes.ts';

const row = (value: (place: number) => number | boolean, length = 30) =>
  Array.from({ length }, (_, place) => Number(value(place)));

test.each([
  ['an event every 7 places', [row((i) => i % 7 === 3)], 7],
  ['two rows', [row((i) => i % 3 === 0), row((i) => i % 4 === 0)], 12],
  ['one event', [row((i) => i === 12)], undefined],
  ['one long burst', [row((i) => i > 2 && i < 27)], undefined],
  ['events at any time', [row((i) => [2, 3, 11, 24].includes(i))], undefined],
])('the period of %s', (_, rows, period) => {
  expect(commonPeriod(rows)).toBe(period);
});

test('the true mean of every behaviour that repeats within the numbers is between the bounds', () => {
  for (let period = 2; period <= 30; period++) {
    for (let phase = 0; phase < period; phase++) {
      const numbers = row((i) => (i + phase) % period < 2);
      const [low, high] = meanBounds(numbers).map(({ from, to }) => mean(numbers.slice(from, to)));
      expect(low).toBeLessThanOrEqual(2 / period + 1e-9);
      expect(high).toBeGreaterThanOrEqual(2 / period - 1e-9);
    }
  }
});

test('a step is abrupt, and a ramp is not', () => {
  const changesAtOnce = (numbers: number[]) => isAbrupt(numbers, levelChanges(numbers)[0]!);
  expect(changesAtOnce(row((i) => i < 12))).toBe(true);
  expect(changesAtOnce(row((i) => i))).toBe(false);
});

test('a trend of the last seconds counts, unless it is the tooth of a saw', () => {
  expect(lateTrendSlope(row((i) => Math.min(0, 22 - i)))).toBeCloseTo(-1, 0);
  expect(lateTrendSlope(row((i) => i % 10))).toBe(0);
});

/** The resident memory of a sound Node.js server in its first 30 s under 50 requests a second, in MB. */
const WARMING_UP = `56 56.9 57.3 57.3 57.7 57.7 57.7 57.9 58 59.6 59.7 59.7 59.6 59.6 59.7 59.7 59.7 59.7 59.7 61.9 61.9
  61.9 61.9 61.9 61.9 62.3 67.2 67.2 67.2 67.2`;

test.each([
  ['a line', row((i) => 100 - 2 * i), -2],
  ['a line with noise', row((i) => i + ((i * 7) % 5)), 1],
  ['a staircase', row((i) => 10 * Math.floor((i + 5) / 10)), 1],
  ['noise', row((i) => (i * 7) % 5), 0],
  ['one step', row((i) => i >= 15), 0],
  ['a curve that levels off', row((i) => 1 - 0.9 ** i), 0],
  ['memory that grows in jumps', WARMING_UP.split(/\s+/).map(Number), 0],
])('the trend of %s', (_, numbers, slope) => {
  expect(trendSlope(numbers) || lateTrendSlope(numbers)).toBeCloseTo(slope, 1);
});
