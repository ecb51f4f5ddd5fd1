import { expect, test } from '@jest/globals';
import type { FaultRecord } from '../../model/record.ts';
import type { TraceSpan } from '../../model/traces.ts';
import type { CriterionResult } from '../../model/verdict.ts';
import { buildWaterfall, slowTraces } from './slowest.ts';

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
    changes.map((change) => ({ ...RED, ...change }) as unknown as CriterionResult),
    [FAULT],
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

test('a waterfall shows a span whose parent was lost, and each span once', () => {
  const child = span('t', 2, 1, { id: 'a', parent: 'root', name: 'child' });
  const spans = [child, child, span('t', 3, 1, { id: 'b', parent: 'lost', name: 'orphan' }), span('t', 1, 9)];
  expect(buildWaterfall(spans, { from: 1, to: 10 }).spans.map(({ name, depth }) => `${depth} ${name}`)).toEqual([
    '0 operation',
    '1 child',
    '0 orphan',
  ]);
});

test('of a large trace, the longest spans are shown', () => {
  const many = Array.from({ length: 100 }, (_, id) => span('t', 1, id, { id: String(id), parent: 'root' }));
  const { spans, omitted } = buildWaterfall([span('t', 0, 200), ...many], { from: 0, to: 200 });
  expect([spans.length, spans.at(-1)!.to, omitted]).toEqual([20, 100, 81]);
});
