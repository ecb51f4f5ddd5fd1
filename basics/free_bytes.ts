import { statfs } from 'node:fs/promises';

/** Returns the bytes that are free for this user on the disk of `path`. */
export async function freeBytes(
  path: string,
  ask: (path: string) => Promise<{ bavail: number; bsize: number; frsize?: number }> = statfs,
): Promise<number> {
  // Blocks are counted in `frsize`. Node 20 leaves it out; there `bsize` is the best guess, and right on most file systems.
  const { bavail, bsize, frsize = bsize } = await ask(path);
  return bavail * frsize;
}
