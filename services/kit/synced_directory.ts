import fs from 'node:fs';
import { dirname, resolve } from 'node:path';

/** Makes a directory and those above it that are missing. They are durable: a power cut removes none of them. */
export function makeSyncedDirectory(path: string): void {
  const first = fs.mkdirSync(resolve(path), { recursive: true });
  if (first === undefined) return;
  // The name of a directory is in its parent.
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
