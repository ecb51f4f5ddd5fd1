import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterPlan, NodeCommand, NodePlace, System } from '../../api/system.ts';
import { faultsByHttp } from '../kit/admin_routes.ts';
import { commonFields } from '../kit/manifest_fields.ts';
import { nodeCommand } from '../kit/node_command.ts';
import { makeSyncedDirectory } from '../kit/synced_directory.ts';
import { checkers } from './checked.ts';
import { MISBEHAVIOURS, NODE_FAULT_KINDS } from './faults/fault_set.ts';

/** Returns the NATS servers in the order in which a node tries them, with the one of its region first. */
function serversFor(node: NodePlace, { backing = [], nodes, links }: ClusterPlan): string {
  const addresses = backing.map(({ index, host, ports }) => {
    const link = links?.find(({ from, to }) => from === node.index && to === nodes.length + index);
    return link === undefined ? `${host}:${ports.client}` : `${link.host}:${link.port}`;
  });
  const own = node.index % addresses.length;
  return [...addresses.slice(own), ...addresses.slice(0, own)].join(',');
}

function start(node: NodePlace, plan: ClusterPlan): NodeCommand {
  const flags = {
    'node-id': node.index,
    port: node.ports.http!,
    host: node.host,
    nats: serversFor(node, plan),
    'stream-replicas': plan.backing!.length >= 3 ? 3 : 1,
    'data-dir': node.dataDirectory,
    // The lease is short, since a run takes only minutes.
    'lease-seconds': 5,
  };
  return nodeCommand(join(import.meta.dirname, 'main.ts'), flags, plan);
}

/**
 * The address that servers advertise to each other. They connect to every address that they learn, which would bypass the proxies between them
 * (`no_advertise` only hides the addresses for clients). Nothing listens here; the configured routes are complete.
 */
const NOWHERE = '127.0.0.1:1';

/**
 * `sync_interval: always`: a message is on the disk before it is acknowledged. By default JetStream syncs every two minutes, and a power cut
 * takes with it what was acknowledged since (Jepsen, NATS 2.12.1).
 */
function startNats(server: NodePlace, plan: ClusterPlan): NodeCommand {
  const { backing = [], nodes, links } = plan;
  const { client, route, monitor } = server.ports;
  const others = backing.filter(({ index }) => index !== server.index);
  const routes = others.map(({ index, host, ports }) => {
    const isOnWay = (link: { from: number; to: number }) =>
      link.from === nodes.length + server.index && link.to === nodes.length + index;
    const link = links?.find(isOnWay);
    return `nats://${link === undefined ? `${host}:${ports.route}` : `${link.host}:${link.port}`}`;
  });
  const configuration = {
    server_name: `nats_${server.index}`,
    listen: `${server.host}:${client}`,
    http: `${server.host}:${monitor}`,
    jetstream: { store_dir: join(server.dataDirectory, 'jetstream'), sync_interval: 'always' },
    ...(others.length === 0
      ? {}
      : {
          cluster: {
            name: 'gameday',
            listen: `${server.host}:${route}`,
            routes,
            no_advertise: true,
            advertise: NOWHERE,
          },
        }),
  };
  makeSyncedDirectory(server.dataDirectory);
  const file = join(server.dataDirectory, 'nats.conf');
  // NATS accepts JSON as its configuration.
  writeFileSync(file, JSON.stringify(configuration, null, 2));
  return { command: plan.tools['nats-server']!, arguments: ['--config', file], environment: {} };
}

export default {
  version: 1,
  name: 'counter',
  title: 'Counters replicated over NATS JetStream',
  ...commonFields('counter'),
  nodes: { default: 3, min: 1, max: 12 },
  ports: [{ name: 'http', first: 7100 }],
  start,
  groups: {
    nats: {
      nodes: { default: 1, min: 1, max: 5 },
      ports: [
        { name: 'monitor', first: 8222 },
        { name: 'client', first: 4222 },
        { name: 'route', first: 6222 },
      ],
      start: startNats,
      paths: { ready: '/healthz?js-enabled-only=true' },
      links: { nodes: 'client', servers: 'route' },
    },
  },
  paths: { ready: '/ready', probe: '/ready' },
  // All nodes are alike.
  roles: {},
  metrics: {
    path: '/metrics',
    // The rules were written for prometheus/prometheus.yml.
    timeoutSeconds: 1,
    // The lag is the number of the stream's messages that a node has not applied.
    lag: 'clamp_min(scalar(max(counter_stream_last_sequence{job="counter"})) - counter_applied_sequence{job="counter"}, 0)',
  },
  faults: ['kill', 'pause', 'restart'],
  nodeFaults: faultsByHttp(NODE_FAULT_KINDS, MISBEHAVIOURS),
  checkers,
  tools: ['nats-server'],
  defaultScenario: 'counter/game-day',
  files: {
    rules: ['alerts/counter.rules.yml', 'prometheus/recording/counter.rules.yml'],
    ruleTests: ['alerts/tests/counter.test.yml'],
    scenarios: 'scenarios/counter',
    loadtests: 'loadtests/counter',
    dashboards: ['grafana/dashboards/counter.json'],
    reference: 'services/counter/reference.json',
    readme: 'services/counter/README.md',
  },
} satisfies System;
