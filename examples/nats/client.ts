/** A client of one server: it publishes to the stream, and reads that server's own copy. */
import { type ConsumerInfo, jetstream, jetstreamManager, type StreamInfo } from '@nats-io/jetstream';
import { connect } from '@nats-io/transport-node';
import type { ClusterPlan, Connection, NodePlace } from '../../api/system.ts';

const READER = { ack_policy: 'none', num_replicas: 1, mem_storage: true } as const;

export async function connectClient(
  { index, host, ports }: NodePlace,
  { nodes, secret }: ClusterPlan,
): Promise<Connection> {
  const client = await connect({ servers: `${host}:${ports.client}`, user: 'gameday', pass: secret, reconnect: false });
  // A server that is cut off would fail the check of the API, and so get no more writes.
  const { streams, consumers } = await jetstreamManager(client, { timeout: 1000, checkAPI: false });
  const messages = jetstream(client);
  const stream = { name: 'data', subjects: ['data.>', 'log.>'], num_replicas: nodes.length };
  const info = () => streams.info('data').catch(() => streams.add(stream));
  const isHere = ({ cluster }: ConsumerInfo | StreamInfo) => nodes.length === 1 || cluster?.leader === `nats-${index}`;

  /** A consumer reads the copy of the server that it is on, which NATS picks at random. */
  async function consumerHere(subject: string): Promise<ConsumerInfo> {
    for (let tries = 0; tries < 50; tries += 1) {
      const consumer = await consumers.add('data', { ...READER, filter_subject: subject });
      if (isHere(consumer)) return consumer;
    }
    throw new Error('NATS puts no consumer on this server');
  }

  async function* ownCopy(subject: string) {
    const consumer = await consumerHere(subject);
    const reader = messages.consumers.getConsumerFromInfo(consumer);
    for (let read = 0; read < consumer.num_pending;) {
      const batch = await reader.fetch({ max_messages: Math.min(500, consumer.num_pending - read) });
      for await (const message of batch) {
        read += 1;
        if (message.info.deliverySequence !== read) throw new Error('the consumer has skipped a message');
        yield { key: message.subject.replace('data.', ''), value: message.string() };
      }
    }
  }

  return {
    role: async () => (isHere(await info()) ? 'leader' : 'follower'),
    write: (key, value) => messages.publish(`data.${key}`, value),
    delete: (key) => streams.purge('data', { filter: `data.${key}` }),
    read: async (key) => (await streams.getMessage('data', { last_by_subj: `data.${key}` }))?.string(),
    readAll: () => ownCopy('data.>'),
    append: (name, message) => messages.publish(`log.${name}`, message),
    async *readLog(name) {
      for await (const { value } of ownCopy(`log.${name}`)) yield value;
    },
  };
}
