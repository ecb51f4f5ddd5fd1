import { expect, test } from '@jest/globals';
import { Counts } from './counts.ts';
import { shedInSpikes } from './shed.ts';

/** A load of 40 s. @param serves the requests a second that the service serves of a rate */
function shed(rateAt: (second: number) => number, serves: (rate: number) => number): number {
  const route = { name: 'GET /', kind: 'request' };
  const rates = Array.from({ length: 40 }, (_, second) => rateAt(second));
  const seconds = rates.map((rate, second) => {
    const counts = Object.assign(new Counts(), { served: serves(rate), failed: rate - serves(rate) });
    return { from: 1000 * second, to: 1000 * second + 999, routes: new Map([[route, counts]]) };
  });
  const levels = seconds.flatMap(({ from }, second) => [from, from + 1000].map((at) => [at, rates[second]]));
  const record = { load: { from: 0 }, scenario: { load: { durationMs: 40_000, own: { executors: [{ levels }] } } } };
  return shedInSpikes(record as never, { seconds, routes: [route], end: 40_000 } as never);
}

const spike = (second: number) => (second >= 10 && second < 15 ? 50 : 10);

test('what exceeds the usual load may be shed, and the usual load may not', () => {
  expect(shed(spike, (rate) => Math.min(rate, 20))).toBe(5 * 30);
  expect(shed(spike, (rate) => (rate > 10 ? 0 : rate))).toBe(5 * 40);
});

test.each([
  ['stays up', (second: number) => (second < 30 ? 10 : 50)],
  ['is less than twice the usual one', (second: number) => (second >= 10 && second < 15 ? 18 : 10)],
])('a load that %s is no spike', (_, rateAt) => {
  expect(shed(rateAt, (rate) => Math.min(rate, 12))).toBe(0);
});
