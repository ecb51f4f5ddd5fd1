import { expect, test } from '@jest/globals';
import { partOf, sharesOf } from './executors.ts';

test('the mix is that of the iterations that the script would make by itself', () => {
  const parts = [
    { ...partOf('browse', { executor: 'constant-vus', vus: 10, duration: '1m' }), iterationSeconds: 2 },
    partOf('buy', { executor: 'constant-arrival-rate', rate: 190, timeUnit: '1m', duration: '1m' }),
    partOf('seed', { executor: 'per-vu-iterations', vus: 2, iterations: 5 }),
  ];
  expect(sharesOf(parts)).toEqual([0.6, 0.38, 0.02]);
});
