/** A JetStream stream with a replica on each node. With `sync_interval=always` a server syncs before it acknowledges. */
import type { System } from '../../api/system.ts';
import { connectClient } from './client.ts';

export default {
  version: 1,
  name: 'nats',
  ports: ['client', 'route'],
  user: 'nobody',
  parameters: { version: '2.15.2', sync_interval: '2m' },
  claims: { delivery: 'exactly-once', ordered: true },
  // `read` may be stale at a leader that is cut off, so `register` is left out.
  search: ({ version }) => ({
    workloads: ['log', 'set'],
    faults: ['kill', 'restart', 'pause', 'partition', 'disk_stall', 'power_failure', 'upgrade'],
    upgrades: version!.startsWith('2.15.') ? [{ from: { version: '2.14.7' }, reversible: true }] : [],
  }),
  programs: ({ version }) => [`go:github.com/nats-io/nats-server/v2@v${version}`],
  start({ index, host, ports, dataDirectory }, { nodes, parameters, secret }) {
    const authorization = { user: 'gameday', password: secret };
    const routes = nodes.map((node) => `nats://gameday:${secret}@${node.host}:${node.ports.route}`);
    const cluster = nodes.length > 1 ? { name: 'test', host, port: ports.route, routes, authorization } : undefined;
    const jetstream = { store_dir: dataDirectory, sync_interval: parameters.sync_interval };
    const settings = { server_name: `nats-${index}`, host, port: ports.client, authorization, cluster, jetstream };
    return { command: ['nats-server', '--config', 'nats.json'], files: { 'nats.json': JSON.stringify(settings) } };
  },
  connect: connectClient,
} satisfies System;
