import fs from 'node:fs';
import { dirname, resolve } from 'node:path';

/** Creates a directory and its missing parents, and syncs them so that they survive a power failure. */
export function makeSyncedDirectory(path: string): void {
  const first = fs.mkdirSync(resolve(path), { recursive: true });
  if (first === undefined) return;
  // The entry of a directory is stored in its parent, so the parent is synced.
  for (let made = resolve(path); made.length >= first.length; made = dirname(made)) syncDirectory(dirname(made));
}

function syncDirectory(path: string): void {
  const directory = fs.openSync(path, 'r');
  try {
    fs.fsyncSync(directory);
  } finally {
    fs.closeSync(directory);
  }
}
