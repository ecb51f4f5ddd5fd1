import { expect, test } from '@jest/globals';
import { conditionsOf } from './conditions.ts';
import { stepOf } from './measure.ts';

const usual = {
  counted: 'requests',
  meanSeconds: 0.1,
  perIteration: 1,
  leadSeconds: 0.5,
  failedChecks: 0,
  counters: ['sales'],
};
const conditions = (thresholds: Record<string, string>, objectives = {}, seen = {}) => {
  const own = { thresholds: Object.entries(thresholds).map(([metric, expression]) => ({ metric, expression })) };
  return conditionsOf({ own, capacity: { objectives } } as never, { ...usual, ...seen } as never);
};

/** Plays a step of 8 s against a service that takes 100 ms, and starts at most `limit` requests a second. */
function missed(rate: number, limit: number, { failedShare = 0, stallsAt = Number.NaN } = {}) {
  const requests = Array.from({ length: 8 * rate }, (_, place) => {
    const [from, to] = [place / rate, Math.max(place / rate, place / limit) + 0.1];
    return { from, to: to > stallsAt && to < stallsAt + 0.5 ? stallsAt + 0.5 : to };
  });
  const readings = Array.from({ length: 32 }, (_, place) => {
    const ended = requests.filter(({ to }) => to <= place / 4);
    const waiting = requests.filter(({ from }) => from <= place / 4).length - ended.length;
    const seconds = ended.reduce((sum, { from, to }) => sum + to - from, 0);
    const counts = { ended: ended.length, iterations: ended.length, failed: failedShare * ended.length };
    return { at: 250 * place, ...counts, seconds, waiting, thrown: 0, dropped: 0 };
  });
  const offered = { readings, use: {}, summary: { metrics: [], thresholds: [] } };
  return stepOf(rate, offered as never, usual as never, conditions({ http_req_duration: 'p(95)<5000' })).missed;
}

test('a rate just above the limit fails by its queue, long before a generous threshold is crossed', () => {
  expect(missed(39, 40)).toEqual([]);
  expect(missed(42, 40)).toEqual(['a growing queue']);
  expect(missed(40, 0.01)).toEqual(['no answers']);
});

test('a stall of the machine is no growing queue', () => {
  for (const stallsAt of [1, 3.5, 6.5]) expect(missed(30, 40, { stallsAt })).toEqual([]);
});

test('errors fail a rate', () => {
  expect(missed(100, 200, { failedShare: 0.05 })).toEqual(['5 % errors']);
});

test.each([
  ['the defaults', conditions({}), ['p95 under 500 ms', 'errors under 1 %']],
  ['a slow service', conditions({}, {}, { meanSeconds: 0.7 }), ['p95 under 2 s', 'errors under 1 %']],
  [
    'thresholds, but not those on the size of the load',
    conditions({
      http_req_duration: 'p(99)<250',
      http_req_failed: 'rate<0.05',
      http_reqs: 'rate>100',
      orders: 'count>9',
      sales: 'rate>0.5',
    }),
    ['p99 under 250 ms', 'errors under 5 %'],
  ],
  [
    'objectives',
    conditions({}, { availability: { value: 0.999 }, read_p99: { value: 0.05 } }),
    ['read p99 under 50 ms', 'errors under 0.1 %'],
  ],
  [
    'the checks that fail at any load',
    conditions({}, {}, { failedChecks: 0.05 }),
    ['p95 under 500 ms', '`rate>=0.85` on checks', 'errors under 1 %'],
  ],
])('a rate is held against %s', (_, { texts }, expected) => {
  expect(texts).toEqual(expected);
});

test.each([
  ['only the 404s that it asks for', 0, []],
  ['a status that no list has', 10, ['10 % errors']],
])('a script that provokes errors gets %s', (_, unlisted, expected) => {
  const reading = (at: number, ended: number) => ({ at, ended, failed: 0, seconds: 0, waiting: 0, dropped: 0 });
  const metrics = [
    { name: 'http_reqs', values: { count: 100 } },
    { name: 'http_reqs{status:404}', values: { count: 50 } },
    { name: 'http_req_failed', values: { passes: 50 + unlisted } },
  ];
  const offered = { readings: [reading(0, 0), reading(5000, 100)], summary: { metrics, thresholds: [] } };
  const provoking = { ...usual, provokesErrors: true };
  expect(stepOf(20, offered as never, provoking as never, conditions({})).missed).toEqual(expected);
});
