import type { System } from '../../api/system.ts';

export default {
  version: 1,
  name: 'register',
  ports: ['http'],
  start: (node, plan) => ({
    command: ['node', 'register.mjs'],
    environment: {
      PORT: node.ports.http,
      NODES: plan.nodes.map(({ host, ports }) => `http://${host}:${ports.http}`).join(','),
      DATA_DIRECTORY: node.dataDirectory,
    },
  }),
  paths: { ready: '/ready' },
  metrics: { path: '/metrics' },
  files: { rules: ['alerts.yml'] },
  defaultScenario: 'load',
} satisfies System;
