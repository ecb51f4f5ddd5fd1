import { expect, jest, test } from '@jest/globals';
import { sampleParser } from './samples.ts';

const point = (metric: string, time: string) =>
  JSON.stringify({ metric, type: 'Point', data: { time, value: 3, tags: null } });

test.each([
  ['1970-01-01T01:00:02.003999+01:00', 2003.999],
  ['1970-01-01T00:00:02.5Z', 2500],
  ['1970-01-01T00:00:02Z', 2000],
])('the time %s keeps its fractions', (time, at) => {
  const sample = { metric: 'vus', at: expect.closeTo(at, 6), value: 3, tags: {}, metadata: {} };
  expect(sampleParser()(point('vus', time))).toEqual(sample);
});

test('other metrics, descriptions and damaged lines are no samples', () => {
  const describe = jest.fn();
  const time = '1970-01-01T00:00:02Z';
  const data = { type: 'gauge', contains: 'default', thresholds: ['value<9', { threshold: 'value>0' }] };
  const lines = [
    point('vus_max', time),
    point('vus', time).slice(0, -3),
    JSON.stringify({ type: 'Metric', data, metric: 'vus' }),
    '',
  ];
  expect(lines.map(sampleParser('vus|checks', describe))).toEqual(lines.map(() => undefined));
  expect(describe.mock.calls).toEqual([
    [{ metric: 'vus', type: 'gauge', isTime: false, thresholds: ['value<9', 'value>0'] }],
  ]);
});
