// @needs time

import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  chmodSync,
  copyFileSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeAll, beforeEach, expect, jest, test } from '@jest/globals';
import { textOrEmpty } from '../../../basics/or_undefined.ts';
import { describeWith, testWith } from '../../../basics/testing/needs.ts';
import { until } from '../../../basics/until.ts';
import { thisMachine } from '../../../tools/surroundings.ts';
import { signalGroup } from '../process/child.ts';
import { findProgram } from '../process/mark.ts';
import { isStopped, readProcess } from '../process/process_table.ts';
import { obtainCallWatcher, whyNoCallWatcher } from './availability.ts';
import { CallWatcher } from './watcher.ts';

jest.setTimeout(300_000);

/** Four threads each sync a file of their own, and add a byte to `done` after each sync. */
const THREADS = `const { Worker } = require('node:worker_threads');
for (let n = 0; n < 4; n++) new Worker(\`const fs = require('node:fs');
  const file = fs.openSync('log-\${n}', 'w');
  for (;;) { fs.fdatasyncSync(file); fs.appendFileSync('done', '.'); }\`, { eval: true });`;

describeWith('linux', whyNoCallWatcher() === undefined)('the call watcher', () => {
  let program: string;
  let folder: string;
  let watcher: CallWatcher;
  let children: ChildProcess[];
  beforeAll(async () => {
    program = await obtainCallWatcher({});
  });
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'gameday-calls-'));
    mkdirSync(join(folder, 'data'));
    symlinkSync('data', join(folder, 'link'));
    watcher = new CallWatcher(program, 'node 0', join(folder, 'link'));
    children = [];
  });
  afterEach(async () => {
    for (const { pid } of children) signalGroup(pid!, 'SIGKILL');
    await watcher.stop();
    rmSync(folder, { recursive: true });
  });

  const data = (name = '') => join(folder, 'data', name);
  const size = (name: string) => (existsSync(data(name)) ? readFileSync(data(name)).length : 0);
  async function start(...words: string[]) {
    const [command, ...rest] = [...(await watcher.prefix()), ...words];
    const child = spawn(command!, rest, { cwd: data(), detached: true, stdio: 'ignore' });
    children.push(child);
    return { pid: child.pid!, code: once(child, 'exit').then(([code]) => code as number | null) };
  }
  const untilStopped = (pid: number) => until(() => isStopped(readProcess(pid)!));

  test.each([
    ['before', ['a']],
    ['after', ['b']],
  ] as const)('stops all processes %s a rename, and they go on after SIGCONT', async (action, files) => {
    const point = await watcher.arm({ call: 'rename', action, file: 'b' });
    const { pid, code } = await start('sh', '-c', 'touch a; mv a b && touch went-on');
    expect(await point.hit).toMatchObject({ pid, files: ['a', 'b'] });
    await untilStopped(pid);
    expect(readdirSync(data())).toEqual(files);
    expect(await point.disarm()).toMatchObject({ isStopped: true });
    expect(isStopped(readProcess(pid)!)).toBe(true);
    signalGroup(pid, 'SIGCONT');
    expect(await code).toBe(0);
    expect(readdirSync(data())).toEqual(['b', 'went-on']);
  });

  test('counts over all threads, and no later call is made', async () => {
    const point = await watcher.arm({ call: 'fsync', action: 'after', file: 'log-*', nth: 50 });
    const { pid } = await start(process.execPath, '-e', THREADS);
    expect(await point.hit).toMatchObject({ systemCall: 'fdatasync' });
    await untilStopped(pid);
    // The three other threads may each have been between their sync and their byte.
    expect(size('done')).toBeGreaterThanOrEqual(46);
    expect(size('done')).toBeLessThanOrEqual(49);
  });

  test('counts the calls that change the data, by family and kind of file', async () => {
    await watcher.count();
    const script = `mkdir wal; for n in 1 2; do echo x > wal/0$n.log; sync wal/0$n.log; done; sync . wal
      : > wal/01.log; : > wal/01.log; truncate -s 1 wal/02.log; mv wal/02.log ../link/snap; unlink missing
      unlink "$PWD/wal/01.log"; rmdir wal; touch ../outside; sync ../outside`;
    await (await start('sh', '-c', script)).code;
    expect((await watcher.count()).map(({ call, file, count }) => `${call} ${file} ${count}`).sort()).toEqual([
      'fsync . 1',
      'fsync wal 1',
      'fsync wal/*.log 2',
      'mkdir wal 1',
      'rename snap 1',
      'truncate wal/*.log 2',
      'unlink wal 1',
      'unlink wal/*.log 1',
    ]);
  });

  test('tells the calls of a child from those of the main process, also below a shell', async () => {
    await watcher.count();
    const script = `require('node:fs').mkdirSync('main'); require('node:child_process').execSync('mkdir child')`;
    await (await start('sh', '-c', '"$0" -e "$1"; exit', process.execPath, script)).code;
    expect(await watcher.count()).toEqual([
      { call: 'mkdir', file: 'child', isByChild: true, count: 1 },
      { call: 'mkdir', file: 'main', count: 1 },
    ]);
  });

  test('lets the nth call and all later ones fail, until it is disarmed', async () => {
    const point = await watcher.arm({ call: 'unlink', action: 'fail', nth: 2 });
    await (await start('sh', '-c', 'touch a b c; LC_ALL=C rm a b c 2> ../errors')).code;
    expect(readFileSync(join(folder, 'errors'), 'utf8').match(/Input\/output error/g)).toHaveLength(2);
    expect(readdirSync(data())).toEqual(['b', 'c']);
    expect(await point.disarm()).toMatchObject({ matched: 3 });
    expect(await (await start('rm', 'b', 'c')).code).toBe(0);
  });

  test('reports no error for a call that a crash point keeps from being made', async () => {
    const failing = await watcher.arm({ call: 'unlink', action: 'fail' });
    const point = await watcher.arm({ call: 'unlink', action: 'before' });
    await start('sh', '-c', 'touch a; rm a');
    await point.hit;
    expect(await Promise.race([failing.hit, failing.disarm()])).toMatchObject({ matched: 0 });
  });

  test('lets a node shut down that is stopped at a point', async () => {
    const point = await watcher.arm({ call: 'unlink', action: 'before' });
    const { pid, code } = await start('sh', '-c', 'touch a b; rm a b');
    await point.hit;
    watcher.release(pid);
    expect(await code).toBe(0);
  });

  testWith('strace', findProgram('strace', process.env.PATH ?? '', '/') !== undefined)(
    'works on a node with a tracer of its own',
    async () => {
      const point = await watcher.arm({ call: 'rename', action: 'after' });
      const { pid, code } = await start(
        'strace',
        '-f',
        '-o',
        '/dev/null',
        'sh',
        '-c',
        'touch a; mv a b && touch went-on',
      );
      await point.hit;
      expect(readdirSync(data())).toEqual(['b']);
      watcher.release(pid);
      expect(await code).toBe(0);
    },
  );

  test('says so where the kernel gives no filter', async () => {
    const script = `const { obtainCallWatcher } = await import(${JSON.stringify(join(import.meta.dirname, 'availability.ts'))});
      await obtainCallWatcher({}).catch(({ code, message }) => console.log(code, message));`;
    const [command, ...rest] = [...(await watcher.prefix()), process.execPath, '--input-type=module', '-e', script];
    expect(spawnSync(command!, rest, { encoding: 'utf8' }).stdout).toBe(
      'FAULT_UNAVAILABLE the system calls of nodes cannot be watched here: another program supervises the system calls here already\n',
    );
  });

  test('says what to install if it cannot be built', async () => {
    const environment = { PATH: data(), XDG_CACHE_HOME: folder, GAMEDAY_MICROMAMBA: 'off' };
    await expect(obtainCallWatcher({ surroundings: { ...thisMachine(), environment } })).rejects.toThrow(
      /^cannot install the watcher that stops a node at a system call: there is no go on the PATH.*What to do: install Go/s,
    );
  });

  testWith('root', process.geteuid?.() === 0)(
    'needs no root, and counts the calls that it may not look into',
    async () => {
      const asNobody = join(folder, 'as-nobody');
      copyFileSync(program, join(folder, 'watcher'));
      const script = `#!/bin/sh\nexec setpriv --reuid=65534 --regid=65534 --clear-groups ${join(folder, 'watcher')} "$@"`;
      writeFileSync(asNobody, script, { mode: 0o755 });
      // The memory of a program that its user may not read is closed to that user.
      copyFileSync('/bin/rm', join(folder, 'rm'));
      chmodSync(join(folder, 'rm'), 0o111);
      for (const each of [folder, data()]) chmodSync(each, 0o777);
      watcher = new CallWatcher(asNobody, 'node 0', data());
      const point = await watcher.arm({ call: 'unlink', action: 'before' });
      await start('sh', '-c', 'touch a b; ../rm a; rm b');
      expect(await point.hit).toMatchObject({ files: ['b'] });
      expect(await point.disarm()).toMatchObject({ hidden: 1 });
    },
  );

  test('a node that is stopped at a point runs again when Gameday is killed, and the watcher ends with it', async () => {
    const script = `const { CallWatcher } = await import(${JSON.stringify(join(import.meta.dirname, 'watcher.ts'))});
      const watcher = new CallWatcher(${JSON.stringify(program)}, 'node 0', process.cwd());
      const point = await watcher.arm({ call: 'rename', action: 'before' });
      const [command, ...words] = await watcher.prefix();
      const node = ['sh', '-c', 'touch a; mv a b && mv b c'];
      (await import('node:child_process')).spawn(command, [...words, ...node], { detached: true, stdio: 'ignore' });
      await point.hit;
      process.kill(process.pid, 'SIGKILL');`;
    const { signal } = spawnSync(process.execPath, ['--input-type=module', '-e', script], { cwd: data() });
    expect(signal).toBe('SIGKILL');
    await until(() => existsSync(data('c')));
    const commandOf = (pid: string) => textOrEmpty(`/proc/${pid}/cmdline`);
    await until(() => !readdirSync('/proc').some((pid) => /^\d+$/.test(pid) && commandOf(pid).includes(data())));
  });
});
