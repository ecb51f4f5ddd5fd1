import { expect, test } from '@jest/globals';
import type { SampledThreshold, ThresholdSample } from '../../model/k6_thresholds.ts';
import { inputOf } from '../testing/evidence.ts';
import type { Load } from './inputs.ts';
import { ownCheckFindings } from './own_checks.ts';

/** The fault lasts from 5 s to 13 s, the clients are back at 15 s, and the load ends at 19 s. */
function findings(load: Partial<Load>, { until = 19_000, isBack = true, ...given } = {}) {
  const input = inputOf({
    scenario: { judge: 'recovery', objectives: { recovery: { value: 30 } } },
    faults: [{ injectedAt: 5000, healedAt: 13_000, clientsServedAt: isBack ? 15_000 : undefined }],
    record: { recoveryWait: { loadedUntil: until }, clients: { before: { p95Ms: 10 } } },
    ...given,
  } as never);
  return ownCheckFindings({ ...input, load: { ...input.load!, sampled: [], ...load } });
}

function outcome(written: string, type: string, samples: ThresholdSample[], more = {}) {
  const [metric = '', expression = ''] = written.split(' ');
  const found = findings({ sampled: [{ metric, expression, type, samples }] }, more);
  return found.find(({ result }) => result !== 'pass')?.result ?? 'pass';
}

const served = (at: number, value: number): ThresholdSample => [at, value, at - 10, 5];
const slow = (at: number, value: number): ThresholdSample => [at, value, at - 600, 600];
const refused = (at: number, value: number): ThresholdSample => [at, value, at - 10, null];
const inTeardown = (value: number): ThresholdSample => [60_000, value];
const many = (count: number, sample: ThresholdSample) => Array.from({ length: count }, () => sample);

test.each<[string, string, string, ThresholdSample[], string]>([
  ['orders that teardown() misses', 'lost count==0', 'counter', [inTeardown(1)], 'fail'],
  ['orders that teardown() finds', 'lost count==0', 'counter', [inTeardown(0)], 'pass'],
  ['a wrong answer during the fault', 'oversold count<1', 'counter', [served(8000, 1)], 'fail'],
  ['a slow, wrong answer', 'duplicateErrors count==0', 'counter', [slow(8000, 1)], 'fail'],
  ['a counter that a failed request explains', 'oversold count==0', 'counter', [refused(8000, 1)], 'pass'],
  ['a tagged check of the data', 'checks{kind:total} rate==1', 'rate', [served(8000, 0)], 'fail'],
  ['a tagged check of a slow request', 'checks{kind:api} rate==1', 'rate', [slow(8000, 0)], 'pass'],
  ['checks during the fault', 'checks rate==1', 'rate', many(50, served(8000, 0)), 'not judged'],
  [
    'a check of teardown() among many',
    'checks rate>0.99',
    'rate',
    [...many(500, served(2000, 1)), inTeardown(0)],
    'fail',
  ],
  ['errors inside answers during the fault', 'errors count==0', 'counter', [served(8000, 1)], 'not judged'],
  ['an iteration that began in the fault', 'errors count==0', 'counter', [[18_500, 1, 9000, 5]], 'not judged'],
  ['a failed request after the recovery', 'errors count==0', 'counter', [refused(18_500, 1)], 'not judged'],
  ['errors that go on', 'errors rate<0.01', 'rate', many(20, served(18_500, 1)), 'inconclusive'],
  [
    'errors by chance',
    'errors rate<0.05',
    'rate',
    [...many(30, served(18_500, 0)), ...many(3, served(18_500, 1))],
    'not judged',
  ],
  [
    'errors that were there before',
    'errors rate<0.01',
    'rate',
    [...many(20, served(2000, 1)), ...many(20, served(18_500, 1))],
    'not judged',
  ],
  [
    'errors that go on after one by chance',
    'errors rate<0.01',
    'rate',
    [served(2000, 1), ...many(60, served(2000, 0)), ...many(20, served(18_500, 1))],
    'inconclusive',
  ],
  ['a queue that is still long', 'queue p(95)<10', 'trend', [served(18_500, 90)], 'not judged'],
  ['a queue that teardown() finds', 'queue p(95)<10', 'trend', [inTeardown(90)], 'fail'],
  ['a total of the whole load', 'orders count>1000', 'counter', [served(2000, 1)], 'not judged'],
  ['a total of teardown()', 'found count>=20', 'counter', [inTeardown(1)], 'inconclusive'],
  ['an exact number of teardown()', 'found count==20', 'counter', many(19, inTeardown(1)), 'fail'],
  ['an exact total of a load that was cut short', 'stored count==1000', 'counter', [inTeardown(400)], 'inconclusive'],
  ['a total of teardown() with a miss', 'found count>=2', 'counter', [inTeardown(1), inTeardown(0)], 'fail'],
  ['requests of teardown()', 'http_req_failed{name:verify} rate==0', 'rate', [inTeardown(1)], 'fail'],
  ['requests of the load', 'http_req_failed{name:cart} rate==0', 'rate', [served(8000, 1)], 'not judged'],
])('%s: %s', (_, written, type, samples, result) => expect(outcome(written, type, samples)).toBe(result));

