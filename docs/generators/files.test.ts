import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { GENERATED, staleFiles } from './files.ts';
import { JSON_SCHEMA } from './json_schema.ts';

const root = join(import.meta.dirname, '../..');

// The JSON Schema takes seconds to generate, so json_schema.long.test.ts checks it.
test('no generated file is stale: `npm run node -- docs/generate.ts` writes them', async () => {
  const quick = GENERATED.filter(({ path }) => path !== JSON_SCHEMA);
  expect((await staleFiles(root, quick)).map(({ path }) => path)).toEqual([]);
});

test('a file that differs or is missing is stale', async () => {
  const paths = ['docs/glossary.md', 'docs/missing.md'];
  const files = paths.map((path) => ({ path, render: () => 'other' }));
  expect(await staleFiles(root, files)).toEqual(paths.map((path) => ({ path, text: 'other' })));
});
