import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, expect, test } from '@jest/globals';
import { entryFor } from './entry.ts';

const root = join(import.meta.dirname, '../../..');
const home = mkdtempSync(join(tmpdir(), 'entry-%2F'));
mkdirSync(join(home, 'loadtests'));
afterAll(() => rmSync(home, { recursive: true }));

function entryOf(imported: string): string | undefined {
  writeFileSync(join(home, 'loadtests/client.js'), imported);
  writeFileSync(join(home, 'loadtests/load.js'), "import './client.js'; // no name here\n");
  return entryFor(join(home, 'loadtests/load.js'), root, home);
}

test.each([
  "http.get(url, { tags: { name: 'item' } })",
  'http.get(http.url`/items`)',
  "export const options = { systemTags: ['status'] }",
  "export const options = { hosts: { 'shop.test': '127.0.0.1' } }",
  "import { Httpx } from 'https://example.org/httpx.js'",
])('a script that imports %s gets its addresses as tags', (source) => {
  expect(entryOf(source)).toContain(`export * from "${pathToFileURL(home)}/loadtests/load.js";`);
  expect(entryOf(source)).toContain('addresses.ts');
});

test("a script whose URLs k6 records gets no tags, and Gameday's own run as they are", () => {
  expect(entryOf('http.get(url)')).not.toContain('addresses.ts');
  expect(entryFor(join(root, 'loadtests/kv/steady.ts'), root, root)).toBeUndefined();
});
