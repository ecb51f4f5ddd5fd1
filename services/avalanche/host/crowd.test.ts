import { expect, test } from '@jest/globals';
import { Crowd, WAITING_MS_MAX } from './crowd.ts';

const LONG = WAITING_MS_MAX + 1;

/** @param looks when a client comes, and how long work has waited then */
function refusedAt(looks: readonly (readonly [atMs: number, waitedMs: number])[]): number[] {
  let nowMs = 0;
  const crowd = new Crowd(() => nowMs);
  return looks.flatMap(([atMs, waitedMs]) => {
    nowMs = atMs;
    return crowd.isTooLarge(waitedMs) ? [atMs] : [];
  });
}

const during = (fromMs: number, toMs: number, waitedMs: number) =>
  Array.from({ length: (toMs - fromMs) / 100 }, (_, i) => [fromMs + 100 * i, waitedMs] as const);

test('nobody is refused within the limit, nor in a burst', () => {
  expect(refusedAt([...during(0, 3000, WAITING_MS_MAX), ...during(3000, 3600, LONG), [3600, 0]])).toEqual([]);
});

test('a large burst is refused as soon as it is beyond the limit', () => {
  expect(new Crowd().isTooLarge(WAITING_MS_MAX, 1000)).toBe(false);
  expect(new Crowd().isTooLarge(LONG, 150)).toBe(false);
  expect(new Crowd().isTooLarge(LONG, 151)).toBe(true);
});

test('a lasting overload is refused, and then whenever work waits a fifth of the limit', () => {
  expect(refusedAt([[0, 0], ...during(100, 1200, LONG), [1200, 100], [1300, 101]])).toEqual([1000, 1100, 1300]);
});

test('a burst long after an overload is taken, and so is the first client after a stall', () => {
  const overload = during(0, 1100, LONG);
  expect(refusedAt([...overload, ...during(1100, 4000, 0), [4000, LONG], [9000, 5000]])).toEqual([1000]);
});

test('a process that is only slow takes all clients again ten seconds after an overload', () => {
  expect(refusedAt([...during(0, 1100, LONG), ...during(1100, 20_000, 200)]).at(-1)).toBe(10_900);
});
