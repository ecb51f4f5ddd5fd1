import { expect, test } from '@jest/globals';
import { nextStartMs } from './head_start.ts';

const MINUTE = 60_000;
const repeat = { everyMs: 10 * MINUTE, count: 12 };

test.each([
  ['two minutes ahead', 2, 1, 18],
  ['before a fault that lasts until its turn', 6, 5, 15.5],
])('the next k6 starts %s', (_, at, length, start) => {
  const fault = { atMs: at * MINUTE, healAfterMs: length * MINUTE, repeat };
  expect(nextStartMs({ from: 10 * MINUTE, to: 20 * MINUTE }, [fault])).toBe(start * MINUTE);
});
