// @needs quiet-machine

/** What somebody gets who installs Gameday: packed, from git and globally, on the oldest Node that it supports. */
import { execFile } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, jest, test } from '@jest/globals';

jest.setTimeout(15 * 60_000);

const root = join(import.meta.dirname, '..');
const { engines } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { engines: { node: string } };
const oldest = engines.node.replace('>=', '');
const base = mkdtempSync(join(tmpdir(), 'gameday-install-'));
/** A folder as people have them. */
const project = join(base, 'Prüfung der Schränke (1)');
let archive: string;
/** With the oldest Node first on the PATH. */
let env: NodeJS.ProcessEnv;

async function run(command: string, words: readonly string[], cwd: string) {
  return promisify(execFile)(command, [...words], { cwd, env, maxBuffer: 64 * 1024 * 1024 });
}

function bytesOf(directory: string): number {
  return readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .reduce((sum, entry) => sum + statSync(join(entry.parentPath, entry.name)).size, 0);
}

beforeAll(async () => {
  env = { ...process.env };
  for (const name of Object.keys(env))
    if (/^(npm_(?!config_)|GAMEDAY_|NODE_(ENV|OPTIONS|COMPILE_CACHE)$)/.test(name)) delete env[name];
  const nodes = join(base, 'nodes');
  mkdirSync(nodes);
  mkdirSync(project);
  const name = `node-${process.platform}-${process.arch}`;
  await run('npm', ['install', '--prefix', nodes, '--no-save', '--ignore-scripts', `${name}@${oldest}`], nodes);
  env.PATH = [join(nodes, 'node_modules', name, 'bin'), env.PATH].join(delimiter);
  const { stdout } = await run('npm', ['pack', '--pack-destination', base], root);
  archive = join(base, stdout.trim().split('\n').at(-1)!);
});
afterAll(() => rmSync(base, { recursive: true, force: true }));

test('installed in an empty folder it is small, warns of nothing, and tests a cluster', async () => {
  expect((await run('node', ['--version'], project)).stdout).toBe(`v${oldest}\n`);
  const { stdout, stderr } = await run('npm', ['install', archive], project);
  // npm warns of install scripts unless they are bundled. OpenTelemetry's SDK brings one, so package.json bundles it.
  expect(`${stdout}${stderr}`).not.toMatch(/warn/i);
  expect(bytesOf(join(project, 'node_modules'))).toBeLessThan(120e6);

  const smoke = await run('npx', ['gameday', 'run', 'kv/smoke', '--ci', '--inconclusive=warn'], project);
  expect(smoke.stdout).toMatch(/kv-smoke: \d+ pass/);
  expect(readdirSync(join(project, '.gameday/runs'))).toHaveLength(1);
});

test('its help shows commands that can be typed there, and a manual that is there', async () => {
  const { stdout } = await run('npx', ['gameday', '--help'], project);
  expect(stdout).toContain('\n  npx gameday start\n');
  expect(existsSync(join(project, /^Manual: (.+)$/m.exec(stdout)![1]!))).toBe(true);
});

test('it has the prices of a plan', async () => {
  const { stdout } = await run('npx', ['gameday', 'plan', '--nodes', '10000'], project);
  expect(existsSync(join(project, /^Prices +(.+)$/m.exec(stdout)![1]!))).toBe(true);
});

test("what a user's own files import is there, with types", async () => {
  const file = join(project, 'uses.mts');
  writeFileSync(
    file,
    `import type { SystemManifest } from 'gameday';
import { GraphClient } from 'gameday/graph';
import { nodeUrls } from 'gameday/script';
export const name: SystemManifest['name'] = new GraphClient(nodeUrls()[0]!).url;
// @ts-expect-error a number is no name
export const wrong: SystemManifest['name'] = 1;
`,
  );
  const tsc = join(root, 'node_modules/.bin/tsc');
  const options = ['--strict', '--module', 'nodenext', '--target', 'es2022', '--skipLibCheck', '--types', 'node'];
  const types = ['--typeRoots', join(root, 'node_modules/@types')];
  await run(tsc, ['--ignoreConfig', ...options, ...types, '--outDir', project, file], project);
  env.GAMEDAY_NODES = 'http://127.0.0.1:1';
  const { stdout } = await run('node', ['-e', `import('./uses.mjs').then(({ name }) => console.log(name))`], project);
  expect(stdout).toBe('http://127.0.0.1:1\n');
});

test.each([
  ['globally', () => ['--global', '--prefix', join(base, 'global'), archive], () => join(base, 'global/bin/gameday')],
  ['from git', () => [`git+file://${root}`], () => join(base, 'from git/node_modules/.bin/gameday')],
])('installed %s, it runs in an empty folder', async (way, words, command) => {
  const directory = join(base, way);
  mkdirSync(directory);
  writeFileSync(join(directory, 'package.json'), '{}');
  await run('npm', ['install', ...words()], directory);
  const empty = mkdtempSync(join(base, 'empty-'));
  const { stdout } = await run(command(), ['list', '--json'], empty);
  expect(JSON.stringify(JSON.parse(stdout))).toContain('kv-leader-kill');
  expect(readdirSync(empty)).toEqual([]);
  expect(readdirSync(dirname(command()))).toEqual(expect.arrayContaining(['gameday']));
});
