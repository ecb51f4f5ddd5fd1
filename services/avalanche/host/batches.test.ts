import { afterEach, beforeEach, expect, jest, test } from '@jest/globals';
import { TRANSACTIONS_MAX } from '../core/types.ts';
import { Batches } from './batches.ts';

beforeEach(() => void jest.useFakeTimers());
afterEach(() => void jest.useRealTimers());

function batchesOf(count: number, everyMs: number) {
  const found: (readonly number[])[] = [];
  const batches = new Batches<number>(40, (batch) => found.push(batch));
  for (let item = 0; item < count; item++) {
    jest.advanceTimersByTime(everyMs);
    batches.add(item);
  }
  return found;
}

test('at a low rate nothing waits', () => {
  expect(batchesOf(50, 50)).toHaveLength(50);
});

test.each([0, 1, 5])('with one every %d ms all arrive in order, in few batches that fit a vertex', (everyMs) => {
  const found = batchesOf(1000, everyMs);
  jest.advanceTimersByTime(150);
  expect(found.flat()).toEqual([...Array(1000).keys()]);
  expect(found.length).toBeLessThan(100);
  expect(found.filter(({ length }) => length === 0 || length > TRANSACTIONS_MAX)).toEqual([]);
});
