// @needs fast-machine

import { afterAll, expect, test } from '@jest/globals';
import { everywhere } from './client.ts';
import { TestCluster } from './testing/cluster.ts';

const cluster = new TestCluster();
afterAll(() => cluster.close());

test('with two relays every change comes at once, also when one of them ends', async () => {
  const { relays, clients } = await cluster.withTwoRelays();
  const slowest = async (name: string) => {
    let longest = 0;
    for (const [place, writer] of [...clients, ...clients].entries()) {
      const { id } = await writer.createNode({ id: `${name}${place}`, type: 't' });
      longest = Math.max(longest, await everywhere(clients, async (node) => (await node.node(id)) !== null));
    }
    return longest;
  };
  // An operation that only the periodic comparison finds would take up to a second.
  expect(await slowest('both')).toBeLessThan(300);
  await relays[0]!.kill();
  expect(await slowest('one')).toBeLessThan(300);
});
