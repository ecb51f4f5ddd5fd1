/** Others that synchronise, with the same interface and the same processes as the graph: three nodes and one server, of plain GUN, of Yjs or of a bare program. */
import { join } from 'node:path';
import type { NodePlace, System, SystemManifest } from '../../api/system.ts';
import { completeManifest } from '../../orchestrator/inputs/manifest/complete.ts';

export type Peer = 'gun' | 'yjs' | 'yjs-stored' | 'bare';

/** The flags of Node with which the graph runs. */
const SHORT_PAUSES = [
  '--max-semi-space-size=1',
  '--no-parallel-scavenge',
  '--no-memory-reducer',
  '--heap-growing-percent=100',
];

/** As a system of its own, so that it is started and ended like ours. */
export function peerManifest(peer: Peer): SystemManifest {
  const program = (role: 'node' | 'server', port: number, server: number, directory: string) => ({
    command: process.execPath,
    arguments: [
      '--no-warnings',
      ...(peer === 'gun' ? [] : SHORT_PAUSES),
      join(import.meta.dirname, 'peer_process.ts'),
      peer,
      role,
      String(port),
      String(server),
      directory,
    ],
    environment: {},
  });
  const port = ({ ports }: NodePlace) => Object.values(ports)[0]!;
  const system: System = {
    version: 1,
    name: `peer-${peer}`,
    title: peer,
    nodes: { default: 3, min: 1, max: 12 },
    ports: [{ name: 'http', first: 3001 }],
    start: (node, { backing }) => program('node', port(node), port(backing![0]!), node.dataDirectory),
    groups: {
      server: {
        nodes: { default: 1, min: 1, max: 1 },
        ports: [{ name: 'socket', first: 8765 }],
        start: (server) => program('server', port(server), port(server), server.dataDirectory),
      },
    },
    paths: { ready: '/health' },
    defaultScenario: '',
  };
  return completeManifest(system, import.meta.dirname);
}
