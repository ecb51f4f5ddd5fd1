// @needs k6 promtool
import { spawnSync } from 'node:child_process';
import { copyFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../basics/testing/folders.ts';
import { commandLine, root } from './testing/command_line.ts';

const folder = folderForEachTest();

test('a scenario that states a capacity is checked as the search that a run makes of it', async () => {
  const gameday = (...words: string[]) => commandLine(words, { workingDirectory: folder });
  await gameday('init', '--from', 'api', '--name', 'api');
  // As an ordinary run, it would be too short for the example's alert.
  writeFileSync(
    join(folder, 'scenarios/capacity.yaml'),
    '{ version: 2, id: api-a, title: A, system: api, load: { script: k6/load.js }, objectives: { capacity: 40/s } }',
  );
  expect((await gameday('check', 'capacity')).stderr).toContain('0 errors, 0 warnings');
}, 30_000);

test('k6 inspects each script once, however many scenarios use it', async () => {
  await commandLine(['init', '--from', 'api', '--name', 'api'], { workingDirectory: folder });
  copyFileSync(join(folder, 'k6/load.js'), join(folder, 'k6/other.js'));
  for (const script of ['load', 'other'])
    writeFileSync(
      join(folder, `scenarios/with-${script}.yaml`),
      `{ version: 2, id: with-${script}, title: A, system: api, load: { script: k6/${script}.js } }`,
    );
  const words = [join(root, 'bin/gameday.mjs'), 'check', '--verbose'];
  const { stderr } = spawnSync(process.execPath, words, { cwd: folder, encoding: 'utf8' });
  expect(stderr.match(/(?<= inspect .*\/)\w+\.js$/gm)).toEqual(['load.js', 'other.js']);
}, 30_000);
