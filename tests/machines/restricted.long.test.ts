/** What Gameday says to a root that lacks a capability, and where programs may not run from the cache. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { PROJECT_ROOT } from '../../basics/installation.ts';
import { describeWith } from '../../basics/testing/needs.ts';
import { obtainCallWatcher } from '../../orchestrator/programs/call_watcher/availability.ts';
import { hasCapability } from '../../orchestrator/programs/capabilities.ts';
import { folderForEachTest } from '../../tools/testing/folders.ts';

function outputOf(program: string, ...words: string[]): string {
  const { stdout, stderr } = spawnSync(program, words, { cwd: PROJECT_ROOT, env: process.env, encoding: 'utf8' });
  return stdout + stderr;
}

const need = process.getuid?.() === 0 ? 'namespaces' : 'root';

describeWith(need, hasCapability('SYS_ADMIN') && hasCapability('SYS_PTRACE'))('a restricted machine', () => {
  const folder = folderForEachTest();
  const doctor = [join(PROJECT_ROOT, 'bin/gameday.mjs'), 'doctor'];

  test('doctor tries a crash point, and names each capability that root lacks', async () => {
    await obtainCallWatcher({});
    expect(outputOf(process.execPath, ...doctor)).toMatch(/crash points, io_error +ok/);
    const dropped = '-sys_ptrace,-sys_admin,-net_admin';
    const table = outputOf(
      'setpriv',
      `--bounding-set=${dropped}`,
      `--inh-caps=${dropped}`,
      process.execPath,
      ...doctor,
    );
    expect(table).toMatch(/crash points, io_error +note .*--cap-add SYS_PTRACE/);
    expect(table).toMatch(/network namespaces +note .*--cap-add SYS_ADMIN --cap-add NET_ADMIN/);
    expect(table).toMatch(/fault power_failure +note .*SYS_ADMIN/);
  });

  test.each([
    ['tools/obtain.ts', "obtain(['rocksdb'])"],
    ['tools/programs/obtain.ts', 'obtainOwnProgram(module.LINK_FILTER, undefined, {})'],
  ])('%s refuses a cache that is mounted with noexec', (file, call) => {
    const mount = 'mount -t tmpfs -o noexec cache "$0" && XDG_CACHE_HOME=$0 exec "$@"';
    const script = `import('./${file}').then((module) => module.${call})`;
    const output = outputOf('unshare', '--mount', 'sh', '-c', mount, folder, process.execPath, '--eval', script);
    expect(output).toMatch(/is mounted with noexec.*set XDG_CACHE_HOME to a folder where programs may run/s);
  });
});
