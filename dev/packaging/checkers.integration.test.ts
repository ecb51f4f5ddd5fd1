/** The examples in the README of the checkers, run as a user's files that import `gameday/checkers`. */
import { execFile } from 'node:child_process';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { expect, test } from '@jest/globals';
import { PROJECT_ROOT } from '../../basics/installation.ts';
import { folderForAllTests } from '../../tools/testing/folders.ts';

const project = folderForAllTests();
copyFileSync(join(PROJECT_ROOT, 'orchestrator/commands/history/testdata/stale_read.edn'), join(project, 'history.edn'));

// A clone has no dist/, so a package in the project forwards to the source of the file that package.json exports.
const { exports } = JSON.parse(readFileSync(join(PROJECT_ROOT, 'package.json'), 'utf8'));
const source = join(PROJECT_ROOT, exports['./checkers'].default.replace(/^\.\/dist\/(.+)\.js$/, '$1.ts'));
writeFileSync(
  join(project, 'package.json'),
  JSON.stringify({ name: 'gameday', exports: { './checkers': './entry.mjs' } }),
);
writeFileSync(join(project, 'entry.mjs'), `export * from '${pathToFileURL(source)}';`);

const readme = readFileSync(join(PROJECT_ROOT, 'checkers/README.md'), 'utf8');
const examples = [...readme.matchAll(/```js\n(.*?)```\n\n```text\n(.*?)```/gs)];

test.each([0, 1])('example %d prints what the README shows', async (number) => {
  const [, code, output] = examples[number]!;
  writeFileSync(join(project, 'example.mjs'), code!);
  const { stdout } = await promisify(execFile)(process.execPath, ['example.mjs'], { cwd: project });
  expect(stdout).toBe(output);
});
