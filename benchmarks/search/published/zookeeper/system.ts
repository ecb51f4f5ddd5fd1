/** An ensemble of Apache ZooKeeper, 3.6 to 3.9. A write is acknowledged when a majority has synced it. */
import type { NodePlace, Plan, System } from '../../../../api/system.ts';
import { connect } from './connection.ts';

/** A small heap and the quick compiler alone make a server start sooner. */
const JAVA = ['java', '-Xmx256m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-XX:-UsePerfData'];

/** A release that brings a working Logback may log with that instead of Log4j. */
const LOG_SETTINGS = {
  'log4j.properties': `log4j.rootLogger=INFO,out
    log4j.appender.out=org.apache.log4j.ConsoleAppender
    log4j.appender.out.layout=org.apache.log4j.PatternLayout
    log4j.appender.out.layout.ConversionPattern=%d %p %m%n`,
  'logback.xml': `<configuration>
    <appender name="out" class="ch.qos.logback.core.ConsoleAppender"><encoder><pattern>%d %p %m%n</pattern></encoder></appender>
    <root level="INFO"><appender-ref ref="out"/></root>
    </configuration>`,
};

function settings({ host, ports, dataDirectory }: NodePlace, { nodes, parameters }: Plan): string {
  const servers = nodes.map(
    (node) => `server.${node.index + 1}=${node.host}:${node.ports.peer}:${node.ports.election}`,
  );
  return `dataDir=${dataDirectory}
    clientPortAddress=${host}
    clientPort=${ports.client}
    maxClientCnxns=0
    maxSessionTimeout=600000
    tickTime=500
    initLimit=10
    syncLimit=4
    snapCount=${parameters.snap_count}
    preAllocSize=1024
    admin.enableServer=false
    ${servers.join('\n')}`;
}

export default {
  version: 1,
  name: 'zookeeper',
  nodes: { default: 3, min: 3, max: 7 },
  ports: ['client', 'peer', 'election'],
  user: 'nobody',
  parameters: { version: '3.9.4', snap_count: '100000' },
  programs: ({ version }) => [
    `maven:org.apache.zookeeper:zookeeper@${version}`,
    'maven:io.dropwizard.metrics:metrics-core@4.1.12.1',
    'maven:org.xerial.snappy:snappy-java@1.1.10.5',
    'maven:org.slf4j:slf4j-api@1.7.36',
    'maven:org.slf4j:slf4j-reload4j@1.7.36',
  ],
  start: (node, plan) => ({
    command: [
      ...JAVA,
      `-Dlog4j.configuration=file:${node.dataDirectory}/log4j.properties`,
      `-Dlogback.configurationFile=${node.dataDirectory}/logback.xml`,
      '-Dzookeeper.jmx.log4j.disable=true',
      'org.apache.zookeeper.server.quorum.QuorumPeerMain',
      'zoo.cfg',
    ],
    files: { 'zoo.cfg': settings(node, plan), myid: String(node.index + 1), ...LOG_SETTINGS },
  }),
  connect,
  readyWithinSeconds: 60,
  // A read may be stale, so `register` is left out.
  search: { workloads: ['set'], parameters: { snap_count: ['100000', '100'] } },
} satisfies System;
