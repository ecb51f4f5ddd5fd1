import { expect, test } from '@jest/globals';
import { areaOf, type Levels, levelAt, withSpikes } from './levels.ts';

const ramp: Levels = [
  [1000, 0],
  [11_000, 10],
  [21_000, 10],
];

test('spikes multiply a load while they last, also on a ramp and across a corner, and each other where they overlap', () => {
  const spikes = [
    { atMs: 6000, forMs: 10_000, factor: 3 },
    { atMs: 14_000, forMs: 4000, factor: 2 },
  ];
  const levels = withSpikes(ramp, spikes);
  const at = [500, 5000, 7000, 12_000, 15_000, 17_000, 19_000, 22_000];
  expect(at.map((ms) => levelAt(levels, ms))).toEqual([0, 4, 18, 30, 60, 20, 10, 0]);
  expect(areaOf(levels)).toBe(12.5 + 112.5 + 90 + 120 + 40 + 30);
});

test('a spike outside a load does not lengthen it', () => {
  expect(withSpikes(ramp, [{ atMs: 30_000, forMs: 1000, factor: 5 }])).toEqual(ramp);
});
