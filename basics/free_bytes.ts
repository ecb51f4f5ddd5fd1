import { statfs } from 'node:fs/promises';

/** Returns the bytes that are free for this user on the disk of `path`. */
export async function freeBytes(
  path: string,
  ask: (path: string) => Promise<{ bavail: number; frsize: number }> = statfs,
): Promise<number> {
  // Blocks are counted in `frsize`, which can differ from `bsize`.
  const { bavail, frsize } = await ask(path);
  return bavail * frsize;
}
