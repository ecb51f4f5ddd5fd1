import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, describe, expect, test } from '@jest/globals';
import { jetstream, jetstreamManager } from '@nats-io/jetstream';
import { Objm } from '@nats-io/obj';
import { until } from '../../basics/until.ts';
import { encodeMessage } from './core/messages.ts';
import { CounterCluster } from './testing/counter_cluster.ts';
import { sees } from './testing/counter_process.ts';

const cluster = await CounterCluster.start(80);
const { client, directory } = cluster;
const node = cluster.node.bind(cluster);
const serve = cluster.serve.bind(cluster);

afterAll(() => cluster.close());

describe('what stands in the way is said, and ends the node with 4', () => {
  test('a node id that somebody else has; its own it takes up again at once', async () => {
    const first = await node(5, 'lease').ready();
    const second = node(5, 'lease');
    expect(await second.exit()).toBe(4);
    expect(second.stderr).toMatch(
      /^counter_node: node id 5 is held by process \d+ on \S+ since .*: choose another --node-id/,
    );
    await first.kill();
    await first.start().ready();
    // After an orderly end anybody may have it.
    expect(await first.kill('SIGTERM')).toBe(0);
    await node(5, 'lease').ready();
  });

  test('an account without JetStream', async () => {
    const own = await serve({ accounts: { A: { users: [{ user: 'counter', password: 'right' }] } } });
    const refused = node(0, 'x', { nats: own.address, 'nats-user': 'counter' }, { NATS_PASSWORD: 'right' });
    expect(await refused.exit()).toBe(4);
    expect(refused.stderr).toContain('has no JetStream for this account');
  });

  test('wrong credentials, and none', async () => {
    const closed = await serve({ authorization: { users: [{ user: 'counter', password: 'right' }] } });
    const flags = { nats: closed.address, 'nats-user': 'counter' };
    const refused = node(0, 'x', flags, { NATS_PASSWORD: 'wrong' });
    const nobody = node(0, 'x', { nats: closed.address });
    expect(await refused.exit()).toBe(4);
    expect(refused.stderr).toContain('refuses user "counter" with this password');
    expect(refused.stderr + refused.stdout).not.toContain('wrong"');
    expect(await nobody.exit()).toBe(4);
    expect(nobody.stderr).toContain('refuses a client without a user: set --nats-user and $NATS_PASSWORD');
    await node(0, 'x', flags, { NATS_PASSWORD: 'right' }).ready();
  });

  test("a stream that is somebody else's", async () => {
    await (await jetstreamManager(client)).streams.add({ name: 'orders', subjects: ['orders.new', 'orders.old'] });
    const refused = node(0, 'orders');
    expect(await refused.exit()).toBe(4);
    expect(refused.stderr).toContain('the stream "orders" is used by something else');
  });
});

test('a stream that is deleted under way is not made anew: the node says so, and goes on reading', async () => {
  const only = await node(0, 'deleted').ready();
  await only.add('c', 3);
  const manager = await jetstreamManager(client);
  await manager.streams.delete('deleted');
  await until(async () => (await only.readiness())?.ready === false, { what: 'an unready node' });
  expect((await only.readiness())?.reason).toContain('the stream "deleted" was deleted: restore it from a backup');
  expect(await only.value('c')).toBe(3);
  expect(await only.add('c', 1)).toMatchObject({ status: 503, error: { code: 'UNAVAILABLE' } });
  await manager.streams.add({ name: 'deleted', subjects: ['deleted.*'] });
  await until(async () => /was recreated/.test((await only.readiness())?.reason ?? ''), {
    what: 'a node that sees another stream',
  });
  expect(await only.add('c', 1)).toMatchObject({ status: 503 });
});

test('a stream that has lost its end gets nothing more; nodes that start anew go on with what it has', async () => {
  const own = await serve();
  const flags = { nats: own.address };
  const only = await node(0, 'tail', flags).ready();
  await only.add('c', 3);
  await own.kill('SIGTERM');
  own.save();
  await own.start();
  await until(async () => (await only.readiness())?.ready === true, { what: 'a node that is back' });
  for (let i = 0; i < 5; i++) await only.add('c', 1);
  await own.kill('SIGTERM');
  own.restore();
  await own.start();
  await until(async () => /has lost its newest messages/.test((await only.readiness())?.reason ?? ''), {
    what: 'a node that sees it',
  });
  expect(await only.add('c', 100)).toMatchObject({ status: 503, error: { code: 'UNAVAILABLE' } });
  expect(await only.value('c')).toBe(8);
  const other = await node(1, 'tail', flags).ready();
  expect(await other.value('c')).toBe(3);
  // It is longer now than what the first node has read, and still another one.
  for (let i = 0; i < 10; i++) await other.add('c', 1);
  expect(await only.add('c', 100)).toMatchObject({ status: 503 });
});

test('an empty stream in the place of one that was deleted begins empty, whatever snapshots are left', async () => {
  const first = await node(0, 'anew', { 'snapshot-messages': 10 }).ready();
  for (let i = 0; i < 25; i++) await first.add('c', 1);
  const store = await new Objm(client).open('anew_snapshots');
  await until(async () => (await store.list()).length === 2, { what: 'two snapshots' });
  await first.kill('SIGTERM');
  await (await jetstreamManager(client)).streams.delete('anew');
  const second = await node(0, 'anew', { 'snapshot-messages': 10 }).ready();
  expect((await second.add('c', 1)).value).toBe(1);
});

