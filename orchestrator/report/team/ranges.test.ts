import { expect, test } from '@jest/globals';
import { windowOf } from '../panels.ts';
import { filtered, fitted } from './ranges.ts';

test.each([
  ['chart', 'rate(a[5m]) + increase(a[5m])', 'rate(a[4s]) + increase(a[5m])'],
  [
    'chart',
    'rate(a[10s]) + increase(a[1s]) + max_over_time(a[1s])',
    'rate(a[10s]) + increase(a[4s]) + max_over_time(a[1s])',
  ],
  ['chart', 'max_over_time(rate(a[5m])[1h:1m])', 'max_over_time(rate(a[4s])[60s:1s])'],
  ['chart', 'rate(a{b="[5m]"}[5m] offset 1s', 'rate(a{b="[5m]"}[5m] offset 1s'],
  ['tile', 'rate(a{b="[5m]"}[5m])', 'rate(a{b="[5m]"}[60s])'],
  ['sharp', 'increase(a[1h]) / avg_over_time(b[5m:])', 'increase(a[4s]) / avg_over_time(b[4s:1s])'],
] as const)('in a run of a minute, for a %s, %s is %s', (fit, written, sent) => {
  expect(fitted(written, fit, 4000, windowOf(0, 60_000))).toBe(sent);
});

test('ad hoc filters go into each selector', () => {
  expect(filtered('rate(a[1m]) / b{c="d"}', ['e="f"'])).toBe('rate(a{e="f"}[1m]) / b{e="f", c="d"}');
});

test("`up` and `ALERTS` leave out Gameday's own series", () => {
  expect(filtered('ALERTS{alertstate="firing"}', [])).toBe('ALERTS{system!="gameday", alertstate="firing"}');
  expect(filtered('sum(up) + up{job="a"} + uptime', [])).toBe('sum(up{job!="gameday"}) + up{job="a"} + uptime');
});
