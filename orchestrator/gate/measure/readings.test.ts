import { expect, test } from '@jest/globals';
import { parseLoadSummary } from '../../programs/k6/summary.ts';
import { FIRST_LOAD } from './calibration.ts';
import { type Measured, type Observed, readFigures } from './readings.ts';
import { Summary } from './summary.ts';

/** Returns latencies of which one in fifty is `slowMs`. */
const times = (count: number, usualMs: number, slowMs = usualMs) =>
  Array.from({ length: count }, (_, index) => (index % 50 === 49 ? slowMs : usualMs));

function loadOf(routes: Record<string, number[]>, metrics: object = {}, memory: Record<string, number> = {}): Measured {
  const summary = new Summary(parseLoadSummary(JSON.stringify({ metrics }))!);
  const entries = Object.entries(routes).map(
    ([name, latenciesMs]) => [name, { latenciesMs, all: latenciesMs.length, failed: 0, isOperation: false }] as const,
  );
  return {
    result: { summary, errors: [], isCutShort: false },
    routes: new Map(entries),
    usage: new Map(Object.entries(memory).map(([service, memoryBytes]) => [service, { cpuSeconds: 0, memoryBytes }])),
  };
}

const sideOf = (paced: Measured, busy?: Measured, startsMs: number[] = []): Observed => ({ paced, busy, startsMs });
const read = (...sides: Observed[]) => readFigures(sides, FIRST_LOAD, true);

test('each frequent route has a tail of its own, which the total may hide', () => {
  const [trial] = read(sideOf(loadOf({ a: times(200, 50, 300), b: times(800, 50), rare: [10, 20] })));
  expect(trial).toMatchObject({ p99: 0.05 });
  expect(trial!.parts!.p99).toEqual({ a: 0.3, b: 0.05 });
});

test('responses at full speed count for the tail, unless they queue on either side', () => {
  const withFullSpeed = (usualMs: number) =>
    sideOf(loadOf({ a: times(40, 50) }), loadOf({ a: times(500, usualMs, 300) }));
  expect(read(withFullSpeed(50), withFullSpeed(52)).map(({ p99 }) => p99)).toEqual([0.3, 0.3]);
  expect(read(withFullSpeed(50), withFullSpeed(100)).map(({ p99 }) => p99)).toEqual([0.05, 0.05]);
});

test('bytes are per response or message, over both loads', () => {
  const paced = loadOf({}, { data_received: { count: 1000 }, http_reqs: { count: 10 } });
  const busy = loadOf({}, { data_received: { count: 7000 }, ws_msgs_received: { count: 30 } });
  expect(read(sideOf(paced, busy))[0]!.bytes).toBe(200);
});

test('memory includes a service that only one side has, and the start is that of the first member', () => {
  const base = sideOf(loadOf({}, {}, { api: 10 }), undefined, [500]);
  const head = sideOf(loadOf({}, {}, { api: 10, search: 900 }), undefined, [400, 6000]);
  expect(read(base, head)).toMatchObject([
    { memory: 10, ready: 0.5 },
    { memory: 910, ready: 6, parts: { memory: { api: 10, search: 900 } } },
  ]);
});

test('if the sides do different work, only the totals over all requests are left out', () => {
  const metrics = { data_received: { count: 1000 }, http_reqs: { count: 10 } };
  const side = sideOf(loadOf({ a: times(100, 50) }, metrics, { api: 10 }), undefined, [500]);
  expect(readFigures([side], FIRST_LOAD, false)).toEqual([
    { memory: 10, ready: 0.5, parts: { p99: { a: 0.05 }, memory: { api: 10 } } },
  ]);
});

test('what was not measured is absent, and not 0', () => {
  const [trial] = read(sideOf({ ...loadOf({}), usage: undefined }));
  expect(trial).toMatchObject({ p99: undefined, bytes: undefined, memory: undefined, ready: undefined });
});
