/** The test starts containers, of which Gameday knows only the addresses and the hooks. */
import { execFile } from 'node:child_process';
import { basename, dirname } from 'node:path';
import { promisify } from 'node:util';
import { docker } from '../../../orchestrator/backends/compose/testing/docker.ts';
import { writeComposeFile } from './compose.ts';
import { type Place, PORT, type Store } from './home.ts';

export const elsewhere: Place = {
  backend: 'elsewhere',
  async prepare(store) {
    writeComposeFile(store);
    await compose(store, 'up', '--detach');
    const nodes = await containersOf(store, 'store');
    const servers = store.defect.hasDatabase ? await containersOf(store, 'db') : [];
    const urls = (some: typeof nodes) => JSON.stringify(some.map(({ address }) => `http://${address}:${PORT}`));
    const hooks = `...(await import('./hooks.mjs')).hooks(${JSON.stringify([...nodes, ...servers])})`;
    if (servers.length === 0) return `elsewhere: { targets: ${urls(nodes)}, ${hooks} }`;
    return `groups: { db: { takesLoad: false, nodes: 1, ports: ['http'] }, store: { nodes: ${nodes.length}, ports: ['http'] } },
      elsewhere: { targets: ${urls(nodes)}, backing: ${urls(servers)}, ${hooks} }`;
  },
  remove: (store) => compose(store, 'down', '--timeout=0'),
};

async function compose({ home }: Store, ...words: string[]): Promise<string> {
  const project = `--project-name=${basename(dirname(home)).toLowerCase()}`;
  return (await promisify(execFile)('docker', ['compose', project, ...words], { cwd: home, env: process.env })).stdout;
}

async function containersOf(store: Store, service: string) {
  const ids = (await compose(store, 'ps', '--quiet', service)).trim().split('\n');
  const format = '--format={{range .NetworkSettings.Networks}}{{.IPAddress}}{{end}}';
  return ids.map((id) => ({ id, address: docker(['inspect', format, id]).trim() }));
}
