import { join } from 'node:path';
import type { SystemManifest } from '../../api/system.ts';

/** Servers that answer at once, in place of the store's nodes. */
export function bareManifest(directory: string): SystemManifest {
  const key = join(directory, 'bare.key');
  const certificate = join(directory, 'bare.pem');
  return {
    version: 1,
    name: 'bare',
    title: 'bare servers',
    nodes: { default: 3, min: 1, max: 7 },
    ports: [
      { name: 'http', first: 8080 },
      { name: 'tls', first: 8443 },
    ],
    start: ({ ports }) => ({
      command: process.execPath,
      arguments: [join(import.meta.dirname, 'bare_server.ts'), `${ports.http}`, `${ports.tls}`, key, certificate],
      environment: {},
    }),
    paths: { ready: '/', probe: '/' },
    metrics: { path: '/metrics' },
    roles: {},
    faults: [],
    defaultScenario: 'none',
    files: { rules: [] },
  };
}
