import { expect, test } from '@jest/globals';
import type { Grid } from '../../model/verdict.ts';
import { promGrid } from '../panels.ts';
import { liveWindow, RangeCache } from './range_cache.ts';

/** A Prometheus with a series whose samples are 5 s late, and another one that ends at 100 s. */
function setUp() {
  const clock = { now: 0, points: 0 };
  const answer = ({ fromMs, toMs, stepMs }: Grid) => {
    const times = Array.from({ length: (toMs - fromMs) / stepMs + 1 }, (_, place) => fromMs + place * stepMs);
    return [
      { labels: { name: 'late' }, points: times.map((at) => [at, at <= clock.now - 5000 ? at : -1] as const) },
      { labels: { name: 'ends' }, points: times.filter((at) => at <= 100_000).map((at) => [at, 1] as const) },
    ].flatMap((series) => (series.points.length > 0 ? [{ ...series, histograms: [] }] : []));
  };
  const queryRange = async (_: string, grid: Grid) => {
    clock.points += (grid.toMs - grid.fromMs) / grid.stepMs + 1;
    return answer(grid);
  };
  return { clock, answer, cache: new RangeCache({ queryRange }, 10_000, () => clock.now) };
}

test('answers as Prometheus does while the range grows, slides, and jumps back and forth', async () => {
  const { clock, answer, cache } = setUp();
  const ranges = [
    [0, 50],
    [0, 51],
    [0, 60],
    [30, 120],
    [40, 45],
    [10, 130],
    [110, 140],
    [170, 200],
  ];
  for (const [from = 0, to = 0] of ranges) {
    clock.now = Math.max(clock.now, to * 1000);
    const grid = { fromMs: from * 1000, toMs: to * 1000, stepMs: 1000 };
    expect(await cache.queryRange('x', grid)).toEqual(answer(grid));
  }
});

test('a chart of six hours has at most 600 steps, and an update asks for at most one point', async () => {
  const { clock, cache } = setUp();
  const update = async (now: number) => {
    Object.assign(clock, { now, points: 0 });
    await cache.queryRange('x', promGrid(liveWindow({ from: 1234, to: now }, now, 1000)));
    return clock.points;
  };
  const start = 6 * 3_600_000;
  expect(await update(start)).toBe(338);
  const later: number[] = [];
  for (let second = 1; second <= 130; second += 1) later.push(await update(start + second * 1000));
  expect(Math.max(...later)).toBe(1);
});

test('does not keep what depends on the end of the range', async () => {
  const { clock, cache } = setUp();
  clock.now = 500_000;
  for (const toMs of [9000, 9000]) await cache.queryRange('x @ end()', { fromMs: 0, toMs, stepMs: 1000 });
  expect(clock.points).toBe(20);
});
