import { afterAll, expect, test } from '@jest/globals';
import { until } from '../../basics/until.ts';
import { everywhere } from './client.ts';
import { type GraphProcess, settled, TestCluster } from './testing/cluster.ts';

const cluster = new TestCluster();
afterAll(() => cluster.close());

test('what was removed is forgotten after a while, and a node that was away for longer may not bring it back', async () => {
  const own = await cluster.relay().start().ready();
  const flags = { 'retention-seconds': 3 };
  const [one, two, away] = ['one', 'two', 'away'].map((name) => cluster.node(name, own, flags).start()) as [
    GraphProcess,
    GraphProcess,
    GraphProcess,
  ];
  await Promise.all([one, two, away].map((node) => node.ready()));
  await one.client.createNode({ id: 'gone', type: 't' });
  await settled([one.client, two.client, away.client]);
  // Stop gracefully: writes of other nodes reach this node's disk only a moment after they are visible.
  await away.kill('SIGTERM');
  await one.client.removeNode('gone');
  const forgotten = async () => (await two.client.status()).operations.count === 0;
  await until(forgotten, { everyMs: 100, what: 'forgetting' });
  await away.start();
  const isParted = async (node: GraphProcess, from: RegExp) => from.test((await node.readiness())?.reason ?? '');
  await until(() => isParted(away, /^parted from (one, two|two, one): offline for longer/), {
    what: 'a node that says why it stays away',
  });
  await until(() => isParted(two, /^parted from away/), { what: 'a node that says who is not let in' });
  expect(await away.readiness()).toMatchObject({ ready: false });
  expect(await two.readiness()).toMatchObject({ ready: true });
  await away.client.createNode({ id: 'alone', type: 't' });
  await one.client.createNode({ id: 'together', type: 't' });
  await everywhere([two.client], async (node) => (await node.node('together')) !== null);
  expect((await two.client.nodes()).map(({ id }) => id)).toEqual(['together']);
});

// GUN numbers peers at each relay: two nodes with the same number at different relays must not be taken for one.
test('with two relays every change arrives, also when one of them ends', async () => {
  const { relays, clients } = await cluster.withTwoRelays();
  const arrive = async (name: string) => {
    for (const [place, writer] of clients.entries()) {
      const { id } = await writer.createNode({ id: `${name}${place}`, type: 't' });
      await everywhere(clients, async (node) => (await node.node(id)) !== null);
    }
  };
  await arrive('both');
  await relays[0]!.kill();
  await arrive('one');
});
