import type { System } from '../../../../api/system.ts';

export default {
  version: 1,
  name: 'quotes',
  nodes: 1,
  ports: ['http'],
  start: (node) => ({
    command: '.venv/bin/gunicorn',
    arguments: ['app:app'],
    environment: { PORT: String(node.ports.http) },
  }),
  defaultScenario: 'load',
} satisfies System;
