/** Makes the less common system calls under the watcher. Node cannot make them, so Perl does. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { constants, tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeAll, beforeEach, expect, test } from '@jest/globals';
import { describeWith } from '../../../basics/testing/needs.ts';
import type { Call } from '../../model/crash_points.ts';
import { obtainCallWatcher, whyNoCallWatcher } from './availability.ts';
import { CallWatcher } from './watcher.ts';

const NUMBERS =
  process.arch === 'arm64'
    ? {
        linkat: 37,
        symlinkat: 36,
        mkdirat: 34,
        fallocate: 47,
        sync_file_range: 84,
        pwritev2: 287,
        syncfs: 267,
        sync: 81,
        openat2: 437,
      }
    : {
        linkat: 265,
        symlinkat: 266,
        mkdirat: 258,
        fallocate: 285,
        sync_file_range: 277,
        pwritev2: 328,
        syncfs: 306,
        sync: 162,
        openat2: 437,
      };
const O_TMPFILE = process.arch === 'arm64' ? 0x404000 : 0x410000;
const PRELUDE = `open(LOG, '+<', 'log'); ($fd, $here, $log, $new, $text) = (fileno(LOG), -100, 'log', 'new', 'NEW');`;

const system = (name: keyof typeof NUMBERS, values = '') => `syscall(${NUMBERS[name]}, ${values}) >= 0`;
const write = (flags: number) => system('pwritev2', `$fd, pack('PQ', $text, 3), 1, 0, 0, ${flags}`);
const open = (flags: number) => system('openat2', `$here, $log, $how = pack('QQQ', ${flags}, 0, 0), 24`);
const LINK_UNNAMED = `sysopen(T, '.', ${O_TMPFILE} | 1) && ${system('linkat', `$here, '/proc/self/fd/' . fileno(T), $here, $new, 0x400`)}`;

const UNCHANGED = 'log: old';
const ADDED = 'log new: old';
/** The name, the family, an expression that is true on success, the file, and the state after the call. */
const CALLS: [string, Call, string, string, string][] = [
  ['link', 'link', 'link($log, $new)', 'new', ADDED],
  ['linkat', 'link', system('linkat', '$here, $log, $here, $new, 0'), 'new', ADDED],
  ['linkat of a file without a name', 'link', LINK_UNNAMED, 'new', ADDED],
  ['symlink', 'link', "symlink('missing', $new)", 'new', ADDED],
  ['symlinkat', 'link', system('symlinkat', '$log, $here, $new'), 'new', ADDED],
  ['mkdir', 'mkdir', 'mkdir($new)', 'new', ADDED],
  ['mkdirat', 'mkdir', system('mkdirat', '$here, $new, 0700'), 'new', ADDED],
  ['fallocate', 'fallocate', system('fallocate', '$fd, 0, 0, 4'), 'log', 'log: old\0'],
  ['sync_file_range', 'sync_file_range', system('sync_file_range', '$fd, 0, 0, 7'), 'log', UNCHANGED],
  ['pwritev2 with RWF_DSYNC', 'fsync', write(2), 'log', 'log: NEW'],
  ['pwritev2 with RWF_SYNC', 'fsync', write(4), 'log', 'log: NEW'],
  ['syncfs', 'fsync', system('syncfs', '$fd'), 'log', UNCHANGED],
  ['openat2 with O_TRUNC', 'truncate', open(0x201), 'log', 'log: '],
];

describeWith('linux', whyNoCallWatcher() === undefined)('the call watcher', () => {
  let program: string;
  let folder: string;
  let watcher: CallWatcher;
  beforeAll(async () => {
    program = await obtainCallWatcher({});
  }, 300_000);
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'gameday-calls-'));
    writeFileSync(join(folder, 'log'), 'old');
    watcher = new CallWatcher(program, 'node 0', folder);
  });
  afterEach(async () => {
    await watcher.stop();
    rmSync(folder, { recursive: true });
  });

  const state = () => `${readdirSync(folder).join(' ')}: ${readFileSync(join(folder, 'log'), 'utf8')}`;
  async function start(expression: string) {
    const [command, ...words] = [
      ...(await watcher.prefix()),
      'perl',
      '-e',
      `${PRELUDE} exit((${expression}) ? 0 : $!)`,
    ];
    const child = spawn(command!, words, { cwd: folder, stdio: 'inherit' });
    return { child, errno: once(child, 'exit').then(([code]) => code as number | null) };
  }

  test.each(CALLS)('counts %s as %s, lets it fail, and stops around it', async (_, call, expression, file, after) => {
    await watcher.count();
    const failing = await watcher.arm({ call, action: 'fail', file });
    expect(await (await start(expression)).errno).toBe(constants.errno.EIO);
    await failing.disarm();
    expect(await watcher.count()).toEqual([{ call, file, count: 1 }]);
    for (const action of ['before', 'after'] as const) {
      const point = await watcher.arm({ call, action, file });
      const { child, errno } = await start(expression);
      await point.hit;
      child.kill('SIGKILL');
      expect(await errno).toBeNull();
      await point.disarm();
      expect(state()).toBe(action === 'before' ? UNCHANGED : after);
    }
  });

  test('counts a sync for the data directory, and never lets it fail', async () => {
    await watcher.count();
    await watcher.arm({ call: 'fsync', action: 'fail' });
    expect(await (await start(system('sync'))).errno).toBe(0);
    expect(await watcher.count()).toEqual([{ call: 'fsync', file: '.', count: 1 }]);
  });

  test('does not count a plain write or open, nor a name that cannot be made', async () => {
    await watcher.count();
    const refused = ["!link('missing', $new)", '!link($log, $log)', "!mkdir('.')", "!mkdir('missing/new')"];
    expect(await (await start([write(0), open(1), ...refused].join(' && '))).errno).toBe(0);
    expect(await watcher.count()).toEqual([]);
  });
});
