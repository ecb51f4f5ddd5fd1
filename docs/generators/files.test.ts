import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { GENERATED, staleFiles } from './files.ts';

const root = join(import.meta.dirname, '../..');

test('no generated file is stale: `npm run node -- docs/generate.ts` writes them', async () => {
  expect((await staleFiles(root, GENERATED)).map(({ path }) => path)).toEqual([]);
});

test('a file that differs or is missing is stale', async () => {
  const paths = ['docs/glossary.md', 'docs/missing.md'];
  const files = paths.map((path) => ({ path, render: () => 'other' }));
  expect(await staleFiles(root, files)).toEqual(paths.map((path) => ({ path, text: 'other' })));
});
