/** Valkey Cluster: three shards, each with a primary and a replica. A write is acknowledged once `wait` replicas have it. */
import slotOf from 'cluster-key-slot';
import { Valkey } from 'iovalkey';
import type { System } from '../../api/system.ts';

const SHARDS = 3;
const SET_AND_DELETE = "redis.call('SET', KEYS[1], '') redis.call('DEL', KEYS[1])";
/** `--cluster create` gives each shard an equal range of the 16,384 slots. */
const shardOfSlot = (slot: number) => Math.floor(((slot + 0.5) * SHARDS) / 16_384);

export default {
  version: 1,
  name: 'valkey-cluster',
  nodes: { default: 2 * SHARDS, min: 2 * SHARDS, max: 2 * SHARDS },
  ports: ['client', 'bus'],
  user: 'nobody',
  parameters: { version: '9.1', wait: '0' },
  programs: ({ version }) => [`conda:valkey-server@${version}`],
  search: { workloads: ['set'], faults: ['kill', 'pause', 'restart', 'partition'] },
  start: ({ host, ports, dataDirectory }, { secret }) => ({
    command: [
      'valkey-server',
      'valkey.conf',
      '--bind',
      host,
      '--port',
      ports.client,
      '--cluster-port',
      ports.bus,
      '--dir',
      dataDirectory,
    ],
    files: {
      'valkey.conf': `cluster-enabled yes
        cluster-node-timeout 3000
        cluster-require-full-coverage no
        repl-diskless-sync-delay 0
        appendonly yes
        requirepass ${secret}
        primaryauth ${secret}`,
    },
  }),
  setUpCluster({ nodes, secret }) {
    const addresses = nodes.map(({ host, ports }) => `${host}:${ports.client}`);
    const command = ['valkey-cli', '--cluster', 'create', ...addresses, '--cluster-replicas', 1, '--cluster-yes'];
    return [{ command, environment: { REDISCLI_AUTH: secret } }];
  },
  shardOf: (key) => shardOfSlot(slotOf(key)),
  async connect({ host, ports }, { parameters: { wait }, secret }) {
    const client = new Valkey({
      host,
      port: ports.client!,
      password: secret,
      lazyConnect: true,
      retryStrategy: () => null,
    });
    await client.connect();
    await client.readonly(); // A replica then answers reads of its own copy.
    async function copied() {
      if ((await client.wait(Number(wait), 500)) < Number(wait)) throw new Error('too few replicas have the write');
    }
    return {
      async shards() {
        // Each line has: id, address, flags, the primary's id, four more fields, and a primary's slots.
        const nodes = String(await client.cluster('NODES'))
          .split('\n')
          .map((line) => line.split(' '));
        const own = nodes.find((node) => node[2]?.includes('myself'))!;
        const slots = (nodes.find(([id]) => id === own[3]) ?? own)[8];
        if (slots === undefined) throw new Error('the node belongs to no shard yet');
        // A primary that no longer hears the others refuses writes.
        const leads = own[3] === '-' && (await client.cluster('INFO')).includes('cluster_state:ok');
        return { [shardOfSlot(Number.parseInt(slots, 10))]: leads ? 'leader' : 'follower' };
      },
      write: (key, value) => client.set(key, value).then(copied),
      // WAIT covers only what this connection has changed. A plain DEL changes nothing if an earlier attempt has removed the key.
      delete: (key) => client.eval(SET_AND_DELETE, 1, key).then(copied),
      read: (key) => client.get(key),
      readAll: async () =>
        Promise.all((await client.keys('*')).map(async (key) => ({ key, value: (await client.get(key))! }))),
    };
  },
} satisfies System;
