import type { System } from '../../../../api/system.ts';

export default {
  version: 1,
  name: 'tickets',
  nodes: 1,
  ports: ['http'],
  start: (node) => ({
    command: 'java',
    arguments: ['-jar', 'target/tickets.jar'],
    environment: { PORT: String(node.ports.http) },
  }),
  metrics: { path: '/actuator/prometheus' },
  defaultScenario: 'load',
} satisfies System;
