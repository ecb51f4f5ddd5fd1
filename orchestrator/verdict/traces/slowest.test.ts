import { expect, test } from '@jest/globals';
import { forgetSecrets, knownSecrets } from '../../../basics/secrets/mask.ts';
import type { Finding } from '../../model/findings.ts';
import type { FaultRecord, LoadRecord } from '../../model/record.ts';
import type { TraceSpan } from '../../model/traces.ts';
import type { CriterionResult } from '../../model/verdict.ts';
import { slowTraces } from './slowest.ts';
import { buildWaterfall } from './waterfall.ts';

const span = (trace: string, from: number, took: number, more = {}): TraceSpan => ({
  trace,
  id: 'root',
  name: 'operation',
  source: 'k6',
  from,
  to: from + took,
  ...more,
});
const RED = {
  alert: 'WriteLatencyHigh',
  expr: 'rate(k6_operation_duration_seconds[5s]) > 1',
  for: 10_000,
  expect: 'silent',
  result: 'fail',
  firing: [{ from: 30_000, to: 40_000 }],
};
const FAULT: FaultRecord = {
  name: 'frozen',
  kind: 'pause',
  target: 'leader',
  node: 1,
  injectedAt: 20_000,
  recoveredAt: 22_000,
};
const SPANS = [
  ...[span('early', 1000, 9000), span('late', 41_000, 9000), span('pending', 16_000, 700), span('struck', 21_000, 900)],
  ...[span('third', 31_000, 500), span('quick', 32_000, 5), span('quick', 38_000, 1, { id: 'apply', parent: 'root' })],
];
const slowest = (...changes: object[]) =>
  slowTraces(
    { criteria: changes.map((change) => ({ ...RED, ...change }) as unknown as CriterionResult), findings: [] },
    { faults: [FAULT], load: null },
    async (take) => SPANS.forEach(take),
  );
const names = async (change: object) =>
  (await slowest(change)).flatMap(({ traces }) => traces.map(({ trace }) => trace));

test('the three slowest requests of the time that made the alert fire', async () => {
  expect(await names({})).toEqual(['struck', 'pending', 'third']);
});

test('alerts with the same traces share them, with the fault that was active', async () => {
  expect(await slowest({}, { alert: 'ReadLatencyHigh' })).toMatchObject([
    {
      alerts: ['WriteLatencyHigh', 'ReadLatencyHigh'],
      faults: ['frozen: pause leader (node 1), in 1 of the 3 traces'],
    },
  ]);
});

test('also when the alert fired and the machine may be to blame', async () => {
  expect(await names({ result: 'inconclusive' })).toHaveLength(3);
});

test('only times that the criterion judges count', async () => {
  expect(await names({ outside: 'faults' })).toEqual(['pending', 'third', 'quick']);
  expect(await names({ during: 'frozen' })).toEqual(['struck']);
});

test('for convergence, a trace lasts until its last span', async () => {
  expect((await names({ alert: 'CounterConvergenceSlow', expr: 'x[5s]' }))[0]).toBe('quick');
});

test.each([
  { result: 'pass' },
  { expect: 'firing' },
  { alert: 'KvDiverged', expr: 'x > 0' },
  { alert: 'RecoveryTooSlow', expr: 'x' },
])('none for %j', async (change) => {
  expect(await names(change)).toEqual([]);
});

/** Traces of a team's services. Their load lasts from 10 s to 30 s. */
const served = (trace: string, took: number, more = {}) =>
  span(trace, 20_000, took, { source: 'shop', kind: 'request', ...more });
