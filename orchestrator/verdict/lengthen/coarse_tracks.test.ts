import { expect, test } from '@jest/globals';
import { withSpreadSteps } from './coarse_tracks.ts';
import { growthIn } from './growth.ts';
import { increments, Ticks, toTracks } from './tracks.ts';

const ticks = new Ticks({ fromMs: 1_800_000_000_000, toMs: 1_800_000_040_000, stepMs: 1000 });

function trackOf(name: string, valueAt: (second: number) => number) {
  const points = Array.from({ length: ticks.count }, (_, second) => [ticks.timeOf(second), valueAt(second)] as const);
  const series = { labels: { __name__: name }, points, histograms: [] };
  return toTracks(series, ticks, { isCounter: {}, rated: new Set() })[0]!;
}

const sampled = (second: number) => 100 + 15 * Math.floor((second + 8) / 15);

test('a container that uses one core does so in every tick, and not fifteen in some', () => {
  const spread = withSpreadSteps(trackOf('container_cpu_usage_seconds_total', sampled), ticks);
  expect(new Set(increments(spread, 0, 40))).toEqual(new Set([1]));
});

test('events stay where they are', () => {
  const track = trackOf('container_oom_events_total', sampled);
  expect(withSpreadSteps(track, ticks)).toBe(track);
});

test("three samples of a container's memory may be a warm-up, however much they rise", () => {
  const rising = (second: number) => sampled(second) - 90;
  const growthOf = (name: string, isOfCluster = true) =>
    growthIn([{ ...trackOf(name, rising), isOfCluster }], { from: 0, to: 40 }, 1000, false);
  expect(growthOf('container_memory_working_set_bytes').warmingUp.size).toBe(1);
  expect(growthOf('container_memory_working_set_bytes', false).warmingUp.size).toBe(0);
  expect(growthOf('process_resident_memory_bytes').warmingUp.size).toBe(0);
});
