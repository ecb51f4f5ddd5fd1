import { expect, test } from '@jest/globals';
import type { Criterion } from '../../../model/scenario.ts';
import { parseRules } from '../rule_set.ts';
import { planStretch, type Schedule } from './plan.ts';

const RECORDED = [
  { record: 'rate5m', expr: 'rate(x[5m])' },
  { record: 'age', expr: 'time() - done_timestamp_seconds' },
];
const fault = (from: number, to: number) => [{ name: 'f', from: from * 1000, to: to * 1000 }];

/** The plan for a rule such as `up == 0 for 10m`, as `factor span for` in seconds. */
function plan(written: string, seconds: number, more: Partial<Criterion & Schedule> = {}): string {
  const [expr, wait] = written.split(' for ');
  const text = JSON.stringify({ groups: [{ name: 'a', rules: [...RECORDED, { alert: 'A', expr, for: wait }] }] });
  const rules = parseRules([{ name: 'alerts/a.yml', text }], 1000);
  const schedule = { loading: { from: 0, to: seconds * 1000 }, faults: [], scrapeMs: 1000, ...more };
  const found = planStretch(rules.alerts.get('A')![0]!, rules, { alert: 'A', expect: 'silent', ...more }, schedule);
  if (found.kind === 'stretched') return `${found.pace.factor} ${found.spanMs / 1000} ${found.forMs / 1000}`;
  if (found.kind === 'too short') return `needs ${found.neededMs / 1000}`;
  return found.kind === 'refused' ? found.because : found.kind;
}

test('a rule that fits stays as it is written', () => {
  expect(plan('rate(x[10s]) > 1 for 5s', 20)).toBe('as written');
  expect(plan('deriv(x[10s]) > 1', 20)).toBe('as written');
});

test('any other gets the smallest factor with which it reacts in half of the load', () => {
  expect(plan('up == 0 for 10m', 20)).toBe('80 0 8');
  expect(plan('up == 0 for 10m', 60)).toBe('30 0 20');
  expect(plan('rate(x[5m]) > 1 for 10m', 60)).toBe('40 8 15');
  expect(plan('rate5m > 1 for 10m', 60)).toBe('40 8 15');
});

test('a range keeps four samples, and `for` three and its share of the range', () => {
  expect(plan('rate(x[1m]) > 1 for 1h', 20)).toBe('1000 4 4');
  expect(plan('rate(x[1h]) > 1 for 2m', 20)).toBe('600 6 2');
  expect(plan('rate(x[5m]) > 1 for 10m', 60, { scrapeMs: 5000 })).toBe('30 20 20');
  expect(plan('rate(x[5m]) > 1 for 10m', 9)).toBe('needs 10');
});

test('two windows that are compared keep their proportion, and two conditions need not', () => {
  expect(plan('rate5m > 3 * rate(x[1h])', 20)).toBe('needs 62');
  expect(plan('rate5m > 3 * rate(x[1h])', 70)).toBe('60 60 0');
  expect(plan('rate5m > 1 and rate(x[1h]) > 1', 20)).toBe('500 7 0');
});

test('with a fault, the rule fits into it, or into the time after it', () => {
  expect(plan('up == 0 for 10m', 60, { faults: fault(10, 22), expect: 'firing', during: 'f' })).toBe('150 0 4');
  expect(plan('up == 0 for 10m', 60, { faults: fault(10, 13), expect: 'firing', during: 'f' })).toBe('needs 4');
  expect(plan('up == 0 for 10m', 60, { faults: fault(35, 40), outside: 'faults' })).toBe('80 0 8');
  expect(plan('up == 0 for 10m', 60, { faults: fault(20, 60), outside: 'faults' })).toBe('80 0 8');
});

test.each([
  ['time() - process_start_time_seconds < 60', 'the age `time() - process_start_time_seconds` with 60 s'],
  ['min(time() - done) > 60 * 60 for 5m', 'with 1 h'],
  ['done < time() - 5', 'the age'],
  ['age > 5', 'the age'],
  ['redis_uptime_in_seconds < 300', 'the age `redis_uptime_in_seconds`'],
  ['node_time_seconds - node_boot_time_seconds > 600', 'the age'],
  ['done_timestamp_seconds == 0 for 1d', 'periodic job'],
  ['vector(1)', 'heartbeat'],
  ['predict_linear(x[6h], 3600) < 0', 'trend'],
  ['x > 3 * stddev_over_time(x[1h])', 'more samples'],
  ['rate5m > 1 and on () hour() > 8', 'when the run takes place'],
])('%s is refused', (rule, because) => {
  expect(plan(rule, 30)).toContain(because);
});

test('an age that a run can reach is waited for, and the time that is left is no age', () => {
  expect(plan('time() - heartbeat > 5 for 10m', 30)).toBe('80 5 8');
  expect(plan('time() - started < 60', 61)).toContain('the age');
  expect(plan('expiry - time() < 86400 for 10m', 20)).toBe('80 0 8');
  expect(plan('resets(uptime[10m]) > 5', 20)).toBe('80 8 0');
});
