import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import manifest from '../package.json' with { type: 'json' };

const project = mkdtempSync(join(tmpdir(), 'gameday-entry-'));
const command = join(project, 'bin/stress_node.mjs');

const MAIN = `
const [, , , ...rest] = process.argv as string[];
const direct = process.env.NO_PROXY?.split(',').includes('127.0.0.1') ?? false;
console.log(JSON.stringify({ direct, rest }));
process.exit(3);
`;

beforeAll(() => {
  const root = join(import.meta.dirname, '..');
  for (const folder of ['bin', 'services/kv', 'orchestrator']) mkdirSync(join(project, folder), { recursive: true });
  cpSync(join(root, 'bin/entry.mjs'), join(project, 'bin/entry.mjs'));
  writeFileSync(join(project, 'package.json'), '{ "type": "module" }');
  writeFileSync(command, "import { runEntry } from './entry.mjs';\nawait runEntry('services/kv/main.ts');");
  writeFileSync(join(project, 'services/kv/main.ts'), MAIN);
  symlinkSync(join(root, 'node_modules'), join(project, 'node_modules'));
});
afterAll(() => rmSync(project, { recursive: true, force: true }));

function runAsNode(version: string) {
  const pretend = `data:text/javascript,Object.defineProperty(process.versions, 'node', { value: '${version}' })`;
  return spawnSync(process.execPath, ['--import', pretend, command], { encoding: 'utf8' });
}

test.each([manifest.engines.node.replace('>=', ''), '26.100.0', '27.0.0'])('Node %s runs the entry', (version) => {
  expect(runAsNode(version)).toMatchObject({ status: 3, stderr: '' });
});

test.each(['20.18.1', '24.11.0', '26.9.1'])('Node %s is refused in one line', (version) => {
  expect(runAsNode(version)).toMatchObject({
    status: 4,
    stderr: `Gameday needs Node 26.10 or later, and this is ${version}: install a current version from https://nodejs.org.\n`,
  });
});

test.each<[string, object]>([
  ['NODE_USE_ENV_PROXY', { NODE_USE_ENV_PROXY: '1' }],
  ['NODE_OPTIONS', { NODE_OPTIONS: '--use-env-proxy' }],
])('a Node that uses proxies, by %s, reaches loopback without them', (_, proxied) => {
  const env = { ...process.env, NO_PROXY: '', no_proxy: '', ...proxied };
  const { stdout } = spawnSync(process.execPath, [join(project, 'bin/stress_node.mjs'), 'exit', '--port', '1'], {
    env,
    encoding: 'utf8' as const,
  });
  expect(JSON.parse(stdout)).toMatchObject({ direct: true, rest: ['--port', '1'] });
});

test('a cache of compiled code that cannot be written is done without, silently', () => {
  const locked = join(project, 'locked');
  for (const folder of ['bin', 'services']) cpSync(join(project, folder), join(locked, folder), { recursive: true });
  mkdirSync(join(locked, 'orchestrator'));
  // A file in the folder's place stops root, too.
  writeFileSync(join(locked, 'node_modules'), '');
  const ran = spawnSync(process.execPath, [join(locked, 'bin/stress_node.mjs'), 'exit'], { encoding: 'utf8' });
  expect(ran).toMatchObject({ status: 3, stderr: '' });
});

test('missing dependencies: one line says what to do', () => {
  const bare = join(project, 'bare');
  cpSync(join(project, 'bin'), join(bare, 'bin'), { recursive: true });
  mkdirSync(join(bare, 'orchestrator'));
  mkdirSync(join(bare, 'services/kv'), { recursive: true });
  writeFileSync(join(bare, 'services/kv/main.ts'), "import 'fastify-that-is-missing';");
  const { stderr, status } = spawnSync(process.execPath, [join(bare, 'bin/stress_node.mjs')], { encoding: 'utf8' });
  expect(stderr).toMatch(/^Cannot find package 'fastify-that-is-missing': .*run "npm ci" in .*bare\.\n$/);
  expect(status).toBe(4);
});

test('an installed package runs what was compiled', () => {
  const installed = join(project, 'installed');
  cpSync(join(project, 'bin'), join(installed, 'bin'), { recursive: true });
  mkdirSync(join(installed, 'dist/services/kv'), { recursive: true });
  writeFileSync(join(installed, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(installed, 'dist/services/kv/main.js'), "console.log('compiled');");
  const { stdout } = spawnSync(process.execPath, [join(installed, 'bin/stress_node.mjs')], { encoding: 'utf8' });
  expect(stdout).toBe('compiled\n');
});
