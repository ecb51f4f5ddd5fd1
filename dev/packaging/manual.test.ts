import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { folderForAllTests } from '../../tools/testing/folders.ts';
import { adaptManual, CLONE_NOTE } from './manual.ts';

const folder = folderForAllTests();

function adapted(text: string): string {
  writeFileSync(join(folder, 'page.md'), text);
  adaptManual(folder);
  return readFileSync(join(folder, 'page.md'), 'utf8');
}

test('only links to missing files become text', () => {
  const kept = '[here](page.md#a), [up](#a), [web](https://example.com/a.ts)';
  expect(adapted(`${kept}, [\`a.ts\`](a.ts)`)).toBe(`${kept}, \`a.ts\``);
});

test.each([
  ['`npm test -- kv`', true],
  ['```sh\nnpx gameday run --system ./examples/etcd/system.ts\n```', true],
  ['`gameday bench kv`', true],
  ['`gameday run kv/smoke`, `npm start`, [a page](page.md)', false],
])('a page with %j says that it needs a clone: %s', (text, says) => {
  expect(adapted(`# Title\n\n${text}\n`).includes(CLONE_NOTE)).toBe(says);
});
