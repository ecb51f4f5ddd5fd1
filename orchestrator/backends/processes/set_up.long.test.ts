/** `setUp`, `files` and `user`, with real processes. */

import { execFileSync } from 'node:child_process';
import { chmodSync, existsSync, mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import type { NodePlace, System } from '../../../api/system.ts';
import { describeWith } from '../../../basics/testing/needs.ts';
import { until } from '../../../basics/until.ts';
import { identify } from '../../programs/process/process_tree.ts';
import { accountOf } from './account.ts';
import { coversOf } from './reach.ts';
import { inData, ShortClusters, server } from './testing/short_cluster.ts';

let clusters: ShortClusters;
beforeEach(() => {
  clusters = new ShortClusters();
});
afterEach(() => clusters.remove());

/** A set-up of one shell script. */
const script = (text: string): Partial<System> => ({ setUp: (node) => [inData(node, text)] });
const isAlive = (pidFile: string) => identify(Number(clusters.read(pidFile))) !== undefined;

describe('a set-up', () => {
  test('runs once, in an empty directory, before the files are written, while earlier nodes serve', async () => {
    const { nodes } = await clusters.start(
      {
        setUp: (node, { nodes: [first] }) => [
          inData(node, 'test -z "$(ls -A)" && echo made >server.conf && echo all is prepared'),
          ...(node.index === 0 ? [] : [[process.execPath, '--eval', `fetch('http://127.0.0.1:${first!.ports.http}')`]]),
        ],
        start: ({ ports }) => ({ command: server(ports.http), files: { 'server.conf': 'given' } }),
      },
      { count: 2 },
    );
    expect(clusters.read('nodes/node_1/server.conf')).toBe('given');
    writeFileSync(clusters.path('nodes/node_1/server.conf'), 'rewritten by the server');
    await nodes[1]!.kill();
    await nodes[1]!.start();
    expect(clusters.read('nodes/node_1/server.conf')).toBe('rewritten by the server');
    expect(clusters.read('logs/node_1.log').match(/all is prepared/g)).toHaveLength(1);
  });

  test('may leave a process for its next command, but not for the node', async () => {
    await clusters.start({
      setUp: (node) => [inData(node, '{ sleep 600 & echo $! >helper; }'), inData(node, 'kill -0 "$(cat helper)"')],
    });
    expect(isAlive('nodes/node_0/helper')).toBe(false);
  });

  test('that fails says why, and begins again with an empty directory at the next start', async () => {
    await expect(clusters.start(script('touch half && echo "error: no locale" && exit 3'))).rejects.toThrow(
      `the set-up of node 0 failed: sh exited with code 3: error: no locale\n  log: ${clusters.path('logs/node_0.log')}`,
    );
    expect(clusters.registry.processes).toEqual([]);
    await clusters.start(script('touch whole'));
    expect(readdirSync(clusters.path('nodes/node_0'))).toEqual(['whole']);
  });

  test('that hangs is ended after its time', async () => {
    const start = clusters.start({ setUp: () => [['sleep', 600]], setUpWithinSeconds: 1 });
    await expect(start).rejects.toMatchObject({
      message: expect.stringContaining('the set-up of node 0 failed: sleep did not finish within 1 s'),
      hint: expect.stringContaining('raise `setUpWithinSeconds`'),
    });
    expect(clusters.registry.processes).toEqual([]);
  });

  test('that is not found is named, and the earlier nodes are ended', async () => {
    const start = clusters.start({ setUp: ({ index }) => (index === 0 ? [] : [['no-such-backup']]) }, { count: 2 });
    await expect(start).rejects.toThrow('cannot start the set-up of node 1: "no-such-backup" was not found');
    expect(clusters.registry.processes).toEqual([]);
  });

  test('is ended by Ctrl-C', async () => {
    const aborter = new AbortController();
    const start = clusters.start(script('{ sleep 600 & echo $! >new; mv new pid; wait; }'), { signal: aborter.signal });
    await until(() => existsSync(clusters.path('nodes/node_0/pid')));
    aborter.abort(new Error('interrupted'));
    await expect(start).rejects.toThrow('interrupted');
    expect(isAlive('nodes/node_0/pid')).toBe(false);
  });
});

test('files with which the first start failed are written again, those of a cluster that was up are not', async () => {
  const configured = (text: string): Partial<System> => ({
    start: (node) => ({
      command: [...inData(node, 'grep -q right conf && exec "$@"'), ...server(node.ports.http)],
      files: { conf: text },
    }),
  });
  await expect(clusters.start(configured('wrong'))).rejects.toThrow('node 0 exited with code 1');
  await (await clusters.start(configured('right'))).stop(0);
  await expect(clusters.start({ start: () => ['false'] })).rejects.toThrow('node 0 exited with code 1');
  await clusters.start(configured('wrong'));
  expect(clusters.read('nodes/node_0/conf')).toBe('right');
});

test('every command gets the folders of the programs, and the wrapper of the network', async () => {
  mkdirSync(clusters.path('bin'));
  const note = `#!/bin/sh\necho "$1 $POSITION" >>${clusters.path('seen')}\nshift\nexec "$@"\n`;
  writeFileSync(clusters.path('bin/note'), note, { mode: 0o755 });
  await clusters.start(
    {
      setUp: () => [['note', 'set-up', 'true']],
      start: ({ ports }) => ['note', 'start', ...server(ports.http)],
      sidecars: { watch: () => ['note', 'sidecar', 'sleep', 600] },
    },
    {
      programFolders: [clusters.path('bin')],
      network: { host: () => '127.0.0.1', wrap: (position, words) => ['env', `POSITION=${position}`, ...words] },
    },
  );
  await until(() => clusters.read('seen').includes('sidecar'));
  expect(clusters.read('seen').trim().split('\n').sort()).toEqual(['set-up 0', 'sidecar 0', 'start 0']);
});

test('data that were set up without the secret are refused once the files hold it', async () => {
  const withFile = (text: (secret: string) => string): Partial<System> => ({
    start: ({ ports }, { secret }) => ({ command: server(ports.http), files: { conf: text(secret!) } }),
  });
  await (await clusters.start(withFile(() => 'no password'))).stop(0);
  await expect(clusters.start(withFile((secret) => secret))).rejects.toMatchObject({
    message: expect.stringContaining('was set up before the manifest used `plan.secret`'),
    hint: expect.stringContaining('--delete-data'),
  });
  rmSync(clusters.path('nodes'), { recursive: true });
  await (await clusters.start(withFile((secret) => secret))).stop(0);
  await expect(clusters.start(withFile((secret) => secret))).resolves.toMatchObject({ running: true });
});

test('a kept log and kept data become private when the server first gets the secret', async () => {
  await (await clusters.start({ start: ({ ports }) => ({ command: server(ports.http), files: { data: '' } }) })).stop(
    0,
  );
  await clusters.start({
    start: ({ ports }, { secret }) => ({ command: server(ports.http), environment: { PASSWORD: secret! } }),
  });
  const modes = ['logs/node_0.log', 'nodes/node_0'].map((name) => statSync(clusters.path(name)).mode & 0o777);
  expect(modes).toEqual([0o600, 0o700]);
});

describeWith('root', process.platform === 'linux' && process.getuid?.() === 0)('a user', () => {
  test('owns its data, and runs programs below a folder that stays closed', async () => {
    const program = clusters.path('program');
    // `test -x` asks access(2), as PostgreSQL does for its own programs.
    const text = `#!/bin/sh\nset -e\nenv test -x ${program}\necho "$(id -un) $USER" >"$1/who"\n`;
    writeFileSync(program, text, { mode: 0o755 });
    await clusters.start({
      user: 'nobody',
      setUp: ({ dataDirectory }) => [[program, dataDirectory]],
      start: ({ ports }) => ({ command: server(ports.http), files: { 'etc/conf': '' } }),
    });
    expect(clusters.read('nodes/node_0/who')).toBe('nobody nobody\n');
    const { uid } = statSync(clusters.path('nodes/node_0/who'));
    const stats = ['', 'nodes/node_0', 'nodes/node_0/etc', 'nodes/node_0/etc/conf'].map((name) =>
      statSync(clusters.path(name)),
    );
    expect(stats.map((stat) => [stat.uid, stat.mode & 0o777])).toEqual([
      [0, 0o700],
      [uid, 0o700],
      [uid, 0o700],
      [uid, 0o600],
    ]);
  });

  test("has no capability, and reads neither root's files nor what else lies in a closed folder", async () => {
    writeFileSync(clusters.path('private'), 'text', { mode: 0o600 });
    writeFileSync(clusters.path('.beside'), 'text', { mode: 0o644 });
    const text =
      'grep -E "^Cap(Inh|Prm|Eff|Amb)" /proc/self/status | cut -f2 | uniq; cat private .beside; printenv a.b';
    const command = (name: string, dataDirectory: string) => ({
      command: [
        'bash',
        '-c',
        `(${text}) >"$0/${name}.tmp" 2>/dev/null; mv "$0/${name}"{.tmp,}; ${name === 'sidecar' ? 'sleep 600' : ''}`,
        dataDirectory,
      ],
      environment: { 'a.b': 'kept' },
    });
    await clusters.start({
      user: 'nobody',
      setUp: ({ dataDirectory }) => [command('set-up', dataDirectory)],
      sidecars: { side: ({ dataDirectory }) => command('sidecar', dataDirectory) },
    });
    await until(() => existsSync(clusters.path('nodes/node_0/sidecar')));
    for (const name of ['set-up', 'sidecar'])
      expect(clusters.read(`nodes/node_0/${name}`)).toBe('0000000000000000\nkept\n');
  });

  test('gets nothing of a closed folder by a link that it has laid', async () => {
    mkdirSync(clusters.path('.beside'));
    writeFileSync(clusters.path('.beside/file'), 'text');
    const link = (node: NodePlace) => `${node.dataDirectory}/link`;
    const setUp = (node: NodePlace) => [inData(node, 'ln -s ../../.beside link'), ['test', '!', '-e', link(node)]];
    await expect(clusters.start({ user: 'nobody', setUp })).resolves.toMatchObject({ running: true });
  });

  test('is told which folder to open where root may not mount', () => {
    mkdirSync(clusters.path('nodes'));
    const plan = { nodes: [], tools: {}, sharedDirectory: clusters.path('nodes') };
    const needs = { account: accountOf('nobody')!, plan, home: '/', program: '/bin/sh', texts: [], path: '' };
    expect(() => coversOf(needs, false)).toThrow(`cannot reach its program or its data under ${clusters.directory}`);
    chmodSync(clusters.directory, 0o701);
    expect(coversOf(needs, false)).toEqual([]);
  });

  test('gets its data back from the user of sudo', async () => {
    const system = { user: 'nobody', ...script('touch data ../shared') };
    await (await clusters.start(system)).stop(0);
    const { uid } = statSync(clusters.path('nodes/node_0/data'));
    execFileSync('chown', ['-R', '4711', clusters.path('nodes')]);
    await clusters.start(system);
    const names = ['nodes', 'nodes/shared', 'nodes/node_0', 'nodes/node_0/data'];
    expect(names.map((name) => statSync(clusters.path(name)).uid)).toEqual([0, uid, uid, uid]);
  });

  test('gets the data that root wrote before the manifest had a `user`', async () => {
    await (await clusters.start(script('touch data'))).stop(0);
    await clusters.start({ user: 'nobody', ...script('touch data') });
    expect(statSync(clusters.path('nodes/node_0/data')).uid).toBe(accountOf('nobody')!.uid);
  });

  test('does not get the data of a node with another account', async () => {
    const users = ['nobody', 'daemon'];
    const system: Partial<System> = {
      start: ({ index, ports }) => ({ command: server(ports.http), user: users[index], files: { data: '' } }),
    };
    await (await clusters.start(system, { count: 2 })).stop(0);
    execFileSync('chown', ['-R', '4711', clusters.path('nodes')]);
    await clusters.start(system, { count: 2 });
    const owners = [0, 1].map((index) => statSync(clusters.path(`nodes/node_${index}/data`)).uid);
    expect(owners).toEqual(users.map((user) => accountOf(user)!.uid));
  });

  test("writes to the shared directory, but cannot replace root's files there", async () => {
    mkdirSync(clusters.path('nodes'));
    writeFileSync(clusters.path('nodes/image'), '');
    await clusters.start({ user: 'nobody', ...script('touch ../shared && ! mv ../image ../moved') });
    expect(readdirSync(clusters.path('nodes'))).toEqual(['.gameday-secret', 'image', 'node_0', 'shared']);
  });

  test.each([
    ['its own', 'mv ../node_0 ../moved && ln -s ../outside ../node_0'],
    ["the next node's", 'ln -sn ../outside ../node_1'],
  ])('gets nothing behind a link in the place of %s directory', async (_, text) => {
    mkdirSync(clusters.path('outside'));
    const system: Partial<System> = {
      user: 'nobody',
      setUp: (node) => (node.index === 0 ? [inData(node, text)] : []),
      start: ({ ports }) => ({ command: server(ports.http), files: { conf: '' } }),
    };
    await expect(clusters.start(system, { count: 2 })).rejects.toThrow('is a symbolic link');
    expect([statSync(clusters.path('outside')).uid, readdirSync(clusters.path('outside'))]).toEqual([0, []]);
  });

  test('that does not exist is named before anything starts', async () => {
    await expect(clusters.start({ user: 'no-such-account' })).rejects.toMatchObject({
      message: 'the manifest\'s `user` "no-such-account" is not an account on this machine',
      hint: expect.stringContaining("user: 'nobody'"),
    });
    expect(existsSync(clusters.path('nodes/node_0'))).toBe(false);
  });
});
