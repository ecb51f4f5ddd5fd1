import type { System } from '../../../../api/system.ts';

export default {
  version: 1,
  name: 'invoices',
  nodes: 1,
  ports: ['http'],
  start: (node) => ({ command: 'node', arguments: ['server.mjs'], environment: { PORT: String(node.ports.http) } }),
  metrics: { path: '/metrics' },
  defaultScenario: 'load',
} satisfies System;
