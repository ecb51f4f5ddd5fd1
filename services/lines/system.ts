/** A store with planted defects, for drills. It has neither HTTP nor metrics: Gameday reaches it only through `connect`. */
import { join } from 'node:path';
import type { TransactionAnswers } from '../../api/connection.ts';
import type { System } from '../../api/system.ts';
import { MODULE_ENDING } from '../../basics/installation.ts';
import { LinesClient } from './driver.ts';
import { unseenAppends } from './unseen_appends.ts';

export default {
  version: 1,
  name: 'lines',
  nodes: 2,
  ports: ['lines'],
  // `store.ts` lists the defects.
  parameters: { defect: 'none' },
  claims: { isolation: 'strict-serializable' },
  ownCheckers: { readsOwnAppends: ({ operations }) => unseenAppends(operations) },
  files: { runbooks: '../../docs/runbooks' },
  start: ({ index, dataDirectory }, { nodes, parameters }) => [
    ...[process.execPath, '--no-warnings', join(import.meta.dirname, `node${MODULE_ENDING}`), dataDirectory, index],
    parameters.defect!,
    ...nodes.map(({ host, ports }) => `${host}:${ports.lines}`),
  ],
  async connect({ host, ports }) {
    const client = await LinesClient.connect(host, ports.lines!);
    return {
      write: (key, value) => client.send('SET', key, value),
      read: (key) => client.send<string | null>('GET', key),
      readAll: () => client.send<Record<string, string>>('ALL'),
      compareAndSet: (key, expected, value) => client.send<boolean>('CAS', key, expected, value),
      writes: { again: (key, value) => client.send('SET', key, value) },
      reads: { scan: async (key) => (await client.send<Record<string, string>>('ALL'))[key] },
      transaction: (steps) => client.send<TransactionAnswers | 'aborted'>('TRANSACT', steps),
      append: (name, message) => client.send('APPEND', name, message),
      readLog: (name) => client.send<string[]>('LIST', name),
      take: (name) => client.send<string | null>('TAKE', name),
      openAccount: (account, balance) => client.send('OPEN', account, balance),
      transfer: (from, to, amount) => client.send<boolean>('TRANSFER', from, to, amount),
      readBalances: (accounts) => client.send<(string | null)[]>('MGET', accounts),
      role: () => client.send<string>('ROLE'),
      operations: { promote: () => client.send('PROMOTE') },
    };
  },
} satisfies System;
