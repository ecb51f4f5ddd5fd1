import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { cpSync, existsSync, linkSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { isOnPath, testWith } from '../basics/testing/needs.ts';
import { writeExecutable } from '../tools/testing/folders.ts';
import { WITHOUT_LIBATOMIC } from '../tools/testing/machine.ts';

const project = mkdtempSync(join(tmpdir(), 'gameday-handover-'));
/** A Node that plays an older one: the same binary elsewhere, whose version the command misstates. */
const olderNode = join(project, 'older-node');

const MAIN = `
const [, , what, ...rest] = process.argv;
process.on('SIGTERM', () => process.exit(7));
const direct = process.env.NO_PROXY?.split(',').includes('127.0.0.1') ?? false;
console.log(JSON.stringify({ node: process.execPath, version: process.version as string, direct, rest }));
if (what === 'exit') process.exit(3);
if (what === 'die') process.kill(process.pid, 'SIGKILL');
if (what === 'wait') setInterval(() => {}, 1000);
`;

/** bin/stress_node.mjs, but for what it takes this Node for, and for whether it can replace itself. */
const COMMAND = `
import { runUnderCurrentNode } from './handover.mjs';
const isOlder = process.execPath.endsWith('older-node');
if (process.env.NO_EXECVE) process.execve = undefined;
await runUnderCurrentNode('services/kv/main.ts', isOlder ? 'v22.0.0' : process.version);
`;

beforeAll(() => {
  const root = join(import.meta.dirname, '..');
  for (const folder of ['bin', 'services/kv', 'orchestrator/cli'])
    mkdirSync(join(project, folder), { recursive: true });
  for (const file of ['handover.mjs', 'install.mjs']) cpSync(join(root, 'bin', file), join(project, 'bin', file));
  writeFileSync(join(project, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(project, 'bin/stress_node.mjs'), COMMAND);
  writeFileSync(join(project, 'services/kv/main.ts'), MAIN);
  symlinkSync(join(root, 'node_modules'), join(project, 'node_modules'));
  // Where the machine lacks this library, Gameday's Node has it in its own folder.
  const library = join(dirname(process.execPath), 'libatomic.so.1');
  if (existsSync(library)) cpSync(library, join(project, 'libatomic.so.1'));
  try {
    linkSync(process.execPath, olderNode);
  } catch {
    cpSync(process.execPath, olderNode);
  }
});
afterAll(() => rmSync(project, { recursive: true, force: true }));

function start(way: string, parameters: string[]): ChildProcess {
  const env = { ...process.env, GAMEDAY_NODE: process.execPath, ...(way === 'as a child' ? { NO_EXECVE: '1' } : {}) };
  const stdio = ['ignore', 'pipe', 'inherit'] as const;
  return spawn(olderNode, [join(project, 'bin/stress_node.mjs'), ...parameters], { env, stdio: [...stdio] });
}

async function ended(child: ChildProcess): Promise<{ code: number | null; signal: string | null; output: string }> {
  let output = '';
  child.stdout?.on('data', (chunk) => {
    output += chunk;
  });
  const [code, signal] = await new Promise<[number | null, string | null]>((resolve) =>
    child.once('close', (...result) => resolve(result)),
  );
  return { code, signal, output };
}

describe.each(['in place', 'as a child'])('an older Node hands over, %s', (way) => {
  test('to the pinned Node, with arguments and exit code', async () => {
    const { code, output } = await ended(start(way, ['exit', '--port', '8082']));
    expect(JSON.parse(output)).toEqual({
      node: process.execPath,
      version: expect.stringMatching(/^v26\./),
      direct: true,
      rest: ['--port', '8082'],
    });
    expect(code).toBe(3);
  });

  test('a signal that ends the child ends the command', async () => {
    expect(await ended(start(way, ['die']))).toMatchObject({ code: null, signal: 'SIGKILL' });
  });

  test('a signal to the command reaches the child', async () => {
    const child = start(way, ['wait']);
    child.stdout?.once('data', () => child.kill('SIGTERM'));
    expect(await ended(child)).toMatchObject({ code: 7, signal: null });
  });

  const withPkill = testWith('pkill', isOnPath('pkill'));

  withPkill('pkill by flags finds the real process and only that, and the command ends with it', async () => {
    const child = start(way, ['wait', '--port', `${process.pid}8082`]);
    const pattern = `stress_node.*--port ${process.pid}8082`;
    const found = new Promise<number[]>((resolve) =>
      child.stdout?.once('data', () => {
        const { stdout } = spawnSync('pgrep', ['-f', pattern], { encoding: 'utf8' });
        spawnSync('pkill', ['-KILL', '-f', pattern]);
        resolve(stdout.trim().split('\n').map(Number));
      }),
    );
    const { signal } = await ended(child);
    expect(signal).toBe('SIGKILL');
    const pids = await found;
    expect(pids).toHaveLength(1);
    expect(pids[0] === child.pid).toBe(way === 'in place');
  });
});

test('a current Node runs the entry itself', () => {
  const { stdout, status } = spawnSync(process.execPath, [join(project, 'bin/stress_node.mjs'), 'exit'], {
    encoding: 'utf8',
  });
  expect(JSON.parse(stdout).node).toBe(process.execPath);
  expect(status).toBe(3);
});

test.each<[string, object]>([
  ['NODE_USE_ENV_PROXY', { NODE_USE_ENV_PROXY: '1' }],
  ['NODE_OPTIONS', { NODE_OPTIONS: '--use-env-proxy' }],
])('one that uses proxies, by %s, reaches loopback without them', (_, proxied) => {
  const env = { ...process.env, NO_PROXY: '', no_proxy: '', ...proxied };
  const { stdout } = spawnSync(process.execPath, [join(project, 'bin/stress_node.mjs'), 'exit', '--port', '1'], {
    env,
    encoding: 'utf8' as const,
  });
  expect(JSON.parse(stdout)).toMatchObject({ direct: true, rest: ['--port', '1'] });
});

test('a Node that is too old and named by GAMEDAY_NODE is refused in one line, also behind a link', () => {
  const link = join(project, 'link-to-older-node');
  symlinkSync(olderNode, link);
  const options = { env: { ...process.env, GAMEDAY_NODE: link }, encoding: 'utf8', timeout: 60_000 } as const;
  const { stderr, status } = spawnSync(olderNode, [join(project, 'bin/stress_node.mjs')], options);
  expect(stderr).toMatch(
    /^\S+older-node is Node v22\.0\.0, too old: GAMEDAY_NODE has to name Node 26\.10 or later\.\n$/,
  );
  expect(status).toBe(4);
});

test('a Node that lacks a library is refused with the cause', () => {
  cpSync(join(import.meta.dirname, '../tools/start_failure.mjs'), join(project, 'tools/start_failure.mjs'));
  const env = { ...process.env, GAMEDAY_NODE: writeExecutable(project, 'broken-node', WITHOUT_LIBATOMIC) };
  const { stderr, status } = spawnSync(olderNode, [join(project, 'bin/stress_node.mjs')], { env, encoding: 'utf8' });
  expect(stderr).toMatch(/needs the library libatomic.so.1, which is not installed: .*install.* libatomic/);
  expect(status).toBe(4);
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

describe('an installed package', () => {
  const installed = join(project, 'installed');
  beforeAll(() => {
    cpSync(join(project, 'bin'), join(installed, 'bin'), { recursive: true });
    mkdirSync(join(installed, 'dist/services/kv'), { recursive: true });
    writeFileSync(join(installed, 'package.json'), '{ "type": "module" }');
    writeFileSync(join(installed, 'dist/services/kv/main.js'), "console.log('compiled');");
  });

  test('runs what was compiled, on any supported Node', () => {
    const { stdout } = spawnSync(olderNode, [join(installed, 'bin/stress_node.mjs')], { encoding: 'utf8' });
    expect(stdout).toBe('compiled\n');
  });

  test('names the Node that it needs when this one is older', () => {
    const command = join(installed, 'bin/old.mjs');
    writeFileSync(
      command,
      "import { runUnderCurrentNode } from './handover.mjs';\nawait runUnderCurrentNode('x.ts', 'v18.20.8');",
    );
    const { stderr, status } = spawnSync(process.execPath, [command], { encoding: 'utf8' });
    expect(stderr).toBe(
      'Gameday needs Node 20.18 or later, and this is v18.20.8: install a current version from https://nodejs.org.\n',
    );
    expect(status).toBe(4);
  });
});
