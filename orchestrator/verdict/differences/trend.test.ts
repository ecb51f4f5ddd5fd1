import { expect, test } from '@jest/globals';
import { trendOf } from './trend.ts';

const over = (valueAt: (place: number) => number) => Array.from({ length: 120 }, (_, place) => valueAt(place));
/** Noise between 0 and 1 that is the same in every run. */
const noise = (place: number) => Math.abs(Math.sin(place * 12.9898) * 43758.5453) % 1;

test.each<[string, (place: number) => number]>([
  ['a straight line', (t) => 100 + 2 * t],
  ['a line under noise', (t) => 100 + 2 * t + 30 * noise(t)],
  ['a line after a warm-up', (t) => 1000 * (1 - Math.exp(-t / 5)) + 2 * t],
  ['a line under a saw', (t) => 2 * t + 15 * (t % 17)],
  ['stairs', (t) => 32 * Math.floor(t / 16)],
  ['a line that begins late', (t) => Math.max(0, 2 * (t - 30))],
])('%s grows', (_, valueAt) => {
  expect(trendOf(over(valueAt))!.slope).toBeGreaterThan(1.7);
  expect(trendOf(over(valueAt))!.slope).toBeLessThan(2.3);
});

test.each<[string, (place: number) => number]>([
  ['a level', () => 100],
  ['a warm-up', (t) => 1000 * (1 - Math.exp(-t / 20))],
  ['a cache of random keys', (t) => 1000 * (1 - Math.exp(-t / 120))],
  ['a cache that is full after half of the time', (t) => Math.min(t, 60)],
  ['a cache that is full shortly before the end', (t) => Math.min(t, 105) + noise(t) / 100],
  ['a cache that is full, and dips once', (t) => Math.min(t, 80) - Number(t === 82) * 3],
  ['a short saw', (t) => 10 * (t % 7)],
  ['a saw with a long last tooth', (t) => 10 * (t % 61)],
  ['a saw that has fallen once, early', (t) => 10 * (t < 30 ? t + 70 : t - 30)],
  ['one step', (t) => (t < 90 ? 100 : 500)],
  ['two steps', (t) => 100 * Math.floor(t / 50)],
  ['a burst at the end', (t) => Math.max(0, 50 * (t - 100))],
  ['a fall', (t) => 1000 - t],
])('%s does not', (_, valueAt) => {
  expect(trendOf(over(valueAt))).toBeUndefined();
});

test('a few values have no trend', () => {
  expect(trendOf([1, 2, 3, 4, 5])).toBeUndefined();
});
