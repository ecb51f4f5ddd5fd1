import type { System } from '../../../../api/system.ts';

export default {
  version: 1,
  name: 'checkout',
  nodes: 1,
  groups: {
    tax: { nodes: 1, ports: ['http'], start: ({ ports }) => ['.venv/bin/uvicorn', 'tax:app', '--port', ports.http] },
  },
  ports: ['http'],
  start: (node, { groups }) => {
    const tax = groups.tax![0]!;
    return {
      command: '.venv/bin/uvicorn',
      arguments: ['checkout:app', '--port', String(node.ports.http)],
      environment: { TAX_URL: `http://${tax.host}:${tax.ports.http}` },
    };
  },
  metrics: { path: '/metrics' },
  defaultScenario: 'load',
} satisfies System;
