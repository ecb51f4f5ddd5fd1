/**
 * Speaks to one server through the driver's low-level requests, which neither retry nor look for another server.
 * All logs share one topic: a log's name is the key of its messages, and decides their partition.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import * as kafka from '@platformatic/kafka';
import type { Connection, NodePlace, Plan } from '../../api/system.ts';

const TOPIC = 'data';
const FETCH_BYTES = 1_000_000;

async function open({ host, ports }: NodePlace, { secret }: Plan): Promise<kafka.Connection> {
  const socket = new kafka.Connection('gameday', {
    sasl: { mechanism: 'PLAIN', username: 'gameday', password: secret! },
  });
  await socket.connect(host, ports.kafka!);
  return socket;
}

export function partitionOf(name: string, { parameters }: Plan): number {
  return (kafka.murmur2(name) & 0x7fffffff) % Number(parameters.partitions);
}

export async function createTopic(plan: Plan): Promise<void> {
  const socket = await open(plan.nodes[0], plan);
  // A broker listens before the controllers count it in.
  while ((await kafka.metadataV12.api.async(socket, [])).brokers.length < plan.nodes.length) await sleep(200);
  const numPartitions = Number(plan.parameters.partitions);
  const topic = { name: TOPIC, numPartitions, replicationFactor: 3, assignments: [], configs: [] };
  await kafka.createTopicsV7.api.async(socket, [topic], 30_000, false);
  await socket.close();
}

export async function connectBroker(node: Required<NodePlace>, plan: Plan): Promise<Connection> {
  const acks = plan.parameters.acks === 'all' ? -1 : 1;
  const socket = await open(node, plan);

  /** Reads this broker's own copy, up to the last message that it knows to be committed. */
  async function* recordsOf(partition: number) {
    for (let fetchOffset = 0n; ;) {
      const from = {
        partition,
        fetchOffset,
        currentLeaderEpoch: -1,
        lastFetchedEpoch: -1,
        partitionMaxBytes: FETCH_BYTES,
      };
      const topics = [{ topicId: TOPIC, partitions: [from] }];
      const { responses } = await kafka.fetchV12.api.async(socket, 0, 0, FETCH_BYTES, 0, 0, -1, topics, [], '');
      const { records, highWatermark } = responses[0]!.partitions[0]!;
      for (const batch of records ?? []) {
        yield* batch.records;
        fetchOffset = batch.firstOffset + BigInt(batch.lastOffsetDelta + 1);
      }
      if (fetchOffset >= highWatermark) return;
    }
  }

  return {
    async shards() {
      // Without `false`, asking for the topic creates it, with one partition and no replica.
      const { topics } = await kafka.metadataV12.api.async(socket, [TOPIC], false);
      const held = topics[0]!.partitions.filter(({ replicaNodes }) => replicaNodes.includes(node.id));
      return Object.fromEntries(
        held.map((each) => [each.partitionIndex, each.leaderId === node.id ? 'leader' : 'follower']),
      );
    },
    append(name, message) {
      const record = {
        topic: TOPIC,
        partition: partitionOf(name, plan),
        key: Buffer.from(name),
        value: Buffer.from(message),
      };
      return kafka.produceV11.api.async(socket, acks, 2000, [record]);
    },
    async *readLog(name) {
      for await (const { key, value } of recordsOf(partitionOf(name, plan)))
        if (String(key) === name) yield String(value);
    },
    close: () => socket.close(),
  };
}

export async function connectController(node: Required<NodePlace>, plan: Plan): Promise<Connection> {
  const socket = await open(node, plan);
  return {
    async role() {
      const { controllerId } = await kafka.describeClusterV1.api.async(socket, false, 2);
      return controllerId === node.id ? 'leader' : 'follower';
    },
    close: () => socket.close(),
  };
}
