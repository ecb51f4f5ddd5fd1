/** Measures what folders hold. `du` does the walk, so that a large folder costs this process nothing. */

import { execFile } from 'node:child_process';
import { statfs } from 'node:fs/promises';

export interface DiskUse {
  readonly diskBytes?: number | undefined;
  readonly diskFreeBytes?: number | undefined;
}

/** A walk that takes longer is given up. */
export const WALK_MS_MAX = 5000;

/** Resolves with undefined if a part cannot be read. A file that goes away during the walk does no harm. */
export function bytesIn(folders: readonly string[], signal: AbortSignal): Promise<number | undefined> {
  if (folders.length === 0) return Promise.resolve(0);
  const options = { signal, timeout: WALK_MS_MAX, env: { PATH: process.env.PATH, LC_ALL: 'C' } };
  return new Promise((resolve) =>
    execFile('du', ['-skx', '--', ...folders], options, (error, stdout, stderr) => {
      const isWhole =
        !error?.killed && stderr.split('\n').every((line) => line === '' || line.includes('No such file'));
      resolve(isWhole ? fromDu(stdout) : undefined);
    }),
  );
}

/** Adds up the lines of `du -sk`. Returns undefined if there are none. */
export function fromDu(output: string): number | undefined {
  const sizes = output.match(/^\d+(?=\t)/gm);
  return sizes?.reduce((sum, kibibytes) => sum + 1024 * Number(kibibytes), 0);
}

/** Returns the use of the whole file system that holds `path`. */
export async function fileSystemUse(path: string): Promise<DiskUse> {
  const found = await statfs(path).catch(() => undefined);
  if (found === undefined) return {};
  return { diskBytes: (found.blocks - found.bfree) * found.bsize, diskFreeBytes: found.bavail * found.bsize };
}

/** Returns the space that would be free if the folder were empty. What is written into the folder does not change it. */
export async function roomAround(folder: string, signal: AbortSignal): Promise<number | undefined> {
  const bytes = await bytesIn([folder], signal);
  const { diskFreeBytes } = await fileSystemUse(folder);
  return bytes === undefined || diskFreeBytes === undefined ? undefined : diskFreeBytes + bytes;
}
