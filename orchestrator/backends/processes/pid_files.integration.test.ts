import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { expect, test } from '@jest/globals';
import { until } from '../../../basics/until.ts';
import { isStopped, readProcess } from '../../programs/process/process_table.ts';
import { identify } from '../../programs/process/process_tree.ts';
import { untilPidFilesAreStale } from './pid_files.ts';

test('a start waits until the zombie that a pid file names is collected', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'gameday-pid-files-'));
  // A parent that stands still collects nobody.
  const parent = spawn('sh', ['-c', 'sleep 60 & echo $!; kill -STOP $$; wait']);
  try {
    const pid = Number(await once(parent.stdout, 'data'));
    await until(() => isStopped(readProcess(parent.pid!)!));
    process.kill(pid, 'SIGKILL');
    await until(() => identify(pid) === undefined);
    mkdirSync(join(directory, 'data'));
    writeFileSync(join(directory, 'data/server.pid'), `${pid}\n/data\n`);
    const stale = untilPidFilesAreStale(directory);
    expect(await Promise.race([stale, delay(100, 'waiting')])).toBe('waiting');
    parent.kill('SIGCONT');
    await stale;
    expect(() => process.kill(pid, 0)).toThrow('ESRCH');
  } finally {
    parent.kill('SIGKILL');
    rmSync(directory, { recursive: true });
  }
});
