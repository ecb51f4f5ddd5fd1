// @needs quiet-machine

/** What somebody gets who follows docs/reference/install.md in a fresh clone, on the oldest Node that Gameday supports. */
import { execFile } from 'node:child_process';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, jest, test } from '@jest/globals';
import { globSync } from 'tinyglobby';
import { deadLinks, linksIn } from '../checks/links.ts';
import { TEMPLATES } from './manual.ts';

jest.setTimeout(15 * 60_000);

/** The package managers beside the machine's own npm. */
const MANAGERS = {
  npm12: 'npm@12.2.3',
  pnpm: 'pnpm@12.26.0',
  yarn1: 'yarn@1.22.22',
  yarn4: '@yarnpkg/cli-dist@4.18.1',
};

const root = join(import.meta.dirname, '../..');
const { engines } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { engines: { node: string } };
const oldest = engines.node.replace('>=', '');
const base = mkdtempSync(join(tmpdir(), 'gameday-install-'));
/** A folder as people have them. */
const project = join(base, 'Prüfung der Schränke (1)');
const clone = join(base, 'clone');
const managers = join(base, 'managers');
let archive: string;
/** What npm printed when it installed the archive in `project`. */
let installation: { stdout: string; stderr: string };
/** With the oldest Node first on the PATH. */
let env: NodeJS.ProcessEnv;

async function run(command: string, words: readonly string[], cwd: string) {
  return promisify(execFile)(command, [...words], { cwd, env, maxBuffer: 64 * 1024 * 1024 });
}

function bytesOf(directory: string): number {
  return readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .reduce((sum, entry) => sum + statSync(join(entry.parentPath, entry.name)).size, 0);
}

/** A repository with the files as they are now, and no dependencies. */
async function cloneWorkingTree(): Promise<void> {
  const { stdout } = await run('git', ['ls-files', '-z', '--cached', '--others', '--exclude-standard'], root);
  for (const path of stdout.split('\0').filter((each) => each !== '' && existsSync(join(root, each))))
    cpSync(join(root, path), join(clone, path));
  await run('git', ['init'], clone);
  await run('git', ['add', '--all'], clone);
  await run('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.com', 'commit', '-m', 'all'], clone);
}

function emptyProject(): string {
  const directory = mkdtempSync(join(base, 'project-'));
  writeFileSync(join(directory, 'package.json'), '{ "name": "mine", "private": true }');
  return directory;
}

/** The list of drills loads manifests, scenarios and rules, and so most dependencies. */
async function expectToWork(command: string): Promise<void> {
  const empty = mkdtempSync(join(base, 'empty-'));
  expect((await run(command, ['drill', '--list'], empty)).stdout).toContain('MessageLost');
  expect(readdirSync(empty)).toEqual([]);
}

beforeAll(async () => {
  env = { ...process.env };
  for (const name of Object.keys(env))
    if (/^(npm_(?!config_)|GAMEDAY_|NODE_(ENV|OPTIONS|COMPILE_CACHE)$)/.test(name)) delete env[name];
  Object.assign(env, {
    // Yarn 1 leaves temporary folders behind, and pnpm a folder of locks.
    TMPDIR: base,
    XDG_RUNTIME_DIR: base,
    XDG_DATA_HOME: join(base, 'data'),
    YARN_CACHE_FOLDER: join(base, 'yarn'),
    YARN_GLOBAL_FOLDER: join(base, 'yarn'),
    YARN_ENABLE_TELEMETRY: '0',
    YARN_ENABLE_IMMUTABLE_INSTALLS: 'false',
  });
  mkdirSync(managers);
  mkdirSync(project);
  const name = `node-${process.platform}-${process.arch}`;
  const wanted = [`${name}@${oldest}`, ...Object.entries(MANAGERS).map(([alias, spec]) => `${alias}@npm:${spec}`)];
  const flags = ['--prefix', managers, '--no-save', '--ignore-scripts', '--no-bin-links'];
  await run('npm', ['install', ...flags, ...wanted], managers);
  env.PATH = [join(managers, 'node_modules', name, 'bin'), env.PATH].join(delimiter);
  await cloneWorkingTree();
  archive = join(clone, (await run('npm', ['pack', '--silent'], clone)).stdout.trim());
  installation = await run('npm', ['install', archive], project);
}, 15 * 60_000);
afterAll(() => rmSync(base, { recursive: true, force: true }));

test('packing leaves the clone as it was', async () => {
  expect((await run('git', ['status', '--short'], clone)).stdout).toBe('');
});

test('installed in an empty folder it is small, warns of nothing, and tests a cluster', async () => {
  expect((await run('node', ['--version'], project)).stdout).toBe(`v${oldest}\n`);
  // npm warns of install scripts unless they are bundled. OpenTelemetry's SDK brings one, so package.json bundles it.
  expect(`${installation.stdout}${installation.stderr}`).not.toMatch(/warn/i);
  expect(bytesOf(join(project, 'node_modules'))).toBeLessThan(120e6);

  const smoke = await run('npx', ['gameday', 'run', 'kv/smoke', '--ci', '--inconclusive=warn'], project);
  expect(smoke.stdout).toMatch(/kv-smoke: \d+ pass/);
  expect(readdirSync(join(project, '.gameday/runs'))).toHaveLength(1);
});

test('its help shows commands that can be typed there, and a manual that is there', async () => {
  const { stdout } = await run('npx', ['gameday', '--help'], project);
  expect(stdout).toContain('\n  npx gameday start\n');
  expect(existsSync(join(project, /^Manual: (.+)$/m.exec(stdout)![1]!))).toBe(true);
});

