/** From k6's samples and summary to figures and evidence. `scripts.long.test.ts` does it with k6 itself. */
import { expect, test } from '@jest/globals';
import { parseLoadSummary } from '../../programs/k6/summary.ts';
import { Answers } from './answers.ts';
import { commonLoad, isComparable } from './calibration.ts';
import { Evidence, fewerAnswers, whyUnusable, wrongAnswers } from './evidence.ts';
import type { LoadResult } from './load_result.ts';
import { readFigures } from './readings.ts';
import { RouteNames } from './routes.ts';
import { Samples } from './samples.ts';
import { Summary } from './summary.ts';

const fittingLoad = (result: LoadResult) => commonLoad([result]);

const NODE = '127.0.0.1:4000';

/** Milliseconds from the begin of its iteration, metric, value and tags. */
type Event = [number, string, number, Record<string, string>?];

const get = (endMs: number, tookMs: number, address = NODE, failed = 0): Event[] => [
  [endMs, 'http_req_duration', tookMs, { url: `http://${address}/items`, status: failed ? '500' : '200' }],
];
const call = (status: string): Event[] => [[5, 'grpc_req_duration', 5, { url: `${NODE}/p.S/M`, status }]];
const socket = (sent: number[], received: number[], status = '101'): Event[] => [
  [0, 'ws_connecting', 1, { url: `ws://${NODE}`, status }],
  ...sent.map((at): Event => [at, 'ws_msgs_sent', 1, { url: `ws://${NODE}` }]),
  ...received.map((at): Event => [at, 'ws_msgs_received', 1, { url: `ws://${NODE}` }]),
];

interface Part {
  readonly events: Event[];
  readonly wallMs?: number;
  readonly count?: number;
}

function loadOf(parts: Record<string, Part>, metrics: object = {}): LoadResult {
  const samples = new Samples((origin) => (origin.endsWith(':4000') ? 'node' : undefined));
  for (const [part, { events, wallMs = 20, count = 100 }] of Object.entries(parts)) {
    const all: Event[] = [[0, 'gate_begun', 1, { part }], ...events, [wallMs, 'iteration_duration', wallMs]];
    for (let index = 0; index < count; index++)
      for (const [atMs, metric, value, tags = {}] of all)
        samples.add({ metric, at: 1_000_000 + atMs, value, tags, metadata: { gate_user: '1' } });
  }
  const summary = parseLoadSummary(JSON.stringify({ metrics: { iterations: { count: 100 }, ...metrics } }))!;
  return { summary: new Summary(summary), samples, errors: [], isCutShort: false };
}

const only = (events: Event[], wallMs?: number, metrics?: object) => loadOf({ default: { events, wallMs } }, metrics);

function figuresOf(result: LoadResult) {
  const paced = { result, routes: new Map(), usage: undefined };
  const { throughput, p50, p95, mean } = readFigures(
    [{ paced, busy: undefined, startsMs: [] }],
    fittingLoad(result),
    true,
  )[0]!;
  return { throughput, p50, p95, mean };
}

function doubtsOf(result: LoadResult): string {
  const evidence = new Evidence(() => {});
  evidence.add('head', false, result);
  return evidence.doubts.join();
}

test('think time and requests to other addresses are in no figure', () => {
  const result = only([...get(20, 20), ...get(600, 80, 'login:443'), ...get(1030, 30)], 2000);
  const time = expect.closeTo(0.05, 6);
  expect(figuresOf(result)).toEqual({ throughput: undefined, p50: time, p95: time, mean: time });
  expect(doubtsOf(result)).toBe('');
  expect(figuresOf(only(get(20, 20)))).toMatchObject({ throughput: 1200, mean: undefined });
});

test('a quick and rare scenario weighs as much as a slow and frequent one', () => {
  const p50 = (quickMs: number) =>
    figuresOf(loadOf({ slow: { events: get(500, 500) }, quick: { events: get(quickMs, quickMs), count: 5 } })).p50!;
  expect(p50(8) / p50(2)).toBeCloseTo(2);
});

