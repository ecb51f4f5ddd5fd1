import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../basics/testing/folders.ts';
import { RequestReader, RequestWriter } from '../../orchestrator/inputs/requests/file.ts';
import { RequestTally } from '../../orchestrator/model/requests/tally.ts';
import { repeated, repeatRequests } from './lengthen.ts';

const series = (__name__: string, ...seconds: number[]) => ({
  labels: { __name__ },
  points: seconds.map((second) => [second * 1000, second] as const),
  histograms: [],
});
const folder = folderForEachTest();
const repetition = { at: 100_000, times: 2 };

test('the period before a moment is repeated, and the end stays where it is', () => {
  expect(repeated(series('x', 90, 96, 101), repetition)).toEqual([
    { timeMs: 80_000, value: 90 },
    { timeMs: 86_000, value: 96 },
    { timeMs: 91_000, value: 96 },
    { timeMs: 96_000, value: 96 },
    { timeMs: 101_000, value: 101 },
  ]);
});

test('the requests are repeated like the series', async () => {
  const writer = new RequestWriter(folder);
  for (const to of [90_000, 96_000, 101_000])
    writer.add({ kind: 'http', tags: {}, startedAt: to, from: to, to, tally: new RequestTally(1) });
  writer.flush({});
  await repeatRequests(folder, repetition);
  const times: number[] = [];
  await new RequestReader(folder).read(({ startedAt }) => void times.push(startedAt / 1000));
  expect(times).toEqual([80, 86, 91, 96, 101]);
});

test('an alert ends in each period', () => {
  const ends = repeated(series('ALERTS', 96, 97), repetition).filter((sample) => 'stale' in sample);
  expect(ends.map(({ timeMs }) => timeMs)).toEqual([88_000, 93_000, 98_000]);
});
