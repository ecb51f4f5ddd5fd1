import { afterEach, beforeEach, expect, jest, test } from '@jest/globals';
import { type Timeout, Timeouts } from './timeouts.ts';

beforeEach(() => void jest.useFakeTimers());
afterEach(() => void jest.useRealTimers());

const after = (ms: number, expire: () => void): Timeout => ({ deadlineMs: performance.now() + ms, expire });

test.each([1, 50, 51, 5000])('a timeout of %d ms expires once, at its deadline', (ms) => {
  const expire = jest.fn();
  new Timeouts().add(after(ms, expire));
  jest.advanceTimersByTime(ms - 1);
  expect(expire).not.toHaveBeenCalled();
  jest.advanceTimersByTime(1);
  expect(expire).toHaveBeenCalledTimes(1);
  expect(jest.getTimerCount()).toBe(0);
});

test.each([0, 100])('a timeout that is cancelled after %d ms never expires, and later ones do', (ms) => {
  const timeouts = new Timeouts();
  const expired: string[] = [];
  const cancelled = after(1000, () => expired.push('cancelled'));
  timeouts.add(cancelled);
  jest.advanceTimersByTime(ms);
  timeouts.cancel(cancelled);
  timeouts.add(after(1000, () => expired.push('later')));
  jest.runAllTimers();
  expect(expired).toEqual(['later']);
});

test('new timeouts share one timer', () => {
  const timeouts = new Timeouts();
  for (let i = 0; i < 100; i++) timeouts.add(after(1000, () => {}));
  expect(jest.getTimerCount()).toBe(1);
});
