// @needs time

import { expect, test } from '@jest/globals';
import { counter } from './counter.ts';
import { testContext } from './testing/context.ts';

test('one short pair: plausible figures, a node that refuses nothing under load, nothing left running', async () => {
  const only = ['http_increments_per_second', 'durable_increments_per_second', 'convergence_p99_seconds'];
  using context = testContext({ only, pairs: 1, seconds: 2 });
  const { metrics, notes } = await counter.run(context);
  const found = Object.fromEntries(metrics.map((metric) => [metric.name, metric]));
  expect(Object.keys(found)).toEqual(expect.arrayContaining(only));
  // It fails when a single increment is refused. Nothing on this machine is as slow as 50 a second, or as fast as a bare loopback.
  expect(found.http_increments_per_second!.value).toBeGreaterThan(50);
  expect(found.http_increments_per_second!.value).toBeLessThan(200_000);
  const { value, peer_value, ratio } = found.durable_increments_per_second!;
  // Deltas hold many increments, and JetStream's counters one.
  expect(value).toBeGreaterThan(peer_value!);
  expect(ratio).toBeCloseTo(value / peer_value!);
  expect(found.convergence_p99_seconds!.value).toBeGreaterThan(0);
  expect(notes).toContainEqual(
    expect.stringMatching(/^target (met|MISSED): convergence_p99_seconds, value below 0.005: /),
  );
  expect(context.running()).toEqual([]);
});
