/** Temporary folders for tests. */
import { randomUUID } from 'node:crypto';
import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, afterEach, beforeEach } from '@jest/globals';

const unusedPath = () => join(tmpdir(), `gameday-test-${randomUUID()}`);

/** Makes a folder that is removed after the last test. */
export function folderForAllTests(): string {
  const folder = unusedPath();
  mkdirSync(folder);
  afterAll(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** Returns the path of a folder that is made before each test, and removed after it. */
export function folderForEachTest(): string {
  const folder = unusedPath();
  beforeEach(() => mkdirSync(folder));
  afterEach(() => rmSync(folder, { recursive: true }));
  return folder;
}

/** Writes an executable file, and makes the folders above it. @returns its path */
export function writeExecutable(folder: string, path: string, text: string): string {
  const file = join(folder, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text, { mode: 0o755 });
  return file;
}
