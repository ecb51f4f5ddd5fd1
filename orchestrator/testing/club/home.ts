/** Writes a home for the store of `server.mjs`, whose members can change. */
import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const PARTS = `
const addressOf = ({ host, ports }) => host + ':' + ports.http;
const ask = async (place, ...path) => (await fetch('http://' + [addressOf(place), ...path].join('/'))).json();
const membership = {
  isMember: async (node, _, [other]) => (await ask(other, 'members')).includes(addressOf(node)),
  join: (node, _, [other]) => ask(other, 'add', addressOf(node)),
  leave: (node, _, [other]) => ask(other, 'remove', addressOf(node)),
};
const servers = {
  nodes: 3,
  ports: ['http'],
  start: (node, { nodes, groups, parameters }) => ({
    command: [process.execPath, 'server.mjs', addressOf(node), ...(node.joins ? [] : (groups[node.group] ?? nodes).map(addressOf))],
    environment: { FORGETFUL: node.joins && parameters.forgetful },
  }),
  metrics: { path: '/metrics' },
  membership,
};
const connect = (node) => ({
  write: (key, value) => ask(node, 'write', key, value),
  read: async (key) => (await ask(node, 'entries'))[key],
  readAll: () => ask(node, 'entries'),
  role: async () => ((await ask(node, 'members')).length > 0 ? 'member' : 'leader'),
});
`;

/**
 * @param fields the manifest's fields as code, which may use `servers`, `membership`, `connect`, `ask` and `addressOf`
 * @param lines of the scenario `only`
 * @returns the path of the manifest
 */
export function clubHome(home: string, lines: string, fields = '...servers, connect'): string {
  mkdirSync(join(home, 'scenarios'), { recursive: true });
  copyFileSync(join(import.meta.dirname, 'server.mjs'), join(home, 'server.mjs'));
  writeFileSync(join(home, 'scenarios/only.yaml'), `version: 2\nid: only\ntitle: A test\nsystem: club\n${lines}\n`);
  const manifest = `export default { version: 1, name: 'club', parameters: { forgetful: '' }, ${fields} };\n`;
  writeFileSync(join(home, 'system.mjs'), PARTS + manifest);
  return join(home, 'system.mjs');
}
