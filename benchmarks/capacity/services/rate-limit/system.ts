import type { System } from '../../../../api/system.ts';

export default {
  version: 1,
  name: 'flags',
  nodes: 1,
  ports: ['http'],
  start: (node) => ({ command: 'bin/flags', arguments: [], environment: { PORT: String(node.ports.http) } }),
  metrics: { path: '/metrics' },
  files: { rules: ['alerts.yml'] },
  defaultScenario: 'load',
} satisfies System;
