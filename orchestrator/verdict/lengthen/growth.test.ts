import { expect, test } from '@jest/globals';
import { growthIn } from './growth.ts';
import { Ticks, toTracks } from './tracks.ts';

const START_MS = 1_800_000_000_000;
const TICKS = new Ticks({ fromMs: START_MS, toMs: START_MS + 8000, stepMs: 1000 });

function possibleSlopes(values: readonly number[], keepsTrends: boolean): number[] {
  const points = values.map((value, tick) => [TICKS.timeOf(tick), value] as const);
  const series = { labels: { __name__: 'lag' }, points, histograms: [] };
  const tracks = toTracks(series, TICKS, { isCounter: {}, rated: new Set() });
  return [...growthIn(tracks, { from: 0, to: 8 }, 1000, keepsTrends).possible.values()];
}

test('for a rule that asks about trends, a gauge that rose in one or two steps may go on', () => {
  const steps = [2, 2, 2, 2, 2, 3, 4, 4, 4];
  expect(possibleSlopes(steps, true)).toEqual([0.25]);
  expect(possibleSlopes(steps, false)).toEqual([]);
});

test('a gauge that levelled off early, or fell back, has no trend', () => {
  expect(possibleSlopes([1, 2, 3, 4, 4, 4, 4, 4, 4], true)).toEqual([]);
  expect(possibleSlopes([1, 2, 2, 5, 2, 2, 3, 3, 3], true)).toEqual([]);
});
