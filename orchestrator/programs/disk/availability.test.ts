import { chmodSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { type DiskMachine, whyNoOwnDisks } from './availability.ts';
import { DiskImage } from './image.ts';
import { diskBytes } from './node_disks.ts';

const ABLE: DiskMachine = {
  platform: 'linux',
  isRoot: true,
  hasCapability: () => true,
  isInUserNamespace: () => false,
  hasLoopDevices: () => true,
  hasProgram: () => true,
};
const without = (...missing: string[]) => ({ hasProgram: (name: string) => !missing.includes(name) });

test.each([
  ['macOS', { platform: 'darwin' }, 'needs Linux, and this is macOS: run it in a virtual machine'],
  ['no root', { isRoot: false }, 'needs root, to mount a disk for each node: put `sudo env "PATH=$PATH"` before'],
  [
    'a plain container',
    { hasCapability: () => false },
    'SYS_ADMIN, without which root may not mount disks: start the container with --privileged',
  ],
  ['a rootless container', { isInUserNamespace: () => true }, 'that is not rootless'],
  ['no loop devices', { hasLoopDevices: () => false }, 'needs loop devices'],
  ['no mkfs', without('mkfs.ext4'), 'needs mkfs.ext4: install the package e2fsprogs'],
  ['no way to make an ioctl', without('perl', 'python3'), 'needs perl or python3'],
])('%s is named, with the next step', (_, lack, reason) => {
  expect(whyNoOwnDisks({ ...ABLE, ...lack })).toContain(reason);
});

test.each(['perl', 'python3'])('a machine without %s can have disks', (name) => {
  expect(whyNoOwnDisks({ ...ABLE, ...without(name) })).toBeUndefined();
});

test('GAMEDAY_DISK_GIB sets the size of a disk', () => {
  expect([diskBytes({}), diskBytes({ GAMEDAY_DISK_GIB: '0.5' })]).toEqual([2 ** 32, 2 ** 29]);
  for (const GAMEDAY_DISK_GIB of ['4G', '0', '1e9'])
    expect(() => diskBytes({ GAMEDAY_DISK_GIB })).toThrow(
      `GAMEDAY_DISK_GIB is "${GAMEDAY_DISK_GIB}": expected a number`,
    );
});

test('an image that came with a download, or a link to one, is not taken for a disk of a run', () => {
  const folder = mkdtempSync(join(tmpdir(), 'gameday-images-'));
  writeFileSync(join(folder, 'node_0.ext4'), '');
  chmodSync(join(folder, 'node_0.ext4'), 0o644);
  writeFileSync(join(folder, 'private'), '', { mode: 0o600 });
  symlinkSync('private', join(folder, 'node_1.ext4'));
  const found = DiskImage.in(folder);
  rmSync(folder, { recursive: true });
  expect(found).toEqual([]);
});
