import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { filesBelow } from './files_below.ts';

const root = mkdtempSync(join(tmpdir(), 'gameday-files-'));
afterAll(() => rmSync(root, { recursive: true }));

for (const name of ['in/a', 'in/b/c', 'in/b/d/e', 'in/.no', 'in/.hidden/no', 'in/node_modules/no', 'out/f']) {
  mkdirSync(dirname(join(root, name)), { recursive: true });
  writeFileSync(join(root, name), '');
}
const LINKS = { folder: '../out', file: 'a', lost: 'nowhere', 'b/circle': '..' };
for (const [name, target] of Object.entries(LINKS)) symlinkSync(target, join(root, 'in', name));

test('links are followed, but not in a circle; hidden names and packages are left out', () => {
  expect(filesBelow(join(root, 'in')).sort()).toEqual(['a', 'b/c', 'b/d/e', 'file', 'folder/f']);
});

test('the depth counts the folders between', () => {
  expect(filesBelow(join(root, 'in'), 1).sort()).toEqual(['a', 'b/c', 'file', 'folder/f']);
});

test('a folder that does not exist has no files', () => {
  expect(filesBelow(join(root, 'nowhere'))).toEqual([]);
});