const OF_TEAM = [
  served('slow', 900),
  served('orphan', 400, { parent: 'of the gateway' }),
  served('refused', 3, { error: 'HTTP 503' }),
  served('queued', 50),
  span('queued', 20_060, 40, { id: 'pay', parent: 'root', source: 'payments', error: 'declined' }),
  served('health', 2000, { kind: 'probe', error: 'HTTP 500' }),
  served('poll', 5000, { kind: undefined }),
  served('start', 3000, { from: 1000, to: 4000, error: 'no database' }),
];
const SLOWEST = { traces: ['slow', 'orphan', 'queued'].map((trace) => ({ trace })) };
const FAILED = { haveFailed: true, traces: [{ trace: 'refused' }, { trace: 'queued', to: 20_100 }] };
const ofTeam = (criteria: object[], findings: object[] = []) =>
  slowTraces(
    { criteria: criteria as CriterionResult[], findings: findings as Finding[] },
    { faults: [], load: { from: 10_000, to: 30_000 } as LoadRecord },
    async (take) => OF_TEAM.forEach(take),
  );

test.each([
  ['PaymentsFailing', 'rate(payments_total{outcome="declined"}[5m]) > 1', FAILED],
  ['Api', 'rate(http_server_request_duration_seconds_count{code=~"5.."}[5m]) > 1', FAILED],
  ['Api', 'histogram_quantile(0.9, rate(http_seconds_bucket{code!~"5.."}[5m])) > 1', SLOWEST],
])("a team's traces for %s: %s", async (alert, expr, expected) => {
  const criterion = { ...RED, alert, expr, firing: [{ from: 10_000, to: 30_000 }], ifLasted: {} };
  expect(await ofTeam([criterion])).toMatchObject([expected]);
});

test.each([
  ['threshold', 'http_req_failed', [FAILED]],
  ['threshold', 'http_req_duration{name:pay}', [SLOWEST]],
  ['objective', 'availability', [FAILED]],
  ['objective', 'read_p99', [SLOWEST]],
  ['objective', 'recovery', []],
])("a team's traces for the %s %s", async (kind, subject, expected) => {
  expect(await ofTeam([], [{ kind, subject, result: 'fail' }])).toMatchObject(expected);
  expect(await ofTeam([], [{ kind, subject, result: 'pass' }])).toEqual([]);
});

test('a secret is masked before its text is shortened', () => {
  knownSecrets().learnVariables({ DB_PASSWORD: 'correct-horse-battery' });
  const error = `${'.'.repeat(70)}correct-horse-battery`;
  const [shown] = buildWaterfall([span('t', 0, 9, { error })], { from: 0, to: 9 }).spans;
  forgetSecrets();
  expect(shown!.error).toMatch(/^\.{70}REDACTEDXX$/);
});

test('spans that are their own ancestors, and a chain of any depth, are shown', () => {
  const ring = (length: number) =>
    Array.from({ length }, (_, id) => span('t', 1 + id, 1, { id: `${id}`, parent: `${(id || length) - 1}` }));
  const depths = (length: number) => buildWaterfall(ring(length), { from: 0, to: 9 }).spans.map(({ depth }) => depth);
  expect([depths(1), depths(3), depths(20_000).length]).toEqual([[0], [0, 1, 2], 20]);
});

test('a waterfall shows a span whose parent was lost, and each span once', () => {
  const child = span('t', 2, 1, { id: 'a', parent: 'root', name: 'child' });
  const spans = [child, child, span('t', 3, 1, { id: 'b', parent: 'lost', name: 'orphan' }), span('t', 1, 9)];
  expect(buildWaterfall(spans, { from: 1, to: 10 }).spans.map(({ name, depth }) => `${depth} ${name}`)).toEqual([
    '0 operation',
    '1 child',
    '0 orphan',
  ]);
});

test('of a large trace, the longest and the failed spans are shown', () => {
  const many = Array.from({ length: 100 }, (_, id) => span('t', 1, id, { id: String(id), parent: 'root' }));
  const failed = span('t', 0, 0, { id: 'failed', parent: 'root', error: 'refused' });
  const { spans, omitted } = buildWaterfall([span('t', 0, 200), failed, ...many], { from: 0, to: 200 });
  expect([spans.length, spans[1]!.error, spans.at(-1)!.to, omitted]).toEqual([20, 'refused', 100, 82]);
});
