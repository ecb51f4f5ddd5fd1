// @needs nats-server

import { join } from 'node:path';
import { afterAll, describe, expect, test } from '@jest/globals';
import { until } from '../../basics/until.ts';
import { CounterCluster } from './testing/counter_cluster.ts';
import { sees } from './testing/counter_process.ts';

const cluster = await CounterCluster.start(80);
const { directory } = cluster;
const node = cluster.node.bind(cluster);
const serve = cluster.serve.bind(cluster);

afterAll(() => cluster.close());

describe('three nodes', () => {
  test('count to 600 together, and go on when one is killed', async () => {
    const nodes = [0, 1, 2].map((id) => node(id, 'sync'));
    await Promise.all(nodes.map((each) => each.ready()));
    for (const [place, each] of nodes.entries()) expect((await each.add('c', 100 * (place + 1))).status).toBe(200);
    await Promise.all(nodes.map((each) => sees(each, 'c', 600)));
    await nodes[2]!.kill();
    await nodes[0]!.add('c', 100);
    await await nodes[2]!.start().ready();
    // Ready means that it knows everything.
    expect(await nodes[2]!.value('c')).toBe(700);
    const hashes = await Promise.all(nodes.map(async (each) => (await each.status()).state_hash));
    // The one that came back has joined anew: the others may hear of it a little later.
    await until(
      async () => new Set(await Promise.all(nodes.map(async (each) => (await each.status()).state_hash))).size === 1,
      {
        what: `one state (${hashes})`,
      },
    );
  });

  test('show the same long checkpoint, which a slow Prometheus compares', async () => {
    const nodes = [0, 1].map((id) => node(id, 'checkpoint'));
    await Promise.all(nodes.map((each) => each.ready()));
    await nodes[0]!.add('c', 1);
    const areSame = async (name: string) => {
      const [one, other] = await Promise.all(nodes.map((each) => each.metric(name)));
      return one! > 0 && one === other;
    };
    await until(() => areSame('counter_long_checkpoint_sequence'), { what: 'one sequence' });
    await until(() => areSame('counter_long_checkpoint_hash'), { what: 'one hash' });
  });

  test('a repeated operation counts once, at whichever node; its key is for nothing else', async () => {
    const one = node(0, 'keys');
    const other = node(1, 'keys');
    await Promise.all([one.ready(), other.ready()]);
    const headers = { 'idempotency-key': 'order 7' };
    // Both at once: neither knows of the other's.
    const answers = await Promise.all([one.add('c', 42, headers), other.add('c', 42, headers)]);
    expect(answers.map(({ status }) => status)).toEqual([200, 200]);
    expect(answers.filter(({ repeated }) => repeated)).toHaveLength(1);
    for (const each of [one, other, one])
      expect(await each.add('c', 42, headers)).toMatchObject({ status: 200, repeated: true });
    await Promise.all([sees(one, 'c', 42), sees(other, 'c', 42)]);
    expect(await other.add('c', 43, headers)).toMatchObject({ status: 422, error: { code: 'IDEMPOTENCY_KEY_REUSED' } });
  });
});

describe('while NATS is away', () => {
  test('reads go on, increments are refused; nothing that was acknowledged is lost', async () => {
    const own = await serve();
    const only = await node(0, 'away', { nats: own.address }).ready();
    await only.add('c', 5);
    await own.kill();
    await until(async () => (await only.readiness())?.ready === false, { what: 'an unready node' });
    expect((await only.readiness())?.reason).toMatch(
      /^NATS at .* is unreachable: reads are served, increments are refused$/,
    );
    expect(await only.value('c')).toBe(5);
    expect(await only.add('c', 1)).toMatchObject({ status: 503, error: { code: 'UNAVAILABLE', definite: true } });
    expect(await only.metric('counter_nats_connected')).toBe(0);
    await own.start();
    await only.ready();
    expect((await only.add('c', 1)).value).toBe(6);
  });

  test('with a journal increments go on, survive the death of the node, and count once', async () => {
    const own = await serve();
    const flags = {
      nats: own.address,
      durability: 'local',
      'data-dir': join(directory, 'journal'),
      port: cluster.port(),
    };
    const only = await node(0, 'journal', flags).ready();
    for (let i = 0; i < 20; i++) await only.add('c', 1);
    await own.kill();
    await until(async () => (await only.readiness())?.reason !== undefined, { what: 'a node that misses NATS' });
    expect(await only.readiness()).toMatchObject({
      ready: true,
      reason: expect.stringContaining('kept in the journal'),
    });
    for (let i = 0; i < 30; i++) expect((await only.add('c', 1)).value).toBe(21 + i);
    await only.kill();
    await own.start();
    await only.start().ready();
    await sees(only, 'c', 50);
    await until(async () => (await only.status()).buffered === 0, { what: 'an empty buffer' });
    expect(await only.value('c')).toBe(50);
  });
});
