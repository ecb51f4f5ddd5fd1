import { readdirSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import { writeHome } from '../init/home.ts';
import { keepOwnFiles, ownFilesOf, type RunLocation } from './system_files.ts';

const top = temporaryFolder();

test('files from outside the home are copied into the run, which finds them on another machine', () => {
  const paths = ['ops/board.json', 'ops/figures.json', 'ops/books/Down.md', 'shop/gameday/system.ts'];
  writeHome(
    top,
    paths.map((path) => ({ path, text: '{}' })),
  );
  const home = join(top, 'shop/gameday');
  const files = {
    rules: [],
    dashboards: ['../../ops/board.json'],
    reference: '../../ops/figures.json',
    runbooks: '../../ops/books',
  };
  const record = { system: 'shop', home, manifestFile: join(home, 'system.ts'), files };
  keepOwnFiles(record, join(top, 'runs/a'));
  expect(readdirSync(join(top, 'runs'), { recursive: true }).sort()).toEqual([
    'a',
    'a/system',
    'a/system/dashboards',
    'a/system/dashboards/0-board.json',
    'a/system/figures.json',
    'a/system/runbooks',
    'a/system/runbooks/Down.md',
  ]);

  const path = join(top, 'downloaded');
  renameSync(join(top, 'runs/a'), path);
  expect(ownFilesOf(top, record, { path, isOutside: true } as RunLocation)).toEqual({
    dashboards: [join(path, 'system/dashboards/0-board.json')],
    reference: join(path, 'system/figures.json'),
    runbooks: join(path, 'system/runbooks'),
  });
});
