/** The guard on real loop devices. The action only records. Never give it one that does harm. */
import { fstatSync, mkdtempSync, readFileSync, realpathSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, jest, test } from '@jest/globals';
import { until } from '../../../basics/until.ts';
import { onOwnDisk } from './guard.ts';
import { loopDeviceOf } from './loop_device.ts';
import { type Started, startProgram } from './system_programs.ts';
import { describeWithDisks } from './testing/needs.ts';

/** Mounts two disks in a namespace that lasts until the input ends. `short.img` is attached through a mount that is then gone. */
const MOUNT = `
set -e
cd "$1"
PATH=$PATH:/usr/sbin:/sbin
mkdir own other short unmounted bound
for name in own other short unmounted; do truncate -s 8M $name.img; mkfs.ext4 -q $name.img; done
for name in own other unmounted; do mount -o loop $name.img $name; done
umount unmounted
mount --bind . bound
mount -o loop bound/short.img short
umount --lazy bound
mkdir copy
cp short.img copy/
ln -s own link
ln -s / own/escape
ln -s other.img alias.img
echo $$ > pid
echo ready
cat`;

describeWithDisks('the guard', () => {
  let folder: string;
  let holder: Started;
  let inside: string;

  beforeAll(async () => {
    folder = realpathSync(mkdtempSync(join(tmpdir(), 'gameday-guard-')));
    holder = startProgram('unshare', ['--mount', 'sh', '-c', MOUNT, 'sh', folder]);
    await holder.answered;
    inside = `/proc/${readFileSync(join(folder, 'pid'), 'utf8').trim()}/root${folder}`;
  });

  afterAll(async () => {
    await holder.finish();
    await until(async () => (await loopDeviceOf(join(folder, 'own.img'))) === undefined);
    rmSync(folder, { recursive: true });
  });

  test.each(['own', 'short'])('hands over the descriptor of a folder on the disk %s', async (name) => {
    const seen = await onOwnDisk(join(inside, name), join(folder, `${name}.img`), async (fd) => fstatSync(fd).dev);
    expect(seen).toBe(statSync((await loopDeviceOf(join(folder, `${name}.img`)))!).rdev);
  });

  test.each([
    ['another loop device', 'other', 'own.img', /its loop device holds .*other\.img/],
    ['a mount point after its unmount', 'unmounted', 'unmounted.img', /loop device/],
    ['the folder above the disk', '.', 'own.img', /loop device/],
    ['a link to the disk', 'link', 'own.img', /cannot be opened/],
    ['a link that leads off the disk', 'own/escape', 'own.img', /cannot be opened/],
    ['a path through such a link', 'own/escape/etc', 'own.img', /loop device/],
    ["an image that is a link to another's", 'other', 'alias.img', /its loop device holds/],
    ['another image whose path ends alike', 'short', 'copy/short.img', /its loop device holds \/short\.img/],
  ])('refuses %s', async (_, name, image, reason) => {
    const recorder = jest.fn(async () => undefined);
    await expect(onOwnDisk(join(inside, name), join(folder, image), recorder)).rejects.toThrow(reason);
    expect(recorder).not.toHaveBeenCalled();
  });
});
