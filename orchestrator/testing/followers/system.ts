/** The store of `server.ts`. A follower that is cut off takes no new session, and no write. */
import { connect } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { NodePlace, System } from '../../../api/system.ts';

const addressOf = ({ host, ports }: NodePlace) => `${host}:${ports.client}`;

export default {
  version: 1,
  name: 'followers',
  nodes: 2,
  ports: ['client'],
  parameters: { alone: 'guess' },
  start: (node, { nodes, parameters }) => [
    process.execPath,
    join(import.meta.dirname, 'server.ts'),
    addressOf(node),
    addressOf(nodes[0]),
    parameters.alone,
  ],
  async connect({ host, ports }) {
    const socket = connect({ host, port: ports.client! });
    const lines = createInterface({ input: socket })[Symbol.asyncIterator]();
    const ask = async (line: string) => {
      socket.write(`${line}\n`);
      const { done, value } = await lines.next();
      if (done) throw new Error('the node has closed the connection');
      return value;
    };
    await ask('session');
    return {
      role: () => ask('role'),
      write: (key, value) => ask(`write ${key} ${value}`),
      read: async (key) => (await ask(`read ${key}`)) || null,
      readAll: async () => JSON.parse(await ask('all')),
    };
  },
} satisfies System;
