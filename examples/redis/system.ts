/** Redis with a Sentinel on each node. A write is acknowledged once `wait` replicas have it. */
import { createClient } from 'redis';
import type { System } from '../../api/system.ts';

export default {
  version: 1,
  name: 'redis',
  nodes: { default: 3, min: 3, max: 9 },
  ports: ['redis', 'sentinel'],
  user: 'nobody',
  parameters: { version: '8.8', wait: '0' },
  programs: ({ version }) => [`conda:redis-server@${version}`],
  search: { workloads: ['set'], faults: ['kill', 'pause', 'restart', 'partition'] },
  start({ index, host, ports, dataDirectory }, { nodes: [first], secret }) {
    const flags = ['--bind', host, '--port', ports.redis, '--dir', dataDirectory];
    const primary = index === 0 ? '' : `replicaof ${first.host} ${first.ports.redis}`;
    const settings = `appendonly yes\nrequirepass ${secret}\nmasterauth ${secret}\n${primary}`;
    return { command: ['redis-server', 'redis.conf', ...flags], files: { 'redis.conf': settings } };
  },
  sidecars: {
    // A Sentinel takes up to 10 s to discover a replica, and a fail-over in that time would leave the replica behind.
    sentinel: ({ host, ports }, { nodes: [first, ...replicas], secret }) => ({
      command: ['redis-server', 'sentinel.conf', '--sentinel', '--bind', host, '--port', ports.sentinel],
      files: {
        'sentinel.conf': `sentinel monitor main ${first.host} ${first.ports.redis} 2
          ${replicas.map((each) => `sentinel known-replica main ${each.host} ${each.ports.redis}`).join('\n')}
          sentinel down-after-milliseconds main 2000
          sentinel failover-timeout main 5000
          sentinel auth-pass main ${secret}
          requirepass ${secret}`,
      },
    }),
  },
  async connect({ host, ports }, { parameters: { wait }, secret }) {
    const socket = { host, port: ports.redis, reconnectStrategy: false as const };
    const client = await createClient({ socket, password: secret }).connect();
    async function copied() {
      if ((await client.wait(Number(wait), 500)) < Number(wait)) throw new Error('too few replicas have the write');
    }
    return {
      role: async () => ((await client.role())?.role === 'master' ? 'leader' : 'follower'),
      write: (key, value) => client.hSet('data', key, value).then(copied),
      // WAIT covers only what this connection has changed. HDEL alone changes nothing if an earlier attempt has removed the key.
      delete: (key) => client.multi().hSet('data', key, '').hDel('data', key).exec().then(copied),
      read: (key) => client.hGet('data', key),
      readAll: () => client.hGetAll('data'),
    };
  },
} satisfies System;
