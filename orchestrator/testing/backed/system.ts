/** An API with a database that takes no load, for tests. The parameter `defect` may be `gives-up` or `false-alarm`. */
import type { NodePlace, System } from '../../../api/system.ts';

const server = ({ host, ports }: NodePlace) => [process.execPath, 'server.ts', host, ports.http];
const urlOf = ({ host, ports }: NodePlace) => `http://${host}:${ports.http}`;

export default {
  version: 1,
  name: 'backed',
  parameters: { defect: 'none' },
  metrics: { path: '/metrics' },
  defaultScenario: 'drills/healthy',
  files: { rules: ['backed.rules.yml'] },
  groups: {
    db: { nodes: 1, ports: ['http'], takesLoad: false, start: server },
    api: {
      nodes: 1,
      ports: ['http'],
      start: (node, { groups, parameters }) => [...server(node), urlOf(groups.db![0]), parameters.defect],
    },
  },
} satisfies System;
