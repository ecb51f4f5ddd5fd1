import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { parseNeeds, readNeeds } from './needs.ts';
import { projectFiles } from './project_files.ts';

const root = join(import.meta.dirname, '../..');

test('a test with programs gets only those that it names', () => {
  expect(parseNeeds('a.integration.test.ts', '// @needs promtool k6\n')).toEqual({ programs: ['k6', 'promtool'] });
  expect(parseNeeds('a.integration.test.ts', '/** A test. */\n')).toEqual({ programs: [] });
});

test('a long test gets the programs of a run, too', () => {
  expect(parseNeeds('a.long.test.ts', '// @needs quiet-machine amtool\n')).toEqual({
    machine: 'quiet-machine',
    programs: ['k6', 'prometheus', 'promtool', 'amtool'],
  });
});

test.each([
  ['a.long.test.ts', '// @needs quiet', 'unknown need "quiet"'],
  ['a.long.test.ts', '/** A test. */\n// @needs time', 'must be the first line'],
  ['a.long.test.ts', '// @needs time quiet-machine', 'name either time or quiet-machine'],
  ['a.integration.test.ts', '// @needs time', 'only a long test can need time'],
  ['a.integration.test.ts', '// @needs k6 etcd', 'only a long test can need etcd'],
  ['a.test.ts', '// @needs k6', 'a unit test needs no program'],
])('%s with %j is refused', (path, source, message) => {
  expect(() => parseNeeds(path, source)).toThrow(message);
});

test('every test file has one of the three endings, and needs that exist', () => {
  const files = projectFiles(root, '**/*.test.ts');
  expect(files.filter((path) => /\.(slow|timed|full|kubernetes|unit)\.test\.ts$/.test(path))).toEqual([]);
  for (const path of files) readNeeds(join(root, path));
});
