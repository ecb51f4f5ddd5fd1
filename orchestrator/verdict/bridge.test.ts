import { expect, test } from '@jest/globals';
import { parseRules } from '../inputs/rules/rule_set.ts';
import { concludeRun } from './conclusion.ts';
import { type Given, inputOf } from './testing/evidence.ts';

const url = 'http://127.0.0.1:4000';
const BUSY = { url, bottleneck: 'the bridge was busy' };
const LATE = { url, delay: 'the bridge was late' };
const LATENCY = 'histogram_quantile(0.99, rate(k6_operation_duration_seconds[5s])) > 1';

const recording = { record: 'run:operations:success_ratio15s', expr: 'rate(k6_operations_total[15s])' };
const rules = parseRules(
  [{ name: 'a.yml', text: JSON.stringify({ groups: [{ name: 'g', rules: [recording] }] }) }],
  1000,
);

const verdictWith = (bridge: object, given: Given = {}) =>
  concludeRun({ ...inputOf({ ...given, record: { bridge } }), rules });

test('a run whose bridge was the bottleneck does not pass; short delays alone take no pass away', () => {
  expect(verdictWith(BUSY)).toMatchObject({ result: 'inconclusive', reasons: ['the bridge was busy'] });
  expect(verdictWith(LATE).result).toBe('pass');
});

test('a bridge that only sets the pace of a closed loop takes no pass away, and still explains a slow answer', () => {
  const full = { ...BUSY, setsPace: true };
  const alerts = [{ alert: 'A', result: 'fail' as const, reason: 'fired', expr: LATENCY, firing: [] }];
  expect([verdictWith(full).result, verdictWith(full, { alerts }).result]).toEqual(['pass', 'inconclusive']);
});

test('requests to the bridge count as requests to the nodes', () => {
  expect(verdictWith({ url }, { requests: [{ all: 120, address: url }] }).result).toBe('pass');
});

test.each([
  [LATENCY, BUSY, 'inconclusive'],
  [LATENCY, LATE, 'inconclusive'],
  [LATENCY, { url }, 'fail'],
  ['run:operations:success_ratio15s < 1', BUSY, 'inconclusive'],
  ['run:operations:success_ratio15s < 1', LATE, 'fail'],
  ['gameday_recovering_seconds > 5', BUSY, 'inconclusive'],
  ['gameday_acknowledged_writes_lost > 0', BUSY, 'fail'],
  ['run:stale_reads:checked > 0', BUSY, 'fail'],
  ['sum(gameday_role_leader) > 1', BUSY, 'fail'],
  ['checksum_errors_total > 0', BUSY, 'fail'],
  ['corrupt_blocks{seen_by="k6_checks"} > 0 # not k6_operation_duration_seconds', BUSY, 'fail'],
])('%s fired, with the bridge %j: %s', (expr, bridge, result) => {
  const alerts = [{ alert: 'A', result: 'fail' as const, reason: 'fired', expr, firing: [] }];
  expect(verdictWith(bridge, { alerts }).result).toBe(result);
});

test('the bridge excuses no rule that declares `never`', () => {
  const annotations = { depends_on_speed: 'never' };
  const alerts = [{ alert: 'A', result: 'fail' as const, reason: 'fired', expr: 'k6_checks_rate < 1', annotations }];
  expect(verdictWith(BUSY, { alerts }).result).toBe('fail');
});

test('a second leader that was expected and not seen is not blamed on the system', () => {
  const unseen = { expect: 'firing', result: 'fail', reason: 'silent', expr: 'sum(gameday_role_leader) > 1' } as const;
  const alerts = [{ alert: 'A', firing: [], ...unseen }];
  expect([BUSY, { url }].map((bridge) => verdictWith(bridge, { alerts }).result)).toEqual(['inconclusive', 'fail']);
});

test("a missed objective and k6's thresholds are not blamed on the system either", () => {
  const input = inputOf({
    record: { bridge: BUSY },
    scenario: { objectives: { availability: { unit: 'ratio', value: 0.999 } } },
    requests: [{ all: 72 }, { all: 48, outcome: 'error' }],
  });
  const withCrossed = (metric: string) =>
    concludeRun({ ...input, load: { ...input.load!, crossed: [{ metric, expression: 'count<=0', value: 3 }] } }).result;
  expect(['operations{outcome:failed}', 'stale_reads'].map(withCrossed)).toEqual(['inconclusive', 'fail']);
});

test('what explains failed operations also explains clients that did not come back', () => {
  const notBack = { result: 'fail', text: '9 s later, 20 % of the requests failed' } as const;
  const faults = [{ name: 'dies', kind: 'kill', target: 'any', injectedAt: 2000, healedAt: 3000, notBack } as const];
  const starved = (alert: string) => [{ alert, result: 'inconclusive', excuse: 'busy machine', reason: '' } as const];
  const result = (bridge: object, alerts?: Given['alerts']) => verdictWith(bridge, { faults, alerts }).result;
  expect([result(BUSY), result({ url }, starved('ErrorBudgetSpent'))]).toEqual(['inconclusive', 'inconclusive']);
  expect([result(LATE), result({ url }, starved('WriteLatencyHigh'))]).toEqual(['fail', 'fail']);
});
