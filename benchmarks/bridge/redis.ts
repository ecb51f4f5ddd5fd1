/** One Redis server in memory, with node-redis. It answers so quickly that the bridge's cost stands out. */
import { createClient } from 'redis';
import type { System } from '../../api/system.ts';

export default {
  version: 1,
  name: 'redis',
  nodes: 1,
  ports: ['redis'],
  start: ({ host, ports, dataDirectory }) => [
    ...['redis-server', '--bind', host, '--port', ports.redis!],
    ...['--dir', dataDirectory, '--save', ''],
  ],
  async connect({ host, ports }) {
    const client = await createClient({ socket: { host, port: ports.redis!, reconnectStrategy: false } }).connect();
    return {
      write: (key, value) => client.hSet('entries', key, value),
      readAll: () => client.hGetAll('entries'),
      role: async () => ((await client.role())?.role === 'master' ? 'leader' : 'follower'),
      close: () => client.destroy(),
    };
  },
} satisfies System;