test('errors that go on fail when the time to recover is over', () => {
  expect(outcome('errors rate<0.01', 'rate', many(20, served(44_000, 1)), { until: 45_000 })).toBe('fail');
});

test('a total without samples is open if teardown() may have found nothing', () => {
  const metrics = { gameday_in_teardown: { value: 0 } };
  expect(outcome('found count==20', 'counter', [], { metrics })).toBe('inconclusive');
  expect(outcome('found count==20', 'counter', [])).toBe('not judged');
});

test('`exec.test.fail()` counts some seconds after the recovery, however long the load goes on', () => {
  expect(findings({ marks: [{ at: 25_000, text: 'wrong' }] }, { until: 50_000 })).toMatchObject([{ result: 'fail' }]);
});

test('teardown() is not held against a system whose clients are not back', () => {
  expect(outcome('lost count==0', 'counter', [inTeardown(1)], { isBack: false })).toBe('pass');
});

test('the evidence says what counts and what is suspended', () => {
  const sampled: SampledThreshold[] = [
    { metric: 'lost', expression: 'count==0', type: 'counter', samples: many(20, inTeardown(1)) },
    { metric: 'http_req_failed', expression: 'rate<0.01', type: 'rate', samples: [] },
    { metric: 'wait', expression: 'max<1', type: 'trend', isTime: true, samples: [] },
  ];
  expect(findings({ sampled }).flatMap(({ result, text }) => (result === 'not judged' ? [] : text))).toEqual([
    'k6 crossed the threshold `count==0` on lost: it was 20 in teardown()',
    "the script's thresholds on lost apply",
    "the script's thresholds on http_req_failed and wait are suspended during the fault",
  ]);
});

test.each([
  [2000, { result: 'fail' }],
  [8000, { result: 'pass', isRemark: true }],
  [20_000, { result: 'fail', text: expect.stringMatching(/in teardown\(\): gone$/) }],
])('`exec.test.fail()` at %i ms', (at, finding) => {
  expect(findings({ marks: [{ at, text: 'gone' }] })).toMatchObject([finding]);
});

test('a teardown() that did not end, or whose check has no threshold, is not passed over', () => {
  expect(findings({}, { metrics: { gameday_in_teardown: { value: 1 } } } as never)).toMatchObject([
    { result: 'inconclusive' },
  ]);
  const checks = [{ path: '::teardown::all there', passes: 0, fails: 1 }];
  expect(findings({}, { checks } as never)).toMatchObject([
    { isRemark: true, text: expect.stringContaining('"all there"') },
  ]);
});