test('a WebSocket is timed from each message to its answer', () => {
  const result = only(socket([2, 500, 900], [3, 22, 520]), 900);
  expect(figuresOf(result).p50).toBeCloseTo(0.041, 6);
  expect(doubtsOf(result)).toBe('');
});

test.each<[string, Event[], string]>([
  ['messages that answer nothing', socket([2], [100, 200, 300]), 'one reply to each WebSocket message'],
  [
    'a handler that sleeps',
    [...socket([2], [302]), [302, 'gate_handler_blocked', 300]],
    'sleeps while waiting for a reply',
  ],
  ['no call that succeeds', call('5'), 'no successful gRPC or WebSocket response'],
  ['requests that mostly miss', [1, 2, 3].flatMap((at) => get(at, 1, 'shop:80')).concat(get(9, 1)), 'to shop:80'],
])('%s: no pass', (_, events, text) => {
  expect(doubtsOf(only(events))).toMatch(text);
});

test('a script that never asks the nodes cannot be measured, unless it times its own protocol', () => {
  expect(whyUnusable(only(get(5, 5, '127.0.0.1:3000')))).toMatch('they went to 127.0.0.1:3000');
  expect(whyUnusable(only([]))).toMatch('no HTTP, gRPC or WebSocket requests');
  expect(whyUnusable(only([[9, 'operation_duration', 5]]))).toBeUndefined();
});

test.each<[Event[], string]>([
  [get(5, 5, NODE, 1), 'requests of the scenario rare'],
  [call('14'), 'requests of the scenario rare'],
  [socket([], [], '503'), 'requests of the scenario rare'],
  [[[5, 'checks', 0, { check: 'paid' }]], 'the check "paid"'],
  [[[5, 'gate_exceptions', 1]], 'exceptions of the scenario rare'],
])('many good answers do not hide a broken scenario: %j', (events, text) => {
  const good = { events: [...get(5, 5), [5, 'checks', 1, { check: 'listed' }] as Event], count: 500 };
  expect(wrongAnswers(loadOf({ good }))).toBeUndefined();
  expect(wrongAnswers(loadOf({ good, rare: { events, count: 2 } }))).toMatch(text);
});

test('each kind of threshold is judged where the load of the gate lets it hold', () => {
  const crossing = (metric: string, values: object, expression: string) =>
    only(get(5, 5), 5, { [metric]: { ...values, thresholds: { [expression]: true } } });
  expect(wrongAnswers(crossing('errors{kind:pay}', { passes: 9, value: 1 }, 'rate<0.01'))).toMatch('errors{kind:pay}');
  expect(wrongAnswers(crossing('errors', { count: 20 }, 'count<10'))).toMatch('count<10');

  const slow = crossing('http_req_duration', { med: 5 }, 'med<2');
  expect([wrongAnswers(slow), doubtsOf(slow)]).toEqual([undefined, '']);
  expect(slow.summary.crossed('times')).toEqual(['http_req_duration: med<2']);

  const small = crossing('http_reqs', { count: 100 }, 'count>1000');
  expect([wrongAnswers(small), doubtsOf(small)]).toEqual([undefined, '']);

  const orders = (count: number) => crossing('orders', { count }, 'count>1000');
  expect([wrongAnswers(orders(95)), fewerAnswers(orders(100), orders(85))]).toEqual([undefined, undefined]);
  expect(fewerAnswers(orders(100), orders(20))).toMatch('where the base has 100');
  expect(doubtsOf(orders(0))).toMatch('stayed at 0');
});

test('a head with fewer good answers than the base is wrong, whatever their status', () => {
  expect(fewerAnswers(only(call('0')), only(call('5')))).toMatch('0 successful');
  expect(fewerAnswers(only(socket([2], [9])), only(socket([2], [])))).toMatch('0 successful');
});

