import { afterAll, expect, test } from '@jest/globals';
import { jetstreamManager, PubHeaders } from '@nats-io/jetstream';
import { connect, Empty, headers, type Msg } from '@nats-io/transport-node';
import { CounterCluster } from '../testing/counter_cluster.ts';
import { DeltaStream } from './delta_stream.ts';
import { Publisher } from './publisher.ts';

/** Longer than any test. */
const NEVER_MS = 600_000;

const cluster = await CounterCluster.start(2);
const { client } = cluster;
const manager = await jetstreamManager(client);
const publisher = new Publisher(client, NEVER_MS);

afterAll(() => cluster.close());

test("each message gets JetStream's answer to it", async () => {
  await manager.streams.add({ name: 'answers', subjects: ['answers'], max_msgs: 2, discard: 'new' });
  const publish = (name: string, value: string) => {
    const fields = headers();
    fields.set(name, value);
    return publisher.publish('answers', Empty, fields);
  };
  const replies = await Promise.all([
    publish(PubHeaders.MsgIdHdr, 'a'),
    publish(PubHeaders.MsgIdHdr, 'a'),
    publish(PubHeaders.ExpectedLastSubjectSequenceHdr, '0'),
    publish(PubHeaders.ExpectedLastSubjectSequenceHdr, '1'),
    publish(PubHeaders.MsgIdHdr, 'b'),
  ]);
  expect(replies).toEqual([
    { kind: 'stored', sequence: 1 },
    { kind: 'dropped', sequence: 1 },
    { kind: 'refused', sequence: 1 },
    { kind: 'stored', sequence: 2 },
    { kind: 'rejected', reason: 'maximum messages exceeded (code 10077)' },
  ]);
});

test('the outcome is unknown when no stream listens, or something else answers', async () => {
  expect(await publisher.publish('nobody', Empty, headers())).toBeNull();
  client.subscribe('echo', { callback: (_, message) => void message.respond(message.data) });
  for (const answer of ['hello', '{}', 'null'])
    expect(await publisher.publish('echo', Buffer.from(answer), headers())).toBeNull();
});

test('the outcome is unknown without an answer in time; answers may come in any order', async () => {
  const heard: Msg[] = [];
  client.subscribe('silent', { callback: (_, message) => void heard.push(message) });
  expect(await new Publisher(client, 1).publish('silent', Empty, headers())).toBeNull();
  const both = [publisher.publish('silent', Empty, headers()), publisher.publish('silent', Empty, headers())];
  await client.flush();
  for (const place of [0, 2, 1]) heard[place]!.respond(JSON.stringify({ seq: 10 + place }));
  expect(await Promise.all(both)).toMatchObject([{ sequence: 11 }, { sequence: 12 }]);
});

test('the outcome is unknown as soon as the connection is closed', async () => {
  const connection = await connect({ servers: cluster.nats.address });
  connection.subscribe('closing', { callback: () => void connection.close() });
  const own = new Publisher(connection, NEVER_MS);
  expect(await own.publish('closing', Empty, headers())).toBeNull();
  expect(await own.publish('closing', Empty, headers())).toBeNull();
});

test('following the stream costs the server no syncs, also where it has no room for streams in memory', async () => {
  const own = await cluster.serve({ jetstream: { store_dir: `${cluster.directory}/own`, max_memory_store: 0 } });
  const stream = await DeltaStream.open({
    servers: [own.address],
    natsUser: undefined,
    natsPassword: undefined,
    stream: 'followed',
    streamReplicas: 1,
    nodeId: 0,
  });
  const following = await stream.follow(0, () => {});
  const consumers = await stream.manager.consumers.list('followed').next();
  following.stop();
  await stream.close();
  expect(consumers).toMatchObject([{ config: { mem_storage: true } }]);
});
