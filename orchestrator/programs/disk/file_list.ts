/** Lists the regular files below a folder, to see what a node has written and what a fault has lost. */
import { type Dirent, lstatSync, readdirSync } from 'node:fs';
import { join } from 'node:path';

export interface FileState {
  readonly bytes: number;
  readonly changedAt: number;
}

/** The state of each file, by its path relative to the folder. */
export type FileList = ReadonlyMap<string, FileState>;

/** Follows no symbolic link, and skips what a running node deletes meanwhile. */
export function listFiles(folder: string): FileList {
  const files = new Map<string, FileState>();
  const folders = [''];
  for (const parent of folders) {
    for (const entry of readEntries(join(folder, parent))) {
      const path = join(parent, entry.name);
      if (entry.isDirectory()) folders.push(path);
      const stats = entry.isFile() ? lstatSync(join(folder, path), { throwIfNoEntry: false }) : undefined;
      if (stats !== undefined) files.set(path, { bytes: stats.size, changedAt: stats.mtimeMs });
    }
  }
  return files;
}

function readEntries(folder: string): Dirent[] {
  try {
    return readdirSync(folder, { withFileTypes: true });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return [];
    throw error;
  }
}

export function hasNewWrites(before: FileList, now: FileList): boolean {
  return [...now].some(([path, { bytes, changedAt }]) => {
    const earlier = before.get(path);
    return earlier?.bytes !== bytes || earlier.changedAt !== changedAt;
  });
}

export interface FileLoss {
  readonly path: string;
  readonly bytes: number;
}

/** Returns the files that are shorter or gone. Lost overwrites do not show in a file's size. */
export function lossesBetween(before: FileList, after: FileList): FileLoss[] {
  return [...before]
    .map(([path, { bytes }]) => ({ path, bytes: bytes - (after.get(path)?.bytes ?? 0) }))
    .filter(({ path, bytes }) => bytes > 0 || !after.has(path));
}
