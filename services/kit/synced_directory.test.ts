import fs from 'node:fs';
import { join } from 'node:path';
import { afterEach, expect, jest, test } from '@jest/globals';
import { folderForEachTest } from '../../basics/testing/folders.ts';
import { makeSyncedDirectory } from './synced_directory.ts';

const root = folderForEachTest();
afterEach(() => {
  jest.restoreAllMocks();
});

test('the parent of each directory that is made is synced, and no other', () => {
  const opened = new Map<number, string>();
  const synced: (string | undefined)[] = [];
  const { openSync, fsyncSync } = fs;
  jest.spyOn(fs, 'openSync').mockImplementation((path, flags) => {
    const descriptor = openSync(path, flags);
    opened.set(descriptor, String(path));
    return descriptor;
  });
  jest.spyOn(fs, 'fsyncSync').mockImplementation((descriptor) => {
    fsyncSync(descriptor);
    synced.push(opened.get(descriptor));
  });
  makeSyncedDirectory(join(root, 'a/b/c/'));
  expect(fs.existsSync(join(root, 'a/b/c'))).toBe(true);
  expect(synced).toEqual([join(root, 'a/b'), join(root, 'a'), root]);
  makeSyncedDirectory(join(root, 'a/b'));
  expect(synced).toHaveLength(3);
});
