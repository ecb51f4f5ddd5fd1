import { mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../../tools/testing/folders.ts';
import { type CommandPlace, prepareCommands } from './hook_commands.ts';

const folder = folderForEachTest();

test('the files of a command do not follow a link that a node has put in the place of their folder', () => {
  const [directory, elsewhere] = [join(folder, 'set-up'), join(folder, 'elsewhere')];
  mkdirSync(elsewhere);
  symlinkSync(elsewhere, directory);
  const command = { command: 'x', arguments: [], environment: {}, files: { 'a.conf': 'a' } };
  const place = { directory, host: { place: {} }, plan: { nodes: [] } } as unknown as CommandPlace;
  prepareCommands([command], place).data.writeFiles(command);
  expect([readdirSync(directory), readdirSync(elsewhere)]).toEqual([['a.conf'], []]);
});
