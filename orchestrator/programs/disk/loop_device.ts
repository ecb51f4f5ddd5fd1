/** Asks the kernel which file a loop device holds. */
import { readdirSync, readFileSync } from 'node:fs';
import { orUndefined } from '../../../basics/or_undefined.ts';
import { runProgram } from './system_programs.ts';

export const LOOP_MAJOR = 7;

/** Returns the loop device that holds the image, such as `/dev/loop3`. */
export async function loopDeviceOf(image: string): Promise<string | undefined> {
  for (const name of readdirSync('/sys/block').filter((each) => /^loop\d+$/.test(each)))
    if (await isBackedBy(`/sys/block/${name}`, image)) return `/dev/${name}`;
  return undefined;
}

/** Whether a loop device, given by its folder in /sys, holds the image. */
export async function isBackedBy(device: string, image: string): Promise<boolean> {
  const file = backingFile(device);
  if (file === image) return true;
  if (file === undefined || !image.endsWith(file)) return false;
  // Once the mount namespace of a killed run is gone, the kernel names the file without its mount point. `losetup` compares inodes.
  const numbers = await runProgram('losetup', ['--noheadings', '--output', 'MAJ:MIN', '--associated', image]);
  return numbers.split(/\s+/).includes(attribute(`${device}/dev`) ?? 'none');
}

export function backingFile(device: string): string | undefined {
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
