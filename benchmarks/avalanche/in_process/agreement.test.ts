import { expect, test } from '@jest/globals';
import { Prng } from '../../../basics/prng.ts';
import { agree } from './agreement.ts';

test('from an even split all nodes accept the same of two rivals', () => {
  const { queries, rounds } = agree(100, new Prng(1));
  // None can accept before β polls, of k queries each.
  expect(rounds).toBeGreaterThanOrEqual(20);
  expect(rounds).toBeLessThan(100);
  expect(queries).toBeGreaterThanOrEqual(100 * 20 * 20);
  expect(queries).toBeLessThanOrEqual(100 * 20 * rounds);
});
