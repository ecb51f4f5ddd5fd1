import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { plan } from './plan.ts';

const root = join(import.meta.dirname, '..');
const stagesOf = (...words: string[]) =>
  plan(root, words)
    .phases.flat()
    .map((lane) => lane.map(({ name }) => name))
    .filter((lane) => lane.length > 0);

test('`npm test` runs three lanes at once, then the runs, and no long test', () => {
  expect(stagesOf('test')).toEqual([['types', 'lint', 'rules'], ['tools', 'unit'], ['integration'], ['runs']]);
});

test('nothing works beside the smoke run', () => {
  const phase = plan(root, ['test']).phases.find((lanes) => lanes.flat().some(({ name }) => name === 'runs'));
  expect(phase).toHaveLength(1);
  expect(stagesOf('test', join(root, 'tests/runs/smoke.integration.test.ts'))).toEqual([['tools'], ['runs']]);
});

test('`npm run check` obtains no program', () => {
  expect(stagesOf('check')).toEqual([['types', 'lint'], ['unit']]);
});

test('a file that needs no program gets none', () => {
  expect(stagesOf('test', join(root, 'services/kv/node.integration.test.ts'))).toEqual([['integration']]);
});

test('a test that needs a quiet machine runs alone, after all others', () => {
  expect(stagesOf('ci').at(-1)).toEqual(['runs', 'long', 'alone']);
  expect(stagesOf('test', join(root, 'tests/runs/sabotage.long.test.ts'))).toEqual([['tools'], ['alone']]);
});

test('--without leaves out the files that have the need, and says so', () => {
  const { files, notes } = plan(root, ['full', '--without', 'fast-machine']);
  expect(files.filter(({ machine }) => machine === 'fast-machine')).toEqual([]);
  expect(notes).toEqual([expect.stringMatching(/^left out by --without fast-machine: \d+ files$/)]);
});
