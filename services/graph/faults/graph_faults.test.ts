import { afterEach, expect, jest, test } from '@jest/globals';
import { Prng } from '../../../basics/prng.ts';
import { faultSetSchema } from './fault_set.ts';
import { GraphFaults } from './graph_faults.ts';

afterEach(() => void jest.useRealTimers());

test('a fast clock gains time from the fault on, also while other faults come, and is right after the heal', async () => {
  jest.useFakeTimers();
  const parts = { logger: { warn() {} }, metrics: { gauge: () => ({ set() {} }) }, random: new Prng(1) };
  const faults = new GraphFaults(parts as never);
  const clock = { skew_ms: -1000, rate: 2 };
  expect(faultSetSchema).toHaveProperty('properties.clock.properties.rate');
  jest.advanceTimersByTime(60_000);
  await faults.apply({ clock });
  jest.advanceTimersByTime(3000);
  await faults.apply({ clock, messages: { loss: 0.1 } });
  expect(faults.decorators.skewMs()).toBe(2000);
  await faults.apply({});
  expect(faults.decorators.skewMs()).toBe(0);
});
