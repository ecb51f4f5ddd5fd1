// @needs k6 promtool
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../basics/testing/folders.ts';
import { commandLine } from './testing/command_line.ts';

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
