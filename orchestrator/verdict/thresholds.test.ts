import { describe, expect, test } from '@jest/globals';
import type { Criterion } from '../model/scenario.ts';
import { excused } from './excuses.ts';
import { inputOf } from './testing/evidence.ts';
import { crossedFindings, crossedThresholds, failureSelectors } from './thresholds.ts';

const thresholdReasons = (...given: Parameters<typeof crossedFindings>) =>
  crossedFindings(...given).map(({ text }) => text);

const SUMMARY = JSON.stringify({
  metrics: {
    'operations{outcome:failed}': { count: 812, rate: 20.3, thresholds: { 'count<=2': true } },
    'operation_duration{operation:write}': { 'p(99)': 61.25, thresholds: { 'p(99)<50': true } },
    stale_reads: { count: 0, thresholds: { 'count==0': false } },
    operations: { count: 2400 },
  },
});

test('the crossed ones, with their values', () => {
  expect(crossedThresholds(SUMMARY)).toEqual([
    { metric: 'operations{outcome:failed}', expression: 'count<=2', value: 812 },
    { metric: 'operation_duration{operation:write}', expression: 'p(99)<50', value: 61.25 },
  ]);
});

test.each(['', 'null', '[]', '{"metrics":{"a":null}}'])('%j has none', (text) => {
  expect(crossedThresholds(text)).toEqual([]);
});

describe('reasons', () => {
  const reasons = (...criteria: Criterion[]) => thresholdReasons(crossedThresholds(SUMMARY), criteria);
  const write =
    'k6 crossed the threshold `p(99)<50` on operation_duration{operation:write}, which comes from the objectives: it was 61.25 ms';
  const failed =
    'k6 crossed the threshold `count<=2` on operations{outcome:failed}, which comes from the objectives: it was 812';

  test('name the threshold and its value', () => expect(reasons()).toEqual([failed, write]));
  test('not one whose twin is expected to fire', () => {
    expect(reasons({ alert: 'ErrorBudgetSpent', expect: 'firing', during: 'outage' })).toEqual([write]);
  });
  test('nor a latency of which a rule decides', () => {
    expect(reasons({ alert: 'WriteLatencyHigh', expect: 'silent' })).toEqual([failed]);
    expect(reasons({ alert: 'ReadLatencyHigh', expect: 'silent' })).toEqual([failed, write]);
  });
  test('nor one whose twin the scenario leaves out; no rule knows other percentiles', () => {
    const leftOut = [{ alert: 'WriteLatencyHigh', reason: 'it depends on the machine' }];
    expect(thresholdReasons(crossedThresholds(SUMMARY), [], leftOut)).toEqual([failed]);
    const crossed = [{ metric: 'operation_duration{operation:write}', expression: 'p(99.9)<500', value: 612 }];
    expect(thresholdReasons(crossed, [{ alert: 'WriteLatencyHigh', expect: 'silent' }])).toHaveLength(1);
  });
  test('nor one whose twin is among all others, which the scenario leaves out', () => {
    const leftOut = [{ alert: 'others', reason: 'a drill' }];
    expect(thresholdReasons(crossedThresholds(SUMMARY), [], leftOut)).toEqual([]);
    expect(thresholdReasons([{ metric: 'checks', expression: 'rate>0.9', value: 0.5 }], [], leftOut)).toHaveLength(1);
    const named = [{ alert: 'ErrorBudgetSpent', expect: 'silent' }] as const;
    expect(thresholdReasons(crossedThresholds(SUMMARY), named, leftOut)).toEqual([failed]);
  });
  test('say what the machine did, where that explains a time', () => {
    const fsync = [2, 3, 4].map((second) => [second * 1000, 0.05] as const);
    const machine = { waiting: [], others: [], fsync, timerDelay: [] };
    const crossed = crossedFindings(crossedThresholds(SUMMARY), []);
    const texts = crossed.map((each) => excused(each, { ...inputOf(), machine }).text);
    const because = 'the disk was slow: an fsync of 4 KB took 50 ms';
    expect(texts).toEqual([failed, `${write}; but ${because}: repeat it on a quiet machine`]);
    expect(crossed.map((each) => excused(each, inputOf()))).toEqual(crossed);
  });
  test("a threshold of the script's own comes from no objective", () => {
    const crossed = [{ metric: 'http_req_duration', expression: 'p(95)<200', value: 250 }];
    expect(thresholdReasons(crossed, [])).toEqual([
      'k6 crossed the threshold `p(95)<200` on http_req_duration: it was 250 ms',
    ]);
  });
  test('but one whose twin is expected to be silent', () => {
    expect(reasons({ alert: 'ErrorBudgetSpent', expect: 'silent' })).toEqual([failed, write]);
  });
});

test('a threshold on failures selects the requests that its tags name', () => {
  const thresholds = [
    ['http_req_failed{ name: "cart", group:::shop }', 'rate<0.01'],
    ['http_reqs{status:500}', 'count<5'],
    ['http_reqs{status:200}', 'count>100'],
    ['http_reqs{name:cart}', 'count>100'],
    ['http_req_duration', 'p(95)<200'],
    ['http_req_failed{name:shown}', 'rate >= 0.0'],
    ['http_req_failed', 'rate<=1'],
  ].map(([metric = '', expression = '']) => ({ metric, expression, ok: true }));
  expect(failureSelectors({ metrics: [], thresholds })).toEqual([
    [
      ['name', 'cart'],
      ['group', '::shop'],
    ],
    [['status', '500']],
  ]);
});

test.each([
  ['http_req_failed', 1 / 6, '16.67 % of the requests failed'],
  ['checks{kind:cart}', 0.99999, '0.001 % of the checks failed'],
  ['http_reqs', 0.5, 'it was 0.5'],
])('the rate of %s is given in words', (metric, value, text) => {
  expect(thresholdReasons([{ metric, expression: 'rate==1', value }], [])[0]).toContain(`${metric}: ${text}`);
});
