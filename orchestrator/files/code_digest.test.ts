import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { codeDigest } from './code_digest.ts';

const FILES = {
  'main.ts': "import {\n  a,\n} from './a.ts';\nimport type { T } from './types.ts';\nimport 'node:fs';",
  'a.ts': 'export * from "./deep/b.ts";',
  'deep/b.ts': "import '../main.ts';\nimport { parse } from 'parser';",
  'types.ts': '',
  'node_modules/parser/package.json': '{ "dependencies": { "lexer": "*" }, "peerDependencies": { "tree": "*" } }',
  'node_modules/parser/node_modules/lexer/package.json': '{}',
  'node_modules/tree/package.json': '{}',
};

let folder: string;
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'gameday-digest-'));
  for (const [name, text] of Object.entries(FILES)) write(name, text);
});
afterEach(() => rmSync(folder, { recursive: true }));

function write(name: string, text: string, modified = new Date(0)): void {
  const path = join(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  utimesSync(path, modified, modified);
}

const digest = () => codeDigest(join(folder, 'main.ts'));

test('the digest changes with every file that is loaded, and with no other', () => {
  const ignored = Object.entries(FILES).filter(([name, text]) => {
    const before = digest();
    write(name, `${text} `);
    return digest() === before;
  });
  expect(ignored.map(([name]) => name)).toEqual(['types.ts']);
});

test('code that has changed since this process started has no digest', () => {
  write('a.ts', '', new Date());
  expect(digest()).toBeUndefined();
});

test('code of which a part cannot be found has no digest', () => {
  rmSync(join(folder, 'node_modules/tree'), { recursive: true });
  expect(digest()).toBeUndefined();
});
