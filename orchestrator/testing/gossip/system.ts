/** A system without `links` whose nodes find each other by broadcast. It must only run in network namespaces. */
import { join } from 'node:path';
import type { System } from '../../../api/system.ts';

export default {
  version: 1,
  name: 'gossip',
  network: 'isolated',
  ports: ['http'],
  start: ({ host, ports }) => [
    process.execPath,
    '--no-warnings',
    join(import.meta.dirname, 'node.ts'),
    process.env.GOSSIP_HOST ?? host,
    ports.http!,
  ],
  readyWithinSeconds: Number(process.env.GOSSIP_READY_SECONDS ?? 60),
  paths: { ready: '/' },
  metrics: { path: '/metrics' },
  roles: { first: async (url) => new URL(url).hostname.endsWith('.10') },
  files: { rules: ['rules/gossip.rules.yml'], runbooks: 'runbooks' },
} satisfies System;
