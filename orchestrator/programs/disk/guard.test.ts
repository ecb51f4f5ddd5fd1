/** The action of these tests only records. Never give the guard one that does harm: they aim at the machine's own disk. */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, jest, test } from '@jest/globals';
import { onOwnDisk } from './guard.ts';
import { deviceNumbers } from './loop_device.ts';

const folder = mkdtempSync(join(tmpdir(), 'gameday-guard-'));
const image = join(folder, 'node_0.img');
writeFileSync(image, '');
mkdirSync(join(folder, 'node_0'));
symlinkSync(folder, join(folder, 'link'));
afterAll(() => rmSync(folder, { recursive: true }));

test.each([
  ['a plain folder', '.', /loop device/],
  ['a mount point on which nothing is mounted', 'node_0', /loop device/],
  ['a symbolic link', 'link', /cannot be opened as a folder/],
  ['the image itself', 'node_0.img', /cannot be opened as a folder \(ENOTDIR\)/],
  ['a folder that does not exist', 'gone', /cannot be opened as a folder \(ENOENT\)/],
])('the guard refuses %s', async (_, name, reason) => {
  const recorder = jest.fn(async () => undefined);
  await expect(onOwnDisk(join(folder, name), image, recorder)).rejects.toMatchObject({
    code: 'DISK_FOREIGN',
    message: expect.stringMatching(reason),
  });
  expect(recorder).not.toHaveBeenCalled();
});

test('device numbers beyond a byte are not taken for those of a loop device', () => {
  expect(deviceNumbers(0x703n)).toEqual({ major: 7, minor: 3 });
  expect(deviceNumbers(0x10072cn)).toEqual({ major: 7, minor: 300 });
  expect(deviceNumbers(0x10703n)).toEqual({ major: 263, minor: 3 });
});
