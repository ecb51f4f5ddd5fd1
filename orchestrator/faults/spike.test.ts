import { expect, test } from '@jest/globals';
import { effectOf } from './spike.ts';

const before = { at: 0, iterations: 80, users: 1, dropped: 0 };

test('a spike has its effect if k6 starts its iterations, whether or not they end', () => {
  expect(effectOf([before, { at: 5000, iterations: 180, users: 101, dropped: 0 }])).toEqual({
    effect: 'k6 started 40 iterations a second, with up to 101 users at a time',
  });
});

test('a spike that k6 drops, or that it says nothing about, has none', () => {
  expect(effectOf([before, { at: 5000, iterations: 120, users: 2, dropped: 160 }]).noEffect).toMatch('dropped 160');
  expect(effectOf([before]).noEffect).toBe('k6 did not answer meanwhile');
});
