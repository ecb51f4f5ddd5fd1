/** Temporary folders for tests. Call these functions outside of tests and hooks, since they register hooks. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach } from '@jest/globals';

/** Makes a folder that is removed after the last test. Its path has no symbolic links. */
export function temporaryFolder(prefix = 'gameday-test-'): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), prefix)));
  afterAll(() => rmSync(folder, { recursive: true, force: true }));
  return folder;
}

/** Like `temporaryFolder`, but the folder is also emptied after each test. */
export function folderForEachTest(): string {
  const folder = temporaryFolder();
  afterEach(() => {
    rmSync(folder, { recursive: true, force: true });
    mkdirSync(folder);
  });
  return folder;
}
