import { existsSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { unresolvedImports } from './imports.ts';

let home: string;
beforeEach(() => {
  home = realpathSync(mkdtempSync(join(tmpdir(), 'imports-')));
});
afterEach(() => rmSync(home, { recursive: true }));

function write(path: string, text: string): string {
  mkdirSync(dirname(join(home, path)), { recursive: true });
  writeFileSync(join(home, path), text);
  return join(home, path);
}

test('the library is written when a script imports it, also from another version', async () => {
  const script = write(
    'loadtests/steady.ts',
    "import {\n  RegisterUser,\n} from '../.gameday/k6/register.ts';\nnew RegisterUser();\n",
  );
  expect(await unresolvedImports(home, script)).toEqual([]);
  const file = join(home, '.gameday/k6/options.ts');
  const text = readFileSync(file, 'utf8');
  expect(text).toContain("from './profiles.ts'");
  writeFileSync(file, '// older');
  expect(await unresolvedImports(home, script)).toEqual([]);
  expect(readFileSync(file, 'utf8')).toBe(text);
  expect(readFileSync(join(home, '.gameday/.gitignore'), 'utf8')).toBe('*\n');
});

test('nothing is written for a home that imports nothing of it', async () => {
  expect(
    await unresolvedImports(home, write('loadtests/own.ts', "import http from 'k6/http';\nhttp.get('x');\n")),
  ).toEqual([]);
  expect(existsSync(join(home, '.gameday'))).toBe(false);
});

test('what is not there is reported with its place, and where it is now', async () => {
  const script = write('loadtests/steady.ts', "import { client } from './client.ts';\nclient();\n");
  write(
    'loadtests/client.ts',
    "import http from 'k6/http';\nimport { RegisterUser } from '../../co/loadtests/lib/register.ts';\nimport './gone.ts';\nexport const client = () => new RegisterUser(http);\n",
  );
  expect(await unresolvedImports(home, script)).toEqual([
    {
      file: 'loadtests/client.ts',
      line: 2,
      column: 31,
      message:
        '../../co/loadtests/lib/register.ts does not exist: import ../.gameday/k6/register.ts instead; Gameday writes it',
    },
    { file: 'loadtests/client.ts', line: 3, column: 9, message: './gone.ts does not exist' },
  ]);
});

test.each([
  ['./clients.ts', './clients.ts does not exist — did you mean "./client.ts"?'],
  ['/gone/client.ts', '/gone/client.ts does not exist — did you mean "./client.ts"?'],
  ['lodash', 'lodash is a package, and k6 loads only files and URLs'],
  [
    'gameday/k6/register.ts',
    'gameday/k6/register.ts is a package, and k6 loads only files and URLs: import ../.gameday/k6/register.ts instead; Gameday writes it',
  ],
])('an import of %s', async (path, message) => {
  write('loadtests/client.ts', 'export const client = 1;\n');
  const script = write('loadtests/steady.ts', `import { client } from '${path}';\nimport 'k6';\nclient();\n`);
  expect(await unresolvedImports(home, script)).toEqual([
    { file: 'loadtests/steady.ts', line: 1, column: 25, message },
  ]);
});

test('a file that the library does not have', async () => {
  const script = write('loadtests/steady.ts', "import { a } from '../.gameday/k6/regster.ts';\na();\n");
  const [lost] = await unresolvedImports(home, script);
  expect(lost?.message).toMatch(/regster\.ts does not exist: Gameday's library has contention\.ts, .*register\.ts/);
});

test('comments import nothing', async () => {
  const script = `export function setup() {
  // the answer from 'leader'
  return 'http://x'; /* begun by "two
import { gone } from './gone.ts';
*/ }
`;
  expect(await unresolvedImports(home, write('loadtests/own.ts', script))).toEqual([]);
});

test('types are taken away before k6 looks', async () => {
  const script = write(
    'loadtests/steady.ts',
    "import type { A } from './a.ts';\nimport { type B } from './b.ts';\nimport { C } from './c.ts';\nexport const d = { a: 1 } as A & B & C;\n",
  );
  expect(await unresolvedImports(home, script)).toEqual([]);
});
