import { existsSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { mayLoadMore, scriptProblems } from './imports.ts';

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

test('the library is written when a script imports it, also from another version', () => {
  const script = write(
    'loadtests/steady.ts',
    "import {\n  RegisterUser,\n} from '../.gameday/k6/register.ts';\nnew RegisterUser();\n",
  );
  expect(scriptProblems(home, script)).toEqual([]);
  const file = join(home, '.gameday/k6/options.ts');
  const text = readFileSync(file, 'utf8');
  expect(text).toContain("from './profiles.ts'");
  writeFileSync(file, '// older');
  expect(scriptProblems(home, script)).toEqual([]);
  expect(readFileSync(file, 'utf8')).toBe(text);
  expect(readFileSync(join(home, '.gameday/.gitignore'), 'utf8')).toBe('*\n');
});

test('nothing is written for a home that imports nothing of it', () => {
  expect(scriptProblems(home, write('loadtests/own.ts', "import http from 'k6/http';\nhttp.get('x');\n"))).toEqual([]);
  expect(existsSync(join(home, '.gameday'))).toBe(false);
});

test('what is not there is reported with its place', () => {
  const script = write('loadtests/steady.ts', "import { client } from './client.ts';\nclient();\n");
  write(
    'loadtests/client.ts',
    "import http from 'k6/http';\nimport { RegisterUser } from '../../co/loadtests/lib/register.ts';\nimport './gone.ts';\nexport const client = () => new RegisterUser(http);\n",
  );
  expect(scriptProblems(home, script)).toEqual([
    {
      severity: 'error',
      file: 'loadtests/client.ts',
      line: 2,
      column: 31,
      message: '../../co/loadtests/lib/register.ts does not exist',
    },
    { severity: 'error', file: 'loadtests/client.ts', line: 3, column: 9, message: './gone.ts does not exist' },
  ]);
});

test.each([
  ['./clients.ts', './clients.ts does not exist — did you mean "./client.ts"?'],
  ['/gone/client.ts', '/gone/client.ts does not exist — did you mean "./client.ts"?'],
  ['lodash', 'lodash is a package, and k6 loads only files and URLs'],
])('an import of %s', (path, message) => {
  write('loadtests/client.ts', 'export const client = 1;\n');
  const script = write('loadtests/steady.ts', `import { client } from '${path}';\nimport 'k6';\nclient();\n`);
  expect(scriptProblems(home, script)).toEqual([
    { severity: 'error', file: 'loadtests/steady.ts', line: 1, column: 25, message },
  ]);
});

test('a file that the library does not have', () => {
  const script = write('loadtests/steady.ts', "import { a } from '../.gameday/k6/regster.ts';\na();\n");
  const [lost] = scriptProblems(home, script);
  expect(lost?.message).toMatch(/regster\.ts does not exist: Gameday's library has client\.ts, .*register\.ts/);
});

test('comments import nothing', () => {
  const script = `export function setup() {
  // the answer from 'leader'
  return 'http://x'; /* begun by "two
import { gone } from './gone.ts';
*/ }
`;
  expect(scriptProblems(home, write('loadtests/own.ts', script))).toEqual([]);
});

test('types are taken away before k6 looks', () => {
  const script = write(
    'loadtests/steady.ts',
    "import type { A } from './a.ts';\nimport { type B } from './b.ts';\nimport { C } from './c.ts';\nexport const d = { a: 1 } as A & B & C;\n",
  );
  expect(scriptProblems(home, script)).toEqual([]);
});

test.each([
  ['a template', "const help = `\nimport { gone } from './gone.js';\n`;"],
  ['a comment after a regular expression with a quote', "const quote = /'/; /* it's\nimport './gone.js';\n*/"],
  ['a branch that k6 does not take', "if (typeof process === 'object') require('crypto');"],
])('an import in %s is no mistake', (_, source) => {
  expect(scriptProblems(home, write('loadtests/own.js', source))).toEqual([]);
});

test.each([
  ['after another statement', "import 'k6'; import './gone.js';"],
  ['without spaces', "import{a}from'./gone.js';a();"],
  ['after a regular expression that looks like a comment', "const slashes = /\\/*/;\nimport './gone.js';\n/* */"],
  ['that JavaScript does not use', "import { a } from './gone.js';"],
  ['that is passed on', "export * from './gone.js';"],
])('an import %s is checked', (_, source) => {
  expect(scriptProblems(home, write('loadtests/own.js', source))).toMatchObject([
    { message: './gone.js does not exist' },
  ]);
});

test('a folder cannot be imported', () => {
  write('loadtests/lib/index.js', '');
  expect(scriptProblems(home, write('loadtests/own.js', "import './lib';"))).toMatchObject([
    { message: './lib is a folder: import a file in it' },
  ]);
});

test('a syntax error is reported with its place, until it is fixed', () => {
  const script = write('loadtests/own.js', "import './client.js';");
  write('loadtests/client.js', 'const a = 1;\nconst b = ;\n');
  expect(scriptProblems(home, script)).toEqual([
    { severity: 'error', file: 'loadtests/client.js', line: 2, column: 11, message: 'syntax error: Unexpected token' },
  ]);
  write('loadtests/client.js', 'const a = 1;\nconst b = 2;\n');
  expect(scriptProblems(home, script)).toEqual([]);
});

test.each([
  ['an accessor', 'class A { accessor size = 1 }'],
  ['a type that is passed on', "export { type A } from './types';"],
  ['a file for Node that is no script', "if (typeof process === 'object') require('./addon.node');"],
])('%s is no mistake', (_, source) => {
  write('loadtests/addon.node', '\u007fELF\0');
  expect(scriptProblems(home, write('loadtests/own.ts', source))).toEqual([]);
});

test('generated code that is too deep for the parser is left to k6', () => {
  const script = write('loadtests/own.js', `export default () => ${Array(50_000).fill("'a'").join(' + ')};`);
  expect(scriptProblems(home, script)).toEqual([]);
  expect(mayLoadMore(script)).toBe(true);
});
