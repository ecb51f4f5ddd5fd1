import { expect, test } from '@jest/globals';
import { alwaysFires, analysisOf } from './analysis.ts';
import { parseRules } from './rule_set.ts';

const recordings = [
  { record: 'errors:ratio', expr: 'rate(k6_http_reqs_total{status="500"}[1m]) / all:rate' },
  { record: 'all:rate', expr: 'rate(k6_http_reqs_total[1m])' },
  { record: 'wait:p99', expr: 'histogram_quantile(0.99, sum by (le) (rate(wait_seconds_bucket[1m])))' },
  { record: 'one:way', expr: 'other:way' },
  { record: 'other:way', expr: 'one:way + k6_checks_rate' },
];
const text = JSON.stringify({ groups: [{ name: 'g', rules: recordings }] });
const rules = parseRules([{ name: 'rules.yml', text }], 1000);

test('a rule reads what its recording rules read', () => {
  expect(analysisOf({ expr: 'errors:ratio > 1 - gameday_objective_availability_ratio' }, rules)).toMatchObject({
    metrics: ['errors:ratio', 'gameday_objective_availability_ratio', 'k6_http_reqs_total', 'all:rate'],
    objectives: ['availability_ratio'],
    selectors: expect.arrayContaining([
      expect.objectContaining({ matchers: [{ label: 'status', operator: '=', value: '500', text: 'status="500"' }] }),
    ]),
  });
});

test.each([
  ['k6_http_req_duration_p99 > 1', 'latency'],
  ['{"k6_http_req_duration_p99"} > 1', 'latency'],
  ['errors:ratio > 0.1', 'service'],
  ['one:way > 0', 'service'],
  ['gameday_recovering_seconds > 5', 'service'],
  ["gameday_checker_pending{ checker = 'bank' } == 1", 'data'],
  ['k6_stale_reads_total > 0 and k6_operations_total > 0', 'data'],
  ['checksum_errors_total > 0', 'other'],
  ['k6_checksum_errors_total > 0', 'other'],
  ['operations_queued > 0', 'other'],
  ['spelling_errors{checker="aspell"} > 0', 'other'],
  ['a{source="k6_operations_total"} > 0 # like stale_reads', 'other'],
  ['k6_operations_total >', 'other'],
])('%s is about %s', (expr, kind) => {
  expect(analysisOf({ expr }, rules).kind).toBe(kind);
});

test.each([
  ['critical', { depends_on_speed: 'never' }, 'data'],
  ['critical', { stays: 'a block is corrupt' }, 'data'],
  ['critical', { stays: 'a count', depends_on_speed: 'progress' }, 'other'],
  ['critical', {}, 'other'],
  ['warning', { depends_on_speed: 'never' }, 'other'],
])('a %s rule with %j is about %s', (severity, annotations, kind) => {
  expect(analysisOf({ expr: 'corrupt_total > 0', labels: { severity }, annotations }).kind).toBe(kind);
});

test.each([
  ['wait:p99 > 1', 'latency'],
  ['0.5 < wait_seconds{quantile="0.9"}', 'latency'],
  ['rate(wait_seconds_sum[1m]) / rate(wait_seconds_count[1m]) > 1', 'latency'],
  ['lag > on () gameday_objective_lag_seconds', 'latency'],
  ['wait:p99 < 0.00001', 'never'],
  ['histogram_quantile(0.99, rate(body_bytes_bucket[1m])) > 1e6', 'never'],
  ['time() - backup_timestamp_seconds > 86400', 'never'],
  ['k6_dropped_iterations_total > 0', 'progress_outside_faults'],
  ['a{like="k6_operations_total"} > 0', 'never'],
])('without a declaration, %s depends on speed as %s, whatever its description', (expr, dependence) => {
  for (const description of ['{{ $value | humanizeDuration }}', '{{ $value }}'])
    expect(analysisOf({ expr, annotations: { description } }, rules).dependsOnSpeed).toBe(dependence);
});

test('a watchdog is known in any spelling', () => {
  const all = ['vector(1)', '# always\nvector( 1.0 )', 'vector(1) > 2', 'vector(scalar(up))'];
  expect(all.map(alwaysFires)).toEqual([true, true, false, false]);
});
