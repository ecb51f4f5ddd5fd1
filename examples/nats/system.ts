/** A JetStream stream with a replica on each node. With `sync_interval=always` a server syncs before it acknowledges. */
import type { System } from '../../kit/system.ts';
import { connectClient } from './client.ts';

export default {
  version: 1,
  name: 'nats',
  ports: ['client', 'route'],
  parameters: { version: '2.15.2', sync_interval: '2m' },
  claims: { delivery: 'exactly-once', ordered: true },
  // `read` may be stale at a leader that is cut off, so `register` is left out.
  search: {
    workloads: ['log', 'set'],
    faults: ['kill', 'restart', 'pause', 'partition', 'disk_stall', 'power_failure'],
  },
  programs: ({ version }) => [`go:github.com/nats-io/nats-server/v2@v${version}`],
  start({ index, host, ports, dataDirectory }, { nodes, parameters }) {
    const routes = nodes.map((node) => `nats://${node.host}:${node.ports.route}`);
    const cluster = nodes.length > 1 ? { name: 'test', host, port: ports.route, routes } : undefined;
    const storage = { store_dir: dataDirectory, sync_interval: parameters.sync_interval };
    const settings = { server_name: `nats-${index}`, host, port: ports.client, cluster, jetstream: storage };
    return { command: ['nats-server', '--config', 'nats.json'], files: { 'nats.json': JSON.stringify(settings) } };
  },
  connect: connectClient,
} satisfies System;
