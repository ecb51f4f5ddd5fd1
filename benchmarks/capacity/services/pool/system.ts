import type { System } from '../../../../api/system.ts';

export default {
  version: 1,
  name: 'orders',
  nodes: 1,
  ports: ['http'],
  start: (node) => ({
    command: 'java',
    arguments: ['-jar', 'target/orders.jar'],
    environment: { PORT: String(node.ports.http) },
  }),
  metrics: { path: '/actuator/prometheus' },
  files: { rules: ['alerts.yml'] },
  defaultScenario: 'load',
} satisfies System;
