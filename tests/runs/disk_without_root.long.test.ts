import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '@jest/globals';
import { testWith } from '../../basics/testing/needs.ts';
import { root } from '../../orchestrator/testing/cli.ts';
import { DiskRuns } from './testing/disk_runs.ts';

/** In a user namespace without a mapping, root is `nobody`, and can still read its own files. */
const WITHOUT_ROOT = process.getuid?.() === 0 ? ['unshare', '--user'] : ['env'];
const canDropRoot =
  process.platform === 'linux' && spawnSync(WITHOUT_ROOT[0]!, [...WITHOUT_ROOT.slice(1), 'true']).status === 0;

testWith('namespaces', canDropRoot)('without root, check and doctor say so, and run starts nothing', async () => {
  await using runs = new DiskRuns(8, 'name: strike, at: 1s, power_failure: all, heal_after: 1s');
  const { directory } = runs.playground;
  const gameday = (...words: readonly string[]) =>
    spawnSync(WITHOUT_ROOT[0]!, [...WITHOUT_ROOT.slice(1), process.execPath, join(root, 'bin/gameday.mjs'), ...words], {
      encoding: 'utf8',
      env: { ...process.env, GAMEDAY_DIRECTORY: directory },
    });
  const reason = expect.stringContaining('disks cannot run here: the fault "strike" (power_failure) needs root');
  expect(gameday('check', ...runs.words)).toMatchObject({ status: 0, stdout: reason });
  expect(gameday('run', ...runs.words)).toMatchObject({ status: 4, stderr: reason });
  expect(existsSync(join(directory, 'runs'))).toBe(false);
  expect(gameday('doctor').stdout).toMatch(/fault power_failure +note +needs root/);
});
