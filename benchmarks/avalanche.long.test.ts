// @needs time

import { expect, test } from '@jest/globals';
import { avalanche } from './avalanche.ts';
import { testContext } from './testing/context.ts';

test('one short pair: plausible figures of both cores and of a process, nothing left running', async () => {
  const only = ['queries_per_second_100', 'rounds_100', 'memory_bytes_per_node', 'violations'];
  using context = testContext({ only, pairs: 1, seconds: 1, seeds: 4 });
  const { metrics, notes } = await avalanche.run(context);
  expect(metrics.map(({ name }) => name)).toEqual(only);
  const [queries, rounds, memory, violations] = metrics;
  // A sample of 20 takes longer than a nanosecond a node, and no node decides before its twentieth poll.
  for (const side of [queries!.value, queries!.peer_value!]) {
    expect(side).toBeGreaterThan(10_000);
    expect(side).toBeLessThan(1e9);
  }
  for (const side of [rounds!.value, rounds!.peer_value!]) {
    expect(side).toBeGreaterThanOrEqual(20);
    expect(side).toBeLessThan(100);
  }
  // Node alone has more than 40 MB, and a node of 50 has a 50th of it.
  expect(memory!.value).toBeGreaterThan(800_000);
  expect(violations!.value).toBe(0);
  expect(notes).toContainEqual(expect.stringMatching(/^target (met|MISSED): memory_bytes_per_node, value below /));
  expect(context.running()).toEqual([]);
});