test('a head with which the script leaves out a check is wrong', () => {
  const checking = (...names: string[]) => only(names.map((check): Event => [5, 'checks', 1, { check }]));
  expect(fewerAnswers(checking('listed', 'paid'), checking('listed'))).toMatch('never reached the check "paid"');
  expect(fewerAnswers(checking('port 1 is up'), checking('port 2 is up'))).toBeUndefined();
});

test('a stored load that timed think time, or other scenarios, cannot be compared', () => {
  const stored = { operations: 96, turnMs: 230, ratePerSecond: 6 };
  const pausing = fittingLoad(only(get(20, 20), 1020));
  expect(isComparable(stored, fittingLoad(only(get(20, 20))))).toBe(true);
  expect(isComparable(pausing, pausing)).toBe(true);
  expect(isComparable(stored, pausing)).toBe(false);
  expect(isComparable(stored, fittingLoad(loadOf({ a: { events: get(20, 20) }, b: { events: get(20, 20) } })))).toBe(
    false,
  );
});

test('ids make no routes, while the names and groups of the script do', () => {
  const words = Array.from({ length: 25 }, (_, index) => `w${String.fromCharCode(97 + index)}`);
  const ask = (path: string, group = '') =>
    get(5, 5).map(
      ([at, metric, value]): Event => [at, metric, value, { url: `http://${NODE}${path}`, method: 'GET', group }],
    );
  const events = [
    ...words.flatMap((word, id) => [`/items/${id}?a=b`, `/tags/${word}x`, `/rpc/${word}`].flatMap((path) => ask(path))),
    ...ask('/items/1', '::cart'),
  ];
  const [routes] = new RouteNames(words.map((word) => `'/rpc/${word}'`).join()).of([
    loadOf({ default: { events, count: 1 } }),
  ]);
  expect([...routes!.keys()]).toEqual([
    'GET /items/#',
    'GET /tags/#',
    ...words.map((word) => `GET /rpc/${word}`),
    'cart › GET /items/#',
  ]);
  expect(routes!.get('GET /items/#')!.latenciesMs).toHaveLength(25);
});

test('errors count against the head only if the base lacks them, and fail it only if they come again', () => {
  const after = (...loads: [base: number, head: number][]) => {
    const answers = new Answers();
    for (const failed of loads)
      for (const [index, side] of (['base', 'head'] as const).entries()) {
        const result = loadOf({
          good: { events: get(5, 5), count: 20 },
          bad: { events: get(5, 5, NODE, 1), count: failed[index] },
        });
        answers.add(side, result, new RouteNames('').of([result])[0]!);
      }
    return answers.failure ? 'fail' : answers.whyUnfit('base') ? 'unfit' : answers.doubts.length > 0 ? 'doubt' : 'fine';
  };
  expect([after([5, 0]), after([5, 5]), after([0, 1]), after([0, 20])]).toEqual(['fine', 'fine', 'doubt', 'doubt']);
  expect([after([0, 20], [0, 20]), after([5, 5], [5, 5], [5, 5])]).toEqual(['fail', 'unfit']);
});

test('a tested service without load is a doubt if it has changed, and a note if not', () => {
  const used = (receivedBytes: number) => ({ cpuSeconds: 1, memoryBytes: 1, receivedBytes });
  const bill = {
    usage: new Map([
      ['api', used(9000)],
      ['admin', used(0)],
    ]),
    requests: new Map([['GET /', 100]]),
  };
  const after = (difference: string) => {
    const evidence = new Evidence(() => {});
    evidence.addArrival(['api', 'admin'], bill, [difference]);
    return [evidence.doubts, evidence.notes];
  };
  expect(after('api: a different image')).toEqual([[], ['hardly any load reached admin']]);
  expect(after('admin: a different image')).toEqual([
    [expect.stringContaining('change to admin was not measured')],
    [],
  ]);
});
