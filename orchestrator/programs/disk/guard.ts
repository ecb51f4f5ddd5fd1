/**
 * Guards every operation that harms a file system. A shutdown, freeze, fill or unmount hits whichever file system holds a path,
 * and that is the machine's own if a mount is missing. So these operations take no path, only a descriptor that was checked here.
 */
import { constants, readdirSync, readFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { orUndefined } from '../../../basics/or_undefined.ts';
import { GamedayError } from '../../model/error.ts';
import { runProgram } from './system_programs.ts';

export const LOOP_MAJOR = 7;

declare const checked: unique symbol;
/** An open folder on the loop device of one of the run's images. Only `onOwnDisk` makes one, and it is valid until the action ends. */
export type OwnDescriptor = number & { readonly [checked]: true };

/**
 * Opens the folder, checks that it lies on a loop device of the image, and gives that same descriptor to the action.
 * @param image an absolute path without symbolic links
 * @throws DISK_FOREIGN before the action is called
 */
export async function onOwnDisk<T>(
  folder: string,
  image: string,
  action: (descriptor: OwnDescriptor) => Promise<T>,
): Promise<T> {
  const refusal = (reason: string) =>
    new GamedayError('DISK_FOREIGN', `${folder} is not on the disk ${image}, so it was left alone: ${reason}`);
  const handle = await open(folder, constants.O_RDONLY | constants.O_DIRECTORY | constants.O_NOFOLLOW).catch(
    (error: NodeJS.ErrnoException) => {
      throw refusal(`it cannot be opened as a folder (${error.code})`);
    },
  );
  try {
    const { major, minor } = deviceNumbers((await handle.stat({ bigint: true })).dev);
    if (major !== LOOP_MAJOR) throw refusal(`its device ${major}:${minor} is not a loop device`);
    const device = `/sys/dev/block/${major}:${minor}`;
    if (!(await isBackedBy(device, image))) throw refusal(`its loop device holds ${backingFile(device)}`);
    return await action(handle.fd as OwnDescriptor);
  } finally {
    await handle.close();
  }
}

/** Returns the loop device that holds the image, such as `/dev/loop3`. */
export async function loopDeviceOf(image: string): Promise<string | undefined> {
  for (const name of readdirSync('/sys/block').filter((each) => /^loop\d+$/.test(each)))
    if (await isBackedBy(`/sys/block/${name}`, image)) return `/dev/${name}`;
  return undefined;
}

/** Whether a loop device, given by its folder in /sys, holds the image. */
async function isBackedBy(device: string, image: string): Promise<boolean> {
  const file = backingFile(device);
  if (file === image) return true;
  if (file === undefined || !image.endsWith(file)) return false;
  // Once the mount namespace of a killed run is gone, the kernel names the file without its mount point. `losetup` compares inodes.
  const numbers = await runProgram('losetup', ['--noheadings', '--output', 'MAJ:MIN', '--associated', image]);
  return numbers.split(/\s+/).includes(attribute(`${device}/dev`) ?? 'none');
}

function backingFile(device: string): string | undefined {
  return attribute(`${device}/loop/backing_file`) || undefined;
}

function attribute(path: string): string | undefined {
  return orUndefined(() => readFileSync(path, 'utf8').replace(/\n$/, ''));
}

/** Splits `st_dev` as Linux' `major` and `minor` do. */
export function deviceNumbers(device: bigint): { readonly major: number; readonly minor: number } {
  return {
    major: Number(((device >> 8n) & 0xfffn) | ((device >> 32n) & 0xfffff000n)),
    minor: Number((device & 0xffn) | ((device >> 12n) & 0xffffff00n)),
  };
}
