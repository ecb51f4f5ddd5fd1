import { expect, test } from '@jest/globals';
import { expandTemplate, formatApart, formatRuleValue, isMeasure, labelsText, objectiveText } from './text.ts';

const at = (peak: number | null, labels: Record<string, string> = {}) => ({ from: 0, to: 1, labels, peak });

test('a value has the unit with which the rule describes it', () => {
  expect(formatRuleValue(0.6271, { description: 'takes {{ $value | humanizeDuration }} or more' })).toBe('627 ms');
  expect(formatRuleValue(0.00075, { description: 'takes {{ $value | humanizeDuration }}' })).toBe('0.75 ms');
  expect(formatRuleValue(0.934567, { description: '{{ $value | humanizePercentage }} succeeded' })).toBe('93.46 %');
  expect(formatRuleValue(2, { description: '{{ $value | printf "%.0f" }} nodes answer' })).toBe('2');
  expect(formatRuleValue(2.34567, {})).toBe('2.346');
});

test.each([
  ['histogram_quantile(0.99, sum by (le) (rate(request_duration_seconds_bucket[1m]))) > 0.5', '1.5 s'],
  ['max(max_over_time(lag_seconds{job="a"}[1m] offset 1m)) > 1', '1.5 s'],
  ['time() - last_backup_timestamp_seconds > 60', '1.5 s'],
  ['0.5 < lag_seconds and up == 1', '1.5 s'],
  ['lag > on () gameday_objective_lag_seconds', '1.5 s'],
  ['sum(rate(errors_total[1m])) > 0', '1.5/s'],
  ['rate(sent_bytes_total[1m]) > 1', '1.5 B/s'],
  ['hit_ratio > 1', '150 %'],
  // These have another unit than their metric's name says, or none that can be known.
  ['rate(process_cpu_seconds_total[1m]) > 1', '1.5'],
  ['lag_seconds * 1000 > 1', '1.5'],
  ['count(lag_seconds > 5) > 1', '1.5'],
  ['changes(process_start_time_seconds[5m]) > 1', '1.5'],
  ['process_start_time_seconds > 1', '1.5'],
  ['rate(errors_total[1m]) / rate(requests_total[1m]) > 1', '1.5'],
  ['job:rate5m:cpu_seconds > 1', '1.5'],
  ['lag_seconds > 1 or used_bytes > 1', '1.5'],
  ['not PromQL (', '1.5'],
])('without annotations, the value of %s is shown as %s', (expr, text) => {
  expect(formatRuleValue(1.5, {}, expr)).toBe(text);
});

test('rounding makes no value look like 0, like all, or like its limit', () => {
  const description = '{{ $value | printf "%.0f" }} a second are refused';
  expect(formatRuleValue(0.2, { description }, 'rate(refused_total[5s]) > 0')).toBe('0.2/s');
  expect(expandTemplate(description, at(0.2))).toBe('0.2 a second are refused');
  expect(formatRuleValue(0.99999, {}, 'success_ratio < 1')).toBe('99.999 %');
  expect(formatRuleValue(123_456.7, {})).toBe('123457');
  expect(formatApart('seconds', 2.04, 2)).toEqual(['2.04 s', '2 s']);
  expect(formatApart('seconds', 0.250_04, 0.25)).toEqual(['250.04 ms', '250 ms']);
  expect(formatApart('bytes', 3 * 2 ** 29, 2 ** 30)).toEqual(['1.5 GiB', '1 GiB']);
  expect(formatApart(null, 3, 3)).toEqual(['3', '3']);
});

test.each([
  ['{{ $value }}', '0.25'],
  ['{{ $value | humanize }}', '0.25'],
  ['{{ printf "%.1f" $value }}', '0.3'],
  ['{{ humanizeDuration .Value }}', '250 ms'],
  ['{{ $value | humanizeTimestamp }}', '{{ $value | humanizeTimestamp }}'],
])('the template %s gives %s', (template, text) => {
  expect(expandTemplate(template, at(0.25))).toBe(text);
});

test.each([
  ['x{outcome!="ok"} > 3', '', true],
  ['up{job="shop"} == 0', '', false],
  ['absent(up)', 'nobody answers', false],
  ['a != on () b', 'the hashes differ', false],
  ['(a > bool 1) == 1', '', false],
  ['a < 1 or b > 9', '{{ $value }}', false],
  ['up == 0', '{{ $value }} of them', true],
])('whether the value of %s (%s) says how bad it was: %s', (expr, description, expected) => {
  expect(isMeasure(expr, { description })).toBe(expected);
});

test('the objective is the one that the expression names', () => {
  const objectives = {
    write_p99: { unit: 'seconds', value: 0.1 },
    availability: { unit: 'ratio', value: 0.999 },
  } as const;
  expect(objectiveText('x > on () gameday_objective_write_p99_seconds', objectives)).toBe('write p99 100 ms');
  expect(objectiveText('x < gameday_objective_availability_ratio', objectives)).toBe('availability 99.9 %');
  expect(objectiveText('x > gameday_objective_read_p99_seconds', objectives)).toBeNull();
  expect(objectiveText('x > 0', objectives)).toBeNull();
});

test('labels say which node or fault, and not which run', () => {
  const run = { run_id: 'r', job: 'kv', segment: '0', severity: 'critical' };
  expect(labelsText({ ...run, node: '1', instance: '127.0.0.1:40123' })).toBe('node 1 (127.0.0.1:40123)');
  expect(labelsText({ ...run, fault: 'chaos', injection: '2' })).toBe('fault chaos, injection 2');
  expect(labelsText({ instance: '127.0.0.1:1', job: 'gameday' })).toBe('');
  expect(labelsText({ instance: '127.0.0.1:1' })).toBe('instance 127.0.0.1:1');
});

test('the labels of several alerts name every node once', () => {
  const nodes = (count: number) =>
    Array.from({ length: count }, (_, node) => ({ node: `${node}`, instance: `h:${node}` }));
  expect(labelsText(...nodes(3).reverse(), ...nodes(2))).toBe('nodes 0, 1 and 2');
  expect(labelsText({ instance: 'a', reason: 'x' }, { instance: 'b', reason: 'x' })).toBe(
    'instances a and b, reason x',
  );
  expect(labelsText(...nodes(100))).toMatch(/^nodes 0, 1, 2, .* 15 and 84 more$/);
});

test('a template is filled with what fired, and names what it does not have', () => {
  const says =
    '{{ $labels.job }}{{ with $labels.node }} node {{ . }}{{ end }} of {{ $labels.peer }}: {{ $value | printf "%.0f" }}';
  expect(expandTemplate(says, at(3, { job: 'kv', node: '1' }))).toBe('kv node 1 of ‹peer›: 3');
  expect(expandTemplate(says, at(null, { job: 'gameday', peer: '2' }))).toBe('gameday of 2: ‹value›');
});

test.each([
  [{ name: 'GET /', figure: 'route' }, 'GET /'],
  [{ figure: 'route' }, 'route'],
  [{}, '‹name›'],
])('`or` in a template takes the first label that is set in %j', (labels, text) => {
  expect(expandTemplate('{{ or $labels.name .Labels.figure }}', at(1, labels))).toBe(text);
});
