import { expect, test } from '@jest/globals';
import { parseExpression } from '../expression.ts';
import { type Reading, shortened } from './shorten.ts';

function text(promql: string, reading: Reading = 'paced'): string {
  return shortened(parseExpression(promql), { factor: 60, scrapeMs: 1000, stepMs: 1000 }, reading).text;
}

test.each([
  ['rate(x{a="[5m]"}[10m] offset 1h) > 600', 'rate(x{a="[5m]"}[10s] offset 60s) > 600'],
  ['rate(x[1m]) + rate(x[2s]) + x offset -10m', 'rate(x[4s]) + rate(x[2s]) + (x offset -10s)'],
  ['max_over_time(x[1h:30s]) + max_over_time(x[2 * 1h:])', 'max_over_time(x[60s:1s]) + max_over_time(x[120s:])'],
  ['histogram_quantile(0.9, increase(x[10m]))', 'histogram_quantile(0.9, increase(x[10s]))'],
  ['increase(x[10m]) + changes(x[1m])', '(increase(x[10s]) * 60) + (changes(x[4s]) * 15)'],
  ['x - (x offset 10m)', '((x - (x offset 10s)) * 60)'],
  ['rate(x[5m]) - rate(x[5m] offset 10m)', 'rate(x[5s]) - rate(x[5s] offset 10s)'],
  ['sum_over_time(x[1h:5m])', 'sum_over_time(x[60s:5s])'],
])('%s becomes %s', (written, expected) => {
  expect(text(written)).toBe(expected);
});

test('read as steady, only the lowest rate of a counter goes on', () => {
  expect(text('changes(x[10m]) + (x - (x offset 10m))', 'steady')).toBe('changes(x[10s]) + (x - (x offset 10s))');
  expect(text('increase(x[10m] offset 1h)', 'steady')).toContain(
    '(increase(x[10s] offset 60s) * 0.9) + min_over_time(irate(x[10s])[10s:1s] offset 60s) * 591',
  );
});
