import { expect, test } from '@jest/globals';
import { partsOf, sharesOf } from './executors.ts';

test('the mix is that of the iterations that the script would make by itself, and what it runs once stays out', () => {
  const seed = { executor: 'per-vu-iterations', vus: 1, iterations: 1 };
  const { parts, once } = partsOf({
    browse: { executor: 'constant-vus', vus: 10, duration: '1m' },
    buy: { executor: 'constant-arrival-rate', rate: 200, timeUnit: '1m', duration: '1m' },
    seed,
  });
  expect(sharesOf(parts!.map((part) => ({ ...part, iterationSeconds: 2 })))).toEqual([0.6, 0.4]);
  expect(once).toEqual({ seed });
  expect(partsOf({ seed }).parts).toMatchObject([{ name: 'seed' }]);
});
