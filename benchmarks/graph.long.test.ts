// @needs time

import { expect, test } from '@jest/globals';
import { graph } from './graph.ts';
import { testContext } from './testing/context.ts';

test('one short pair: plausible figures of the graph and of a peer, nothing left running', async () => {
  const only = ['sync_p99_seconds', 'sync_p99_seconds_beside_stored', 'burst_seconds'];
  using context = testContext({ only, pairs: 1, seconds: 2 });
  const { metrics, notes } = await graph.run(context);
  const of = (name: string, peer: string) => metrics.find((metric) => metric.name === name && metric.peer === peer)!;
  // Everything arrived, or the measurement would have failed. Nothing here takes a minute.
  for (const name of only) {
    const { value, peer_value } = of(name, name.endsWith('_stored') ? 'Yjs that stores' : 'Yjs');
    for (const seconds of [value, peer_value!]) {
      expect(seconds).toBeGreaterThan(0);
      expect(seconds).toBeLessThan(60);
    }
  }
  expect(notes).toContainEqual(expect.stringMatching(/^target (met|MISSED): sync_p99_seconds, value below 0.05: /));
  expect(context.running()).toEqual([]);
});
