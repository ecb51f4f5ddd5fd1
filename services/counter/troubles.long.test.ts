// @needs time

import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, describe, expect, test } from '@jest/globals';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import { until } from '../../basics/until.ts';
import { DeltaStream } from './jetstream/delta_stream.ts';
import { CounterCluster } from './testing/counter_cluster.ts';
import type { CounterProcess } from './testing/counter_process.ts';

const cluster = await CounterCluster.start(40);
const { client } = cluster;
const manager = await jetstreamManager(client);

afterAll(() => cluster.close());

/** Waits until the node is ready, or says this reason why it is not. */
async function says(node: CounterProcess, expected: RegExp | 'ready'): Promise<void> {
  let last: unknown;
  const isThere = async () => {
    const readiness = await node.readiness();
    last = readiness;
    return expected === 'ready' ? readiness?.ready === true : expected.test(readiness?.reason ?? '');
  };
  await until(isThere, { what: () => `${expected}, last ${JSON.stringify(last)},` });
}

describe('a stream that could lose counts', () => {
  test('is not used: the node names the setting and ends', async () => {
    await manager.streams.add({ name: 'short', subjects: ['short.*'], max_age: 60_000_000_000 });
    const refused = cluster.node(0, 'short');
    expect(await refused.exit()).toBe(4);
    expect(refused.stderr).toContain('the stream "short" can lose counts: set max_age to 0');
  });

  test('is not counted on any more when its settings change', async () => {
    const only = await cluster.node(0, 'changed').ready();
    await only.add('c', 3);
    await manager.streams.update('changed', { max_msgs: 100 });
    await says(only, /the stream "changed" can lose counts: set discard to new/);
    expect(await only.add('c', 1)).toMatchObject({ status: 503, error: { code: 'UNAVAILABLE' } });
    await manager.streams.update('changed', { max_msgs: -1 });
    await says(only, 'ready');
    expect((await only.add('c', 1)).value).toBe(4);
  });

  test('holds for the bucket of its snapshots, too', async () => {
    await cluster.node(0, 'bucket').ready();
    await manager.streams.update('OBJ_bucket_snapshots', { max_age: 60_000_000_000, duplicate_window: 60_000_000_000 });
    const refused = cluster.node(1, 'bucket');
    expect(await refused.exit()).toBe(4);
    expect(refused.stderr).toContain('the stream "OBJ_bucket_snapshots" can lose counts: set max_age to 0');
  });
});

test('a node waits while the server that has JetStream is away behind a leaf node', async () => {
  const listen = `127.0.0.1:${cluster.port()}`;
  const remote = { store_dir: join(cluster.directory, 'hub'), domain: 'hub' };
  const hub = await cluster.serve({ server_name: 'hub', jetstream: remote, leafnodes: { listen } });
  await hub.kill('SIGTERM');
  const leaf = await cluster.serve({
    server_name: 'leaf',
    jetstream: false,
    default_js_domain: { $G: 'hub' },
    leafnodes: { remotes: [{ url: `nats://${listen}` }], reconnect: 1 },
  });
  const only = cluster.node(0, 'leaf', { nats: leaf.address });
  await says(only, /^no server with JetStream can be reached through NATS at/);
  await hub.start();
  await says(only, 'ready');
  expect((await only.add('c', 1)).value).toBe(1);
});

test('a server that takes small messages only gets small deltas, and snapshots in small pieces', async () => {
  const own = await cluster.serve({ max_payload: 65_536 });
  const only = await cluster.node(0, 'small', { nats: own.address, 'snapshot-messages': 10 }).ready();
  const burst = async (from: number) => {
    const names = Array.from({ length: 600 }, (_, place) => `${'n'.repeat(100)}${from + place}`);
    const answers = await Promise.all(
      names.map((name) => only.add(name, 1, { 'idempotency-key': name, 'request-timeout': '30' })),
    );
    expect(new Set(answers.map(({ status }) => status))).toEqual(new Set([200]));
  };
  await burst(0);
  for (let i = 0; i < 10; i++) await only.add('c', 1);
  await until(async () => (await only.metric('counter_snapshots_total', 'stored')) > 0, { what: 'a snapshot' });
  await own.kill();
  await own.start({ max_payload: 16_384 });
  await says(only, 'ready');
  await burst(600);
});

test('what JetStream refuses will certainly not count, and the node is not ready until JetStream stores messages again', async () => {
  const limited = { store_dir: join(cluster.directory, 'full'), max_file_store: 1_000_000 };
  const own = await cluster.serve({ jetstream: limited });
  const only = await cluster.node(0, 'full', { nats: own.address }).ready();
  await only.add('c', 1);
  const other = await connect({ servers: own.address });
  const streams = (await jetstreamManager(other)).streams;
  await streams.add({ name: 'filler', subjects: ['filler'] });
  const publish = () => jetstream(other).publish('filler', new Uint8Array(100_000));
  await until(
    () =>
      publish().then(
        () => false,
        () => true,
      ),
    { what: 'a full server' },
  );
  expect(await only.add('c', 1)).toMatchObject({
    status: 503,
    error: { code: 'UNAVAILABLE', definite: true, message: expect.stringContaining('insufficient resources') },
  });
  await says(only, /is not storing messages: insufficient resources \(code 10023\)/);
  await streams.delete('filler');
  await says(only, 'ready');
  expect((await only.add('c', 1)).value).toBe(2);
  await other.close();
});

describe('messages that are deleted in the middle of the stream', () => {
  test('are in a snapshot of the nodes that have read them, and new nodes begin with it', async () => {
    const one = cluster.node(0, 'hole');
    const other = cluster.node(1, 'hole');
    await Promise.all([one.ready(), other.ready()]);
    for (let i = 0; i < 5; i++) {
      await one.add('c', 1);
      await other.add('c', 1);
    }
    await manager.streams.purge('hole', { filter: 'hole.1' });
    const third = await cluster.node(2, 'hole').ready();
    expect(await third.value('c')).toBe(10);
  });

  test.each(['middle', 'end'])('are named by a node that misses them at the %s, which then waits', async (place) => {
    const stream = `lost-${place}`;
    const one = await cluster.node(0, stream).ready();
    const other = await cluster.node(1, stream).ready();
    await other.add('c', 1);
    if (place === 'middle') await one.add('c', 1);
    await Promise.all([one.kill(), other.kill()]);
    await manager.streams.purge(stream, { filter: `${stream}.1` });
    const third = cluster.node(2, stream);
    await says(third, new RegExp(`^messages \\d+ to \\d+ of the stream "${stream}" were deleted, and no snapshot`));
    const consumers = async () => (await manager.streams.info(stream)).state.consumer_count;
    const before = await consumers();
    await delay(3000);
    expect(await consumers()).toBe(before);
  });
});

test('the size of messages has a limit while there is no connection, too', async () => {
  const stream = await DeltaStream.open({
    servers: [cluster.nats.address],
    natsUser: undefined,
    natsPassword: undefined,
    stream: 'closed',
    streamReplicas: 1,
    nodeId: 0,
  });
  const { bytesMax } = stream;
  await stream.close();
  expect(stream.bytesMax).toBeGreaterThan(1000);
  expect(stream.bytesMax).toBeLessThan(bytesMax);
});
