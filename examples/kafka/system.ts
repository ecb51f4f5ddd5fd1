/** Kafka with KRaft: controllers, brokers, and one topic of several partitions. `acks` says who has a message when it is acknowledged. */
import type { Command, GroupPlace, Plan, System } from '../../api/system.ts';
import { connectBroker, connectController, createTopic, partitionOf } from './client.ts';

/** A small heap and the quick compiler alone let six servers start on a laptop. */
const JAVA = ['java', '-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData'];
const CLUSTER_ID = 'Z2FtZWRheS1rYWZrYS0wMQ';

function settings({ id, group, host, ports, dataDirectory }: GroupPlace, { groups, secret }: Plan): string {
  const listener = group.toUpperCase();
  const voters = groups.controller!.map((voter) => `${voter.id}@${voter.host}:${voter.ports.kafka}`);
  const login = `org.apache.kafka.common.security.plain.PlainLoginModule required username="gameday" password="${secret}" user_gameday="${secret}";`;
  return `node.id=${id}
    process.roles=${group}
    log.dirs=${dataDirectory}/logs
    listeners=${listener}://${host}:${ports.kafka}
    controller.quorum.voters=${voters.join(',')}
    controller.listener.names=CONTROLLER
    inter.broker.listener.name=BROKER
    listener.security.protocol.map=BROKER:SASL_PLAINTEXT,CONTROLLER:SASL_PLAINTEXT
    listener.name.broker.plain.sasl.jaas.config=${login}
    listener.name.controller.plain.sasl.jaas.config=${login}
    sasl.enabled.mechanisms=PLAIN
    sasl.mechanism.inter.broker.protocol=PLAIN
    sasl.mechanism.controller.protocol=PLAIN
    min.insync.replicas=2
    log.cleaner.dedupe.buffer.size=2097152`;
}

function java(node: GroupPlace, plan: Plan, ...words: string[]): Command {
  return { command: [...JAVA, ...words, 'server.properties'], files: { 'server.properties': settings(node, plan) } };
}

const server = {
  ports: ['kafka'],
  setUp: (node: GroupPlace, plan: Plan) => [
    java(node, plan, 'kafka.tools.StorageTool', 'format', '--cluster-id', CLUSTER_ID, '--config'),
  ],
  start: (node: GroupPlace, plan: Plan) => java(node, plan, 'kafka.Kafka'),
};

export default {
  version: 1,
  name: 'kafka',
  user: 'nobody',
  parameters: { version: '4.1.1', acks: '1', partitions: '3' },
  programs({ version, acks }) {
    // Gameday asks for the programs first, so a wrong value is refused before a server starts.
    if (acks !== '1' && acks !== 'all') throw new Error('acks must be 1 or all');
    return [`maven:org.apache.kafka:kafka_2.13@${version}`, 'maven:org.slf4j:slf4j-simple@1.7.36'];
  },
  groups: {
    controller: { ...server, nodes: 3, connect: connectController, takesLoad: false },
    broker: { ...server, nodes: { default: 3, min: 3, max: 9 }, connect: connectBroker },
  },
  setUpCluster: createTopic,
  shardOf: partitionOf,
  readyWithinSeconds: 120,
  search: { workloads: ['log'], faults: ['kill', 'pause', 'restart', 'partition'] },
} satisfies System;
