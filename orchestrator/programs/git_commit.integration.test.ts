import { execFileSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../basics/testing/folders.ts';
import { commitOf } from './git_commit.ts';

const folder = folderForEachTest();
const git = (...words: string[]) =>
  execFileSync('git', ['-c', 'user.name=t', '-c', 'user.email=t@example.com', ...words], {
    cwd: folder,
    encoding: 'utf8',
  }).trim();

test('a tree is dirty if a tracked file has changed, also above the folder', () => {
  git('init', '-q');
  writeFileSync(join(folder, 'server.js'), '1');
  git('add', '.');
  git('commit', '-qm', 'Serve');
  const [home, hash] = [join(folder, 'gameday'), git('rev-parse', 'HEAD')];
  mkdirSync(home);
  writeFileSync(join(home, 'untracked'), '');
  expect(commitOf(home)).toEqual({ hash, isDirty: false });
  writeFileSync(join(folder, 'server.js'), '22');
  expect(commitOf(home)).toEqual({ hash, isDirty: true });
});

test('there is no commit outside a repository, or in an empty one', () => {
  expect(commitOf(folder)).toBeUndefined();
  git('init', '-q');
  expect(commitOf(folder)).toBeUndefined();
});
