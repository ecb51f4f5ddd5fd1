// @needs quiet-machine

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { until } from '../../basics/until.ts';
import { describeWithDisks } from '../../orchestrator/programs/disk/testing/needs.ts';
import { identify } from '../../orchestrator/programs/process/process_tree.ts';
import { DiskRuns } from './testing/disk_runs.ts';

describeWithDisks('a run with faults of disks', () => {
  test.each([
    [
      'power_failure: all',
      /^2 disks dropped what was not synced, in \d+ ms: 2 files lost [\d,]+ bytes, the most in log of node \d$/,
    ],
    ['disk_stall: node:1', /^1 disk stayed frozen, and writes of node 1 waited$/],
    [
      'disk_full: node:1',
      /^1 disk had no free block and refused a write with ENOSPC; node 1 exited and had to be restarted$/,
    ],
    [
      'corrupt_file: node:1, file: "id*"',
      /^node 1: bit \d of byte \d+ of identity \(11 bytes\) was flipped; the node stopped \(exit code 9\), and the file was restored$/,
    ],
    [
      'corrupt_file: node:1, file: log, as: truncate',
      /^node 1: log \([\d,]+ bytes\) was truncated to [\d,]+ bytes, and the node kept running on the damaged data$/,
    ],
  ])('%s says what it has done', async (fault, effect) => {
    await using runs = new DiskRuns(8, `name: strike, at: 1s, ${fault}, heal_after: 7s`);
    const { stderr } = await runs.playground.run('run', ...runs.words);
    const { faults, error } = runs.playground.record();
    expect({ stderr, error, failure: faults[0]?.error }).toMatchObject({ error: undefined, failure: undefined });
    expect(faults).toMatchObject([{ effect: expect.stringMatching(effect), healthAfter: '2/2' }]);
    await runs.expectOnlyData();
  });

  const LASTING = ['power_failure: all', 'disk_stall: all', 'disk_full: all', 'corrupt_file: all, file: log'];

  async function reach(runs: DiskRuns) {
    const run = runs.playground.start('run', ...runs.words);
    await run.says('strike: ');
    return run;
  }

  test.each(LASTING)('Ctrl-C during %s leaves only the data', async (fault) => {
    await using runs = new DiskRuns(120, `name: strike, at: 1s, ${fault}, heal_after: 100s`);
    const run = await reach(runs);
    run.signal('SIGINT');
    const { code, stderr } = await run.ended;
    expect(code).toBe(130);
    expect(stderr).not.toContain('by force');
    await runs.expectOnlyData();
  });

  test.each(LASTING)('`down --all` after a kill during %s leaves only the data', async (fault) => {
    await using runs = new DiskRuns(120, `name: strike, at: 1s, ${fault}, heal_after: 100s`);
    await reach(runs);
    const { pid } = JSON.parse(readFileSync(join(runs.playground.runDirectory, 'lock'), 'utf8')) as { pid: number };
    process.kill(pid, 'SIGKILL');
    await until(() => identify(pid) === undefined);
    const down = await runs.playground.run('down', '--all');
    expect(down).toMatchObject({ code: 0 });
    expect(down.stdout.includes('removed 2 disks; the data are in')).toBe(!fault.startsWith('corrupt_file'));
    await runs.expectOnlyData();
  });
});