test('of two processes with copies of one directory the first one ends; nothing is lost', async () => {
  const first = await node(0, 'copied', { 'data-dir': join(directory, 'original'), 'lease-seconds': 1 }).ready();
  await first.add('c', 5);
  cpSync(join(directory, 'original', 'identity'), join(directory, 'copy', 'identity'));
  const second = await node(0, 'copied', { 'data-dir': join(directory, 'copy'), 'lease-seconds': 1 }).ready();
  expect(await first.exit()).toBe(4);
  expect((await second.add('c', 1)).value).toBe(6);
});

test('a server that refuses its clients for a while does not lose them', async () => {
  const closed = (password: string) => ({ authorization: { users: [{ user: 'counter', password }] } });
  const own = await serve(closed('right'));
  const only = await node(
    0,
    'passwords',
    { nats: own.address, 'nats-user': 'counter' },
    { NATS_PASSWORD: 'right' },
  ).ready();
  await own.kill();
  await own.start(closed('wrong'));
  await delay(1500);
  await own.kill();
  await own.start(closed('right'));
  await until(async () => (await only.readiness())?.ready === true, { what: 'a node that is back' });
  expect((await only.add('c', 1)).value).toBe(1);
});

test('messages that are damaged, or of a later format, are counted and left out, and cost no amounts', async () => {
  const only = await node(0, 'damaged').ready();
  await only.add('c', 3);
  const publish = (bytes: Uint8Array) => jetstream(client).publish('damaged.9', bytes);
  const join = new Uint8Array(encodeMessage({ kind: 'join', node: 9, life: 'later' }));
  await publish(join.with(-1, join.at(-1)! ^ 1));
  await publish(join.with(0, 2));
  await until(async () => (await only.metric('counter_messages_refused_total', 'newer')) === 1, {
    what: 'two refusals',
  });
  expect(await only.metric('counter_messages_refused_total', 'damaged')).toBe(1);
  expect(only.stdout).toContain('written in format 2, but this node reads 1: upgrade this node');
  expect((await only.add('c', 4)).value).toBe(7);
});

test('a new node begins with the newest snapshot that it can read; the stream keeps what that one lacks', async () => {
  const first = await node(0, 'snapshots', { 'snapshot-messages': 10 }).ready();
  for (let i = 0; i < 45; i++) await first.add('c', 1);
  const store = await new Objm(client).open('snapshots_snapshots');
  const names = async () => (await store.list()).map(({ name }) => name).sort();
  await until(async () => (await names()).join() === 'at-30,at-40', { what: 'the two newest snapshots' });
  const manager = await jetstreamManager(client);
  await until(async () => (await manager.streams.info('snapshots')).state.first_seq === 31, {
    what: 'a shorter stream',
  });
  // Deleted snapshots leave nothing in the bucket.
  const records = { subjects_filter: '$O.*.M.>' };
  await until(
    async () => {
      const { state } = await manager.streams.info('OBJ_snapshots_snapshots', records);
      return Object.keys(state.subjects!).length === 2;
    },
    { what: 'a bucket without records of deleted snapshots' },
  );
  const { metadata } = (await store.info('at-40'))!;
  await store.putBlob({ name: 'at-40', metadata: metadata! }, new TextEncoder().encode('damaged'));
  const second = await node(1, 'snapshots').ready();
  expect(await second.value('c')).toBe(45);
  expect(await second.metric('counter_snapshots_total', 'restored')).toBe(1);
  expect(await second.metric('counter_snapshots_total', 'refused')).toBe(1);
  expect(second.stdout).toContain('the snapshot cannot be used');
});

test('a node that is silent for long is retired; when it wakes it begins a new life, and its clients notice nothing', async () => {
  const flags = { 'retire-seconds': 1, 'lease-seconds': 1 };
  const one = node(0, 'retired', flags);
  const other = node(1, 'retired', flags);
  await Promise.all([one.ready(), other.ready()]);
  await other.add('c', 5);
  const actor = async () => (await one.status()).actors.find(({ node_id }) => node_id === 1)!;
  const before = await actor();
  void other.kill('SIGSTOP');
  await until(async () => (await actor()).retired, { what: 'a retired actor' });
  void other.kill('SIGCONT');
  expect((await other.add('c', 2)).value).toBe(7);
  expect((await actor()).actor).toBeGreaterThan(before.actor);
  await sees(one, 'c', 7);
});

test('the trace of a request goes on through the stream', async () => {
  const seen: string[] = [];
  const only = await node(0, 'traced', {}, { OTEL_EXPORTER_OTLP_ENDPOINT: 'http://127.0.0.1:9' }).ready();
  const subscription = client.subscribe('traced.0', {
    callback: (_, message) => void seen.push(message.headers?.get('traceparent') ?? ''),
  });
  await client.flush();
  await only.add('c', 1, { traceparent: '00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01' });
  await until(() => seen.length > 0, { what: 'a delta' });
  expect(seen[0]).toMatch(/^00-0af7651916cd43dd8448eb211c80319c-[0-9a-f]{16}-01$/);
  subscription.unsubscribe();
});
