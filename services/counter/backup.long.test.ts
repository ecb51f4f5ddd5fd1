// @needs time

import { afterAll, expect, test } from '@jest/globals';
import { jetstreamManager } from '@nats-io/jetstream';
import { Objm } from '@nats-io/obj';
import { connect } from '@nats-io/transport-node';
import { until } from '../../basics/until.ts';
import type { Flags } from '../kit/testing/node_process.ts';
import { backUp, restore } from './testing/backup.ts';
import { CounterCluster } from './testing/counter_cluster.ts';
import type { CounterProcess } from './testing/counter_process.ts';

const cluster = await CounterCluster.start(20);
const at = { client: cluster.client, manager: await jetstreamManager(cluster.client) };

afterAll(() => cluster.close());

function node(id: number, stream: string, flags: Flags = {}): CounterProcess {
  return cluster.node(id, stream, { 'snapshot-messages': 10, ...flags });
}

/** A stream of which snapshots hold the first part alone. */
async function count(stream: string, place = at, flags: Flags = {}): Promise<CounterProcess> {
  const { client, manager } = place;
  const first = await node(0, stream, flags).ready();
  for (let i = 0; i < 35; i++) await first.add('c', 1);
  const store = await new Objm(client).open(`${stream}_snapshots`);
  await until(async () => (await store.list()).length === 2, { what: 'two snapshots' });
  await until(async () => (await manager.streams.info(stream)).state.first_seq > 1, { what: 'a shorter stream' });
  return first;
}

/** Both streams are lost, and put back from their backups. */
async function loseAndRestore(stream: string, { client, manager } = at): Promise<void> {
  for (const name of [stream, `OBJ_${stream}_snapshots`]) {
    const backup = await backUp(client, name);
    await manager.streams.delete(name);
    await restore(client, backup);
  }
}

test('a restored stream is the same one: nodes go on, and new ones know the counters', async () => {
  const first = await count('restored');
  await loseAndRestore('restored');
  await until(async () => (await first.readiness())?.ready === true, { what: 'a node that goes on' });
  expect((await first.add('c', 1)).value).toBe(36);
  const second = await node(1, 'restored').ready();
  expect(await second.value('c')).toBe(36);
});

test('a stream of a release that gave it no identity is opened whole, restored or not', async () => {
  const first = await count('older');
  await first.kill('SIGTERM');
  await at.manager.streams.update('older', { metadata: {} });
  await loseAndRestore('older');
  const second = await node(1, 'older').ready();
  expect(await second.value('c')).toBe(35);
  expect((await second.add('c', 1)).value).toBe(36);
});

test('so is one of a cluster of three servers', async () => {
  const ports = [0, 1, 2].map(() => cluster.port());
  const routes = ports.map((port) => `nats://127.0.0.1:${port}`);
  const servers = await Promise.all(
    ports.map((port) =>
      cluster.serve({ server_name: `s${port}`, cluster: { name: 'three', listen: `127.0.0.1:${port}`, routes } }),
    ),
  );
  const addresses = servers.map(({ address }) => address);
  const client = await connect({ servers: addresses });
  const manager = await until(() => jetstreamManager(client).catch(() => null), { what: 'a leader of JetStream' });
  const place = { client, manager };
  const flags = { nats: addresses.join(','), 'stream-replicas': 3 };
  const first = await count('three', place, flags);
  await loseAndRestore('three', place);
  await until(async () => (await first.readiness())?.ready === true, { what: 'a node that goes on' });
  expect((await first.add('c', 1)).value).toBe(36);
  expect(await (await node(1, 'three', flags).ready()).value('c')).toBe(36);
  await client.close();
});
