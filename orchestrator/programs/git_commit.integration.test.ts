import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, utimesSync, writeFileSync } from 'node:fs';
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

test('no filter of the repository is run', () => {
  git('init', '-q');
  writeFileSync(join(folder, '.gitattributes'), 'server.js filter=mark\n');
  writeFileSync(join(folder, 'server.js'), '1');
  git('add', '.');
  git('commit', '-qm', 'Serve');
  git('config', 'filter.mark.clean', 'touch ran; cat');
  git('config', 'filter.mark.required', 'true');
  utimesSync(join(folder, 'server.js'), 1, 1);
  expect(commitOf(folder)).toMatchObject({ isDirty: false });
  expect(existsSync(join(folder, 'ran'))).toBe(false);
});

test('there is no commit outside a repository, or in an empty one', () => {
  expect(commitOf(folder)).toBeUndefined();
  git('init', '-q');
  expect(commitOf(folder)).toBeUndefined();
});
