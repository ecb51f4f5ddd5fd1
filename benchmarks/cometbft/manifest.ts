/** CometBFT as the peer of QR-Avalanche: one validator in each process. */
import type { SystemManifest } from '../../api/system.ts';

/** Flags of the program in this folder, by name. */
export type CometFlags = Readonly<Record<string, string | number | boolean>>;

export function cometManifest(binary: string, flags: CometFlags): SystemManifest {
  return {
    version: 1,
    name: 'cometbft',
    title: 'CometBFT',
    nodes: { default: 4, min: 1, max: 100 },
    ports: [
      { name: 'http', first: 8090 },
      { name: 'peer', first: 9090 },
    ],
    start(node, plan) {
      const all = {
        ...flags,
        process: node.index,
        home: node.dataDirectory,
        listen: `${node.host}:${node.ports.http}`,
        peers: plan.nodes.map(({ host, ports }) => `${host}:${ports.peer}`).join(),
      };
      const words = Object.entries(all).map(([name, value]) => `-${name}=${value}`);
      return { command: binary, arguments: words, environment: {} };
    },
    paths: { ready: '/ready', probe: '/ready' },
    metrics: { path: '/metrics' },
    roles: {},
    faults: [],
    defaultScenario: 'none',
    files: { rules: [] },
  };
}
