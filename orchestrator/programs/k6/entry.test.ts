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
])('a script that imports %s is run through an entry', (source) =>
  expect(entryOf(source)).toContain(`export * from "${pathToFileURL(home)}/loadtests/load.js";`),
);

test("blocked hosts are added to the script's own", () => {
  const entry = entryFor(join(home, 'loadtests/load.js'), root, home, { blocked: ['shop.test', '192.0.2.1'] })!;
  const optionsOf = new Function('script', `return ${/export const options = (.*)/.exec(entry)![1]}`);
  expect(optionsOf({ options: { vus: 2, blockHostnames: ['mine.test'] } })).toEqual({
    vus: 2,
    blockHostnames: ['mine.test', 'shop.test'],
    blacklistIPs: ['192.0.2.1/32'],
  });
});

test("a script whose URLs k6 records runs as it is, and so do Gameday's own", () => {
  expect(entryOf('http.get(url)')).toBeUndefined();
  expect(entryFor(join(root, 'loadtests/kv/steady.ts'), root, root)).toBeUndefined();
});
