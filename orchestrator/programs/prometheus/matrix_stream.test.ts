import { expect, test } from '@jest/globals';
import { withoutInnerSeries } from './matrix_stream.ts';

async function read(text: string, chunkBytes: number) {
  const bytes = Buffer.from(text);
  async function* chunks() {
    for (let at = 0; at < bytes.length; at += chunkBytes) yield bytes.subarray(at, at + chunkBytes);
  }
  const inner: unknown[] = [];
  return { rest: await withoutInnerSeries(chunks(), (json) => inner.push(JSON.parse(json))), inner };
}

const answer = (result: readonly object[]) => JSON.stringify({ status: 'success', data: { result }, warnings: ['w'] });

test.each([1, 7, 10_000])(
  'series are handed over whole from chunks of %d bytes, whatever their labels',
  async (size) => {
    const series = ['a', ',{"metric":{', 'größe €', 'z'].map((metric) => ({ metric: { metric }, values: [[1, '2']] }));
    expect(await read(answer(series), size)).toEqual({
      rest: answer([series[0]!, series[3]!]),
      inner: series.slice(1, 3),
    });
  },
);

test.each([answer([]), answer([{ metric: {} }]), 'Bad Gateway'])('%s is returned as it is', async (text) => {
  expect(await read(text, 5)).toEqual({ rest: text, inner: [] });
});
