import { expect, test } from '@jest/globals';
import { labelsOf, samplesOf, sumOf } from './text_format.ts';

const PAGE = String.raw`# HELP requests_total Requests 1
requests_total{route="/a b",code="200"} 3 1700000000000
requests_total{route="/x\"} 9\\\n",code="500"} 4
job:latency:p99 +Inf
`;

test('comments and timestamps are skipped, and a label may hold anything', () => {
  const samples = samplesOf(PAGE);
  expect(samples.map(({ name, value }) => [name, value])).toEqual([
    ['requests_total', 3],
    ['requests_total', 4],
    ['job:latency:p99', Number.POSITIVE_INFINITY],
  ]);
  expect(labelsOf(samples[1]!.series)).toEqual({ route: '/x"} 9\\\n', code: '500' });
});

test('a sum takes the series that are wanted', () => {
  expect(sumOf(samplesOf(PAGE), 'requests_total')).toBe(7);
  expect(sumOf(samplesOf(PAGE), 'requests_total', ({ code }) => code === '500')).toBe(4);
});