test('it has all files of every example', () => {
  const ignore = ['**/node_modules/**', '**/*.test.ts', '**/tsconfig.json', '*/dashboard.ts'];
  const shipped = globSync('**/*', { cwd: join(project, 'node_modules/gameday/dist/examples') });
  expect(shipped.sort()).toEqual(globSync('**/*', { cwd: join(clone, 'examples'), ignore }).sort());
});

test('every link, image and anchor of its pages leads somewhere', () => {
  const installed = join(project, 'node_modules/gameday');
  const pages = globSync('**/*.md', { cwd: installed, ignore: ['node_modules', `dist/${TEMPLATES}`] });
  expect(pages).toEqual(expect.arrayContaining(['README.md', 'dist/README.md', 'dist/docs/reference/install.md']));
  expect(deadLinks(installed, pages)).toEqual([]);
  expect(linksIn(installed, 'dist/README.md')).toEqual(linksIn(root, 'README.md'));
});

test('it drills an alert on the store with planted defects, and keeps the run in the project', async () => {
  const { stdout } = await run('npx', ['gameday', 'drill', 'OwnCheckerFailed', '--no-healthy'], project);
  expect(stdout).toMatch(/^OwnCheckerFailed .* 2 of 2 true +✔ pass$/m);
  expect(readdirSync(join(project, '.gameday/runs'))).toContainEqual(expect.stringContaining('drill-lost-append'));
});

test('it has the prices of a plan', async () => {
  const { stdout } = await run('npx', ['gameday', 'plan', '--nodes', '10000'], project);
  expect(existsSync(join(project, /^Prices +(.+)$/m.exec(stdout)![1]!))).toBe(true);
});

test("what a user's own files import is there, with types", async () => {
  const file = join(project, 'uses.mts');
  writeFileSync(
    file,
    `import type { SystemManifest } from 'gameday';
import { check } from 'gameday/checkers';
import { GraphClient } from 'gameday/graph';
import { nodeUrls } from 'gameday/script';
export const name: SystemManifest['name'] = new GraphClient(nodeUrls()[0]!).url;
const read = { process: 0, operation: 'read', key: 'x', value: 'a', start: 0, end: 1, outcome: 'ok', node: 0 } as const;
console.log((await check([read], { model: 'register' })).results.linearizability?.violatingKeys);
// @ts-expect-error a number is no name
export const wrong: SystemManifest['name'] = 1;
`,
  );
  const tsc = join(root, 'node_modules/.bin/tsc');
  const options = ['--strict', '--module', 'nodenext', '--target', 'esnext', '--skipLibCheck', '--types', 'node'];
  const types = ['--typeRoots', join(root, 'node_modules/@types')];
  await run(tsc, ['--ignoreConfig', ...options, ...types, '--outDir', project, file], project);
  env.GAMEDAY_NODES = 'http://127.0.0.1:1';
  const { stdout } = await run('node', ['-e', `import('./uses.mjs').then(({ name }) => console.log(name))`], project);
  expect(stdout).toBe('1\nhttp://127.0.0.1:1\n');
});

/** Runs one of `MANAGERS`. npm 12 needs a later Node than the oldest. */
function manager(program: string, words: readonly string[], cwd: string) {
  const node = program.startsWith('npm12') ? process.execPath : 'node';
  return run(node, [join(managers, 'node_modules', program), ...words], cwd);
}

test.each([
  ['npm12/bin/npm-cli.js', ['install', '--save-dev']],
  ['pnpm/bin/pnpm.mjs', ['add', '--save-dev']],
  ['yarn1/bin/yarn.js', ['add', '--dev', '--ignore-engines']],
])('%s installs it', async (program, words) => {
  const directory = emptyProject();
  await manager(program, [...words, archive], directory);
  await expectToWork(join(directory, 'node_modules/.bin/gameday'));
});

test('under Yarn 4 it names the setting that it needs, and works with it', async () => {
  const directory = emptyProject();
  const yarn = (...words: string[]) => manager('yarn4/bin/yarn.js', words, directory);
  await yarn('add', '--dev', archive);
  const stderr = expect.stringContaining('run "yarn config set nodeLinker node-modules && yarn install"');
  await expect(yarn('gameday', 'list')).rejects.toMatchObject({ code: 4, stderr });
  await yarn('config', 'set', 'nodeLinker', 'node-modules');
  await yarn('install');
  await expectToWork(join(directory, 'node_modules/.bin/gameday'));
});

test('`npm install -g .` in the clone gives the command', async () => {
  const prefix = join(base, 'global');
  await manager('npm12/bin/npm-cli.js', ['install', '--global', '--prefix', prefix, '.'], clone);
  await expectToWork(join(prefix, 'bin/gameday'));
});

// A global install takes the peers of a bundled package for bundled, too, and leaves their folders empty if they are not.
test('installed globally from a packed file, it has all its packages', async () => {
  const prefix = join(base, 'global-archive');
  await run('npm', ['install', '--global', '--prefix', prefix, archive], project);
  expect((await run(join(prefix, 'bin/gameday'), ['check', 'kv/smoke'], project)).stderr).toContain(
    '1 scenario checked',
  );
});

test('npm builds it from git, if that is allowed', async () => {
  const directory = emptyProject();
  await manager('npm12/bin/npm-cli.js', ['install', '--allow-git=root', `git+file://${clone}`], directory);
  await expectToWork(join(directory, 'node_modules/.bin/gameday'));
  expect(deadLinks(join(directory, 'node_modules/gameday'), ['README.md'])).toEqual([]);
});
