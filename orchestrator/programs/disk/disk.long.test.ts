import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { testWith } from '../../../basics/testing/needs.ts';
import { until } from '../../../basics/until.ts';
import { identify } from '../process/process_tree.ts';
import { DiskImage } from './image.ts';
import { findProgram } from './system_programs.ts';
import { describeWithDisks } from './testing/needs.ts';

const NOTHING_LEFT = { isMounted: false, device: null, files: ['node_0'] };

describeWithDisks("a node's own disk", () => {
  let folder: string;
  beforeEach(() => {
    folder = realpathSync(mkdtempSync(join(tmpdir(), 'gameday-disk-')));
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  function experiment(name: string, env = process.env) {
    const words = ['--mount', process.execPath, join(import.meta.dirname, 'testing/experiments.ts'), name, folder];
    const { stdout, stderr } = spawnSync(findProgram('unshare')!, words, { encoding: 'utf8', env });
    if (stdout === '') throw new Error(stderr);
    return JSON.parse(stdout);
  }

  const AFTER_POWER_FAILURE = {
    atFirst: [],
    wasWrittenEarly: false,
    wasWritten: true,
    loss: {
      isWitnessLost: true,
      files: expect.arrayContaining([
        { path: 'appended', bytes: 8 },
        { path: 'created', bytes: 3 },
      ]),
    },
    texts: ['new', 'old', 'old', null],
    owner: 65534,
    remains: NOTHING_LEFT,
  };
  const AFTER_STALL = {
    second: 'the disk is already stalled, and can have only one fault at a time: move the faults apart',
    order: ['thawing', 'prepared'],
    late: 'late\n',
    endedEarly: expect.stringContaining('something else ended the stall'),
    remains: NOTHING_LEFT,
  };

  test('a power failure keeps what was synced and nothing else, and the files stay after the run', () => {
    expect(experiment('power')).toEqual(AFTER_POWER_FAILURE);
  });

  test('a stall holds a write back until it ends', () => {
    expect(experiment('stall')).toEqual(AFTER_STALL);
  });

  test('a write that waits in a stall is never made if its process is killed, and the old heal ends no new stall', () => {
    const expected = { looks: 1, late: null, fault: 'stalled', kept: [], remains: NOTHING_LEFT };
    expect(experiment('killedWhileStalled')).toEqual(expected);
  });

  const python = spawnSync('python3', ['-c', 'import sys; print(sys.executable)'], { encoding: 'utf8' });
  testWith('python3', python.status === 0)('Python stands in for Perl', () => {
    const programs = mkdtempSync(join(tmpdir(), 'gameday-path-'));
    for (const name of ['mount', 'umount', 'sync', 'cp', 'sh']) symlinkSync(findProgram(name)!, join(programs, name));
    symlinkSync(python.stdout.trim(), join(programs, 'python3'));
    try {
      expect(experiment('power', { PATH: programs })).toEqual(AFTER_POWER_FAILURE);
      rmSync(join(folder, 'node_0'), { recursive: true });
      expect(experiment('stall', { PATH: programs })).toEqual(AFTER_STALL);
    } finally {
      rmSync(programs, { recursive: true });
    }
  });

  test('a full disk is full for root and for others, also after files were deleted', () => {
    const refused = 'No space left on device';
    expect(experiment('full')).toEqual({
      during: [refused, refused],
      visible: ['of-0', 'of-65534', 'old'],
      afterDeletion: refused,
      after: ['written', 'written'],
      remains: NOTHING_LEFT,
    });
  });

  function expectCleanUp() {
    const sentence = `removed 1 disk; the data are in ${folder}`;
    expect(experiment('cleanUp')).toEqual({ sentence, kept: 'kept', again: null, remains: NOTHING_LEFT });
  }

  test('a stall ends by itself when the orchestrator is killed', async () => {
    const writer: number = experiment('killedInStall');
    await until(() => identify(writer) === undefined);
    expectCleanUp();
  });

  test('a disk that stayed frozen is thawed from another namespace', () => {
    const writer: number = experiment('killedWithHolder');
    process.kill(writer, 'SIGKILL');
    const hasSurvived = identify(writer) !== undefined;
    expectCleanUp();
    expect([hasSurvived, identify(writer)]).toEqual([true, undefined]);
  });

  test('a copy of an image is never mounted, although it has the owner and the mode', () => {
    experiment('killedWithoutPower');
    const download = join(folder, 'download');
    mkdirSync(download);
    spawnSync('cp', ['-a', join(folder, 'node_0.ext4'), download]);
    expect([DiskImage.in(folder).length, DiskImage.in(download).length]).toEqual([1, 0]);
  });

  test('the data survive a kill in the middle of a power failure', () => {
    experiment('killedWithoutPower');
    expectCleanUp();
  });
});
