import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { GENERATED, MANIFEST_PAGE, staleFiles } from './files.ts';

test('the page of manifest fields is what api/ gives: `node docs/generate.ts` writes it', async () => {
  const pages = GENERATED.filter(({ path }) => path === MANIFEST_PAGE);
  expect(pages).toHaveLength(1);
  expect((await staleFiles(join(import.meta.dirname, '../..'), pages)).map(({ path }) => path)).toEqual([]);
}, 120_000);
