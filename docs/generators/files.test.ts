import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { GENERATED, MANIFEST_PAGE, staleFiles } from './files.ts';
import { JSON_SCHEMA } from './json_schema.ts';

const root = join(import.meta.dirname, '../..');

// Two files take seconds to generate, so json_schema.long.test.ts and manifest.long.test.ts check them.
test('no generated file is stale: `node docs/generate.ts` writes them', async () => {
  const quick = GENERATED.filter(({ path }) => path !== JSON_SCHEMA && path !== MANIFEST_PAGE);
  expect((await staleFiles(root, quick)).map(({ path }) => path)).toEqual([]);
});

test('a file that differs or is missing is stale', async () => {
  const paths = ['docs/glossary.md', 'docs/missing.md'];
  const files = paths.map((path) => ({ path, render: () => 'other' }));
  expect(await staleFiles(root, files)).toEqual(paths.map((path) => ({ path, text: 'other' })));
});
