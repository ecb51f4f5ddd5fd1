import { expect, test } from '@jest/globals';
import type { MatrixSeries } from '../../programs/prometheus/api.ts';
import type { WrittenSample } from '../../programs/prometheus/remote_write.ts';
import { continuedSeries } from './timeline.ts';
import { Ticks, toTracks } from './tracks.ts';

const START_MS = 1_800_000_000_000;
const TICKS = new Ticks({ fromMs: START_MS, toMs: START_MS + 3000, stepMs: 1000 });

/** Plays the three ticks after the first, and then repeats them twice. */
function continued(series: Partial<MatrixSeries>, isCounter = {}): readonly WrittenSample[] {
  const whole = { labels: { __name__: 'x' }, points: [], histograms: [], ...series };
  const tracks = toTracks(whole, TICKS, { isCounter, rated: new Set() });
  const window = { from: 0, to: 3 };
  const reading = { kind: 'period' as const, window, scrapedAt: 3, slopes: new Map(), isPeriodic: true };
  const segments = [
    { window, ticks: 3 },
    { window, ticks: 6, reading },
  ];
  const timeline = { segments, tickMs: 1000, startMs: 0, clockAt: 0, scrapedAtMs: 0 };
  return continuedSeries(tracks, timeline, 'longer:', () => 1000)[0]!.samples;
}

function values(name: string, measured: readonly (number | null)[], isCounter = {}): (number | string)[] {
  const points = measured.flatMap((value, tick) => (value === null ? [] : [[TICKS.timeOf(tick), value] as const]));
  const samples = continued({ labels: { __name__: name }, points }, isCounter);
  return samples.map((sample) => ('value' in sample ? sample.value : 'stale'));
}

test.each([
  ['a counter repeats its increments', 'a_total', [5, 6, 6, 8], [6, 6, 8, 9, 9, 11, 12, 12, 14]],
  ['a counter repeats its reset', 'a_total', [5, 7, 1, 2], [7, 1, 2, 4, 1, 2, 4, 1, 2]],
  ['a counter that began late stays', 'a_total', [null, null, 1, 1], [1, 1, 1, 2, 2, 2, 3, 3]],
  ['a gauge repeats its values', 'a', [5, 6, 6, 8], [6, 6, 8, 6, 6, 8, 6, 6, 8]],
  ['a gap gets a stale marker', 'a', [1, 1, null, 1], [1, 'stale', 1, 1, 'stale', 1, 1, 'stale', 1]],
])('%s', (_, name, measured, expected) => {
  expect(values(name, measured)).toEqual(expected);
});

test('the scraped type counts more than the name', () => {
  expect(values('open_total', [1, 2, 3, 4], { open_total: false }).at(-1)).toBe(4);
  expect(values('served', [1, 2, 3, 4], { served: true }).at(-1)).toBe(10);
});

test('a timestamp is set again in each repetition, and only then', () => {
  const now = START_MS / 1000;
  const seconds = values('last_run', [now - 50, now - 50, now + 2, now + 2]).map((value) => Number(value) - now);
  expect(seconds).toEqual([-50, 2, 2, 2, 5, 5, 5, 8, 8]);
});

test('a native histogram repeats the increments of its count, its sum and each bucket', () => {
  const histograms = [0, 1, 2, 3].map((tick) => {
    const slow = tick < 3 ? [] : [[0, '2', '4', '1'] as const];
    const buckets = [[0, '0.5', '1', String(tick + 1)] as const, ...slow];
    const histogram = { count: String(tick + 1 + slow.length), sum: String(tick + 1 + 3 * slow.length), buckets };
    return [TICKS.timeOf(tick), histogram] as const;
  });
  expect(continued({ histograms }).at(-1)).toMatchObject({
    histogram: { count: 13, sum: 19, positiveCounts: [10, 3] },
  });
});
