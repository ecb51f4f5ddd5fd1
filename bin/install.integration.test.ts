import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from '@jest/globals';
import { folderForEachTest } from '../tools/testing/folders.ts';

const lock = (version: string) =>
  JSON.stringify({
    packages: {
      '': {},
      'node_modules/a': { version },
      'node_modules/elsewhere': { version: '1.0.0', optional: true },
    },
  });

const project = folderForEachTest();
beforeEach(() => {
  const bin = join(import.meta.dirname);
  for (const file of ['install.mjs', 'entry.mjs', 'gameday.mjs']) cpSync(join(bin, file), join(project, 'bin', file));
  mkdirSync(join(project, 'orchestrator'));
  writeFileSync(join(project, 'package.json'), '{}');
  writeFileSync(join(project, 'package-lock.json'), lock('1.0.0'));
});

function writeInstalled(version: string): void {
  mkdirSync(join(project, 'node_modules'), { recursive: true });
  writeFileSync(join(project, 'node_modules/.package-lock.json'), lock(version));
}

/** Runs a program of bin/ with an npm that does what `script` says. */
function install(script = '', program = 'install.mjs'): { output: string; code: number | null; called: boolean } {
  const npm = join(project, 'npm-cli.js');
  writeFileSync(npm, `console.error('npm called ' + process.argv.slice(2).join(' '));\n${script}`);
  const env = { ...process.env, npm_execpath: npm, npm_node_execpath: process.execPath, npm_lifecycle_event: '' };
  const result = spawnSync(process.execPath, [join(project, 'bin', program)], { env, encoding: 'utf8' });
  return { output: result.stderr, code: result.status, called: result.stderr.includes('Installing about') };
}

test('nothing happens when everything is there', () => {
  writeInstalled('1.0.0');
  expect(install()).toEqual({ output: '', code: 0, called: false });
});

test.each([
  ['nothing is installed', () => {}, /because no dependencies are installed/],
  ['the lock file changed', () => writeInstalled('0.9.0'), /wants 1\.0\.0 of node_modules\/a/],
])('npm ci runs when %s', (_, prepare, reason) => {
  prepare();
  const { output } = install("console.error('npm http fetch GET 200 https://registry/a 3ms')");
  expect(output).toMatch(reason);
  expect(output).toMatch(/Installed in \d+ s/);
});

test.each([
  [
    'the registry cannot be reached',
    'npm error code ENOTFOUND',
    /npm error code ENOTFOUND\nnpm cannot reach the registry http.*HTTPS_PROXY/s,
  ],
  ['the certificate is not trusted', 'npm error code SELF_SIGNED_CERT_IN_CHAIN', /NODE_EXTRA_CA_CERTS/],
  ['the lock file does not fit', 'npm error code EUSAGE', /package\.json and package-lock\.json .* disagree/],
  ['something else is wrong', 'npm error code EACCES', /npm error code EACCES\nnpm ci failed in/],
])('%s: says what to do', (_, complaint, remedy) => {
  const { output, code } = install(`console.error(${JSON.stringify(complaint)}); process.exitCode = 1;`);
  expect(output).toMatch(remedy);
  expect(code).toBe(4);
});

test('a first attempt without an answer is shown at once', () => {
  const line = 'npm http fetch GET http://registry.invalid/a attempt 1 failed with ENOTFOUND';
  const { output } = install(`console.error(${JSON.stringify(line)}); process.exitCode = 1;`);
  expect(output).toContain(`the registry is not responding, npm is retrying: ${line}`);
});

test('the command of a linked clone installs the dependencies that are missing, and then runs', () => {
  writeFileSync(join(project, 'package.json'), '{ "type": "module", "dependencies": { "a": "1.0.0" } }');
  mkdirSync(join(project, 'orchestrator/commands'));
  writeFileSync(join(project, 'orchestrator/commands/main.ts'), "import 'a';");
  const npm = `import { mkdirSync, writeFileSync } from 'node:fs';
mkdirSync('node_modules/a', { recursive: true });
writeFileSync('node_modules/a/index.js', 'console.error("a runs")');`;
  expect(install(npm, 'gameday.mjs')).toMatchObject({ code: 0, called: true, output: expect.stringMatching('a runs') });
  expect(install(npm, 'gameday.mjs')).toEqual({ code: 0, called: false, output: 'a runs\n' });
});

test('a clone that a package manager has copied says how to get a build', () => {
  const copy = join(project, 'node_modules/gameday');
  for (const folder of ['bin', 'orchestrator']) cpSync(join(project, folder), join(copy, folder), { recursive: true });
  const { status, stderr } = spawnSync(process.execPath, [join(copy, 'bin/gameday.mjs')], { encoding: 'utf8' });
  expect(stderr).toMatch(/^Gameday was installed without its build: run "npm pack.*\n$/);
  expect(status).toBe(4);
});
