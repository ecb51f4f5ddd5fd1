import { expect, test } from '@jest/globals';
import type { FileRule } from './file.ts';
import { fitToInterval } from './scrape_interval.ts';

const fitRules = (...rules: FileRule[]) => fitToInterval([{ name: 'g', rules }], 15_000);
const fitted = (...rules: FileRule[]) => fitRules(...rules).groups[0]!.rules.at(-1)!;

test.each([
  ['rate(x[10s]) > 5', 'rate(x[1m]) > 5'],
  ['rate(x[5m] offset 1d) > 5', 'rate(x[5m] offset 1d) > 5'],
  ['x != on (name) y offset 5m', 'x != on (name) y offset 5m'],
  // Counts keep their pace.
  ['max by (job) (increase(x[20s])) >= 3', 'max by (job) (increase(x[1m])) >= 9'],
  ['-2 > delta(x[30s])', '-4 > delta(x[1m])'],
  ['count(increase(x[10s]) > 2) > 1', 'count(increase(x[1m]) > 12) > 1'],
  ['increase(x[10s]) > limit', '(increase(x[1m]) * 10 / 60) > limit'],
  ['(increase(x[10s]) > 0) / y > 2', '((increase(x[1m]) * 10 / 60) > 0) / y > 2'],
  // Whether anything happened is no count.
  ['increase(x[10s]) >= 1', 'increase(x[1m]) >= 1'],
  ['increase(x[10s]) > 0.5', 'increase(x[1m]) > 0.5'],
  ['delta(members[10s]) <= -1', 'delta(members[1m]) <= -1'],
  ['increase(cpu_seconds_total[10s]) >= 1', 'increase(cpu_seconds_total[1m]) >= 6'],
  ['sum(changes(x[10s])) > 0', 'sum(changes(x[1m])) > 0'],
  ['x - x offset 10s > 5', 'x - (x offset 30s) > 15'],
  ['(sum(x) - sum(x offset 10s)) / y > 5', '(((sum(x) - sum(x offset 30s)) * 10 / 30)) / y > 5'],
  ['max(x offset 1s) - on () group_right () x > 5', 'max(x offset 30s) - on () group_right () x > 5'],
  ['rate(x[10s]) > 2 * rate(x[10s] offset 10s)', 'rate(x[1m]) > 2 * rate(x[1m] offset 1m)'],
  ['max_over_time(rate(x[5s])[20s:5s]) > 1', 'max_over_time(rate(x[1m])[1m:5s]) > 1'],
  ['min_over_time(x[2m:]) > min_over_time(x[1h:])', 'min_over_time(x[2m:15s]) > min_over_time(x[1h:])'],
])('%s becomes %s', (expr, expected) => {
  const { groups, misfits } = fitRules({ alert: 'A', expr });
  expect([groups[0]!.rules[0]!.expr, misfits]).toEqual([expected, []]);
});

test('a recorded count keeps its unit, since others read it', () => {
  expect(fitted({ record: 'r', expr: 'increase(x[10s]) > 2' }).expr).toBe('(increase(x[1m]) * 10 / 60) > 2');
});

test.each([
  ['changes(x[20s]) > 2', '`changes(x[20s])` would mean something else over 60 s', 5000],
  ['count_over_time(x[8s]) < 6', '`count_over_time(x[8s])` would mean something else over 60 s', 2000],
  ['increase(x[20s]) == 1', '`increase(x[20s])` would mean something else over 60 s', 5000],
  ['x / (x offset 10s) > 2', '`x offset 10s` would mean something else over 30 s', 5000],
  ['rate(x[8s]) > 2 * rate(x[1m])', '`rate(x[8s])` and `rate(x[1m])` would become the same', 2000],
  ['short > 2 * rate(x[40s])', '`rate(x[40s])` and `rate(x[12s])` would become the same', 3000],
])('%s cannot be widened', (expr, because, intervalMsMax) => {
  const { misfits } = fitRules({ record: 'short', expr: 'rate(x[12s])' }, { alert: 'A', expr });
  expect(misfits).toEqual([{ rule: 'A', because, intervalMsMax }]);
});

test.each([
  ['x > 1', undefined, undefined],
  ['x > 1', '2s', '15s'],
  ['rate(x[10s]) > 1', '5s', '30s'],
  ['increase(x[30s]) > 0', '20s', '30s'],
  ['rate(x[10s]) > 1', '20s', '1m'],
  ['rate(x[10s]) > 1', '5m', '5m'],
  ['recorded > 1', '10s', '1m'],
])('%s for %s waits for %s', (expr, written, expected) => {
  expect(fitted({ record: 'recorded', expr: 'rate(x[10s])' }, { alert: 'A', expr, for: written }).for).toBe(expected);
});

test.each([
  ['increase(x[20s]) >= 3', ['A: the limit of 3 in 20 s became 9 in 60 s, which a short burst may not reach']],
  ['x - x offset 10s > 5', ['A: the limit of 5 in 10 s became 15 in 30 s, which a short burst may not reach']],
  [
    'max(sum_over_time(down[5m])) > 100',
    ['A: `sum_over_time(down[5m])` grows with the number of samples, and there is one every 15 s'],
  ],
  ['(time() - beat) > 5', ['A: `time() - beat` is compared with 5 s, and grows by 15 s between two scrapes']],
  ['time() - beat > 3600 or sum_over_time(x[5m]) > 0 or count_over_time(x[5m:1s]) > 9 or increase(x[9s]) > 0', []],
])('the user is told what to check in %s', (expr, cautions) => {
  expect(fitRules({ alert: 'A', expr }).cautions).toEqual(cautions);
});

test('a group is evaluated at each scrape, unless it has an interval', () => {
  const groups = [undefined, '0s', '5m'].map((interval) => ({ name: 'g', interval, rules: [] }));
  expect(fitToInterval(groups, 30_000).groups.map(({ interval }) => interval)).toEqual(['30s', '30s', '5m']);
});

test.each([
  [
    'increase(x[20s]) > 3',
    '{{ $value }} in 20 s, for 2 seconds; see x[20s]',
    '{{ $value }} in 60 s, for 15 s; see x[1m]',
  ],
  ['increase(x[20s]) > y', '{{ $value }} in 20 s', '{{ $value }} in 20 s'],
  ['max_over_time(x[10s]) > 10', 'slower than 10 s', 'slower than 10 s'],
  ['rate(x[20s]) > 1', '{{ query "x[20s]" }} and 0.20 s', '{{ query "x[20s]" }} and 0.20 s'],
])('with %s, "%s" becomes "%s"', (expr, description, expected) => {
  expect(fitted({ alert: 'A', expr, for: '2s', annotations: { description } }).annotations).toEqual({
    description: expected,
  });
});
