import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from '@jest/globals';
import { folderForEachTest } from '../../basics/testing/folders.ts';
import { existingFiles, homeFiles, nearestName, writeHome } from './home.ts';

const directory = folderForEachTest();

const fileOf = (options: Parameters<typeof homeFiles>[0], path: string) =>
  homeFiles(options).find((file) => file.path === path)!.text;

test('the name is everywhere, in files and in their names, and the name of the templates nowhere', () => {
  const files = homeFiles({ name: 'my-store' });
  expect(files.map(({ path }) => path)).toEqual([
    ...[
      'README.md',
      'system.ts',
      'loadtests/client.ts',
      'loadtests/steady.ts',
      'scenarios/chaos.yaml',
      'scenarios/drills/healthy.yaml',
    ],
    ...['scenarios/drills/node-down.yaml', 'scenarios/node-kill.yaml', 'scenarios/smoke.yaml'],
    ...['rules/my-store.rules.yml', 'rules/my-store.test.yml', 'runbooks/MyStoreNodeDown.md', 'tsconfig.json'],
  ]);
  expect(files.filter(({ text }) => /mysystem/i.test(text))).toEqual([]);
  expect(fileOf({ name: 'my-store' }, 'rules/my-store.rules.yml')).toContain('alert: MyStoreNodeDown');
});

test('no path leaves the home, so that it can be moved', () => {
  const paths = homeFiles({ name: 'store' }).flatMap(({ path, text }) =>
    [...text.matchAll(/(?:\.\.\/)+[\w./@-]+/g)].map(([found]) => join(dirname(path), found)),
  );
  expect(paths).toContain('.gameday/k6/register.ts');
  expect(paths).toContain('.gameday/scenario.schema.json');
  expect(paths.filter((path) => path.startsWith('..'))).toEqual([]);
});

describe('how nodes are started, or where they run', () => {
  test('a command, whatever is in it', () => {
    const text = fileOf({ name: 'store', command: ['./run', "it's", '$&', 'C:\\x', 'a\nb'] }, 'system.ts');
    expect(text).toContain("command: './run',\n    arguments: ['it\\'s', '$&', 'C:\\\\x', 'a\\nb'],");
    expect(text).not.toMatch(/elsewhere|region|docker/);
  });

  test('addresses', () => {
    const targets = ['http://10.0.0.1:1', 'http://10.0.0.2:1'];
    const text = fileOf({ name: 'store', targets }, 'system.ts');
    expect(text).toContain("targets: ['http://10.0.0.1:1', 'http://10.0.0.2:1'],");
    expect(text).toContain('nodes: { default: 2, min: 1, max: 9 }');
    expect(text).not.toMatch(/^ {2}start,|region|server\.mjs/m);
  });
});

test('never overwrites, and leaves what is there', () => {
  const files = homeFiles({ name: 'store' });
  writeFileSync(join(directory, 'system.ts'), 'mine');
  expect(existingFiles(directory, files)).toEqual(['system.ts']);
  expect(() => writeHome(directory, files)).toThrow(/EEXIST/);
  expect(readFileSync(join(directory, 'system.ts'), 'utf8')).toBe('mine');
  expect(readdirSync(directory)).toContain('README.md');
});

test.each([
  ['store', 'store'],
  ['My Store', 'my-store'],
  ['MyStore', 'my-store'],
  ['3-nodes', 'nodes'],
  ['register_v2', 'register-v2'],
  ['-', 'mysystem'],
  ['Ärger', 'rger'],
  ['a'.repeat(60), 'a'.repeat(40)],
])('the name nearest to "%s" is "%s"', (name, nearest) => {
  expect(nearestName(name)).toBe(nearest);
  expect(nearestName(nearest)).toBe(nearest);
});

test('alerts begin with the name, as names of alerts are written', () => {
  expect(fileOf({ name: 'my-store-2' }, 'rules/my-store-2.rules.yml')).toContain('alert: MyStore2NodeDown');
});
