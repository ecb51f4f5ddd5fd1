import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { beforeEach, expect, test } from '@jest/globals';
import { forgetSecrets, knownSecrets } from '../../basics/secrets/mask.ts';
import { folderForEachTest } from '../../basics/testing/folders.ts';
import { isOnPath, testWith } from '../../basics/testing/needs.ts';
import { keepSecretDigests } from '../files/secret_digests.ts';
import type { RunRecord } from '../model/record.ts';
import { START, syntheticRecord } from '../report/testdata/synthetic.ts';
import { filesIn } from './run_files.ts';
import { recallRun, SetupRecorder } from './setup.ts';
import { type BundleOptions, writeBundle } from './write.ts';

const folder = folderForEachTest();
const home = join(folder, 'home');
const run = join(home, '.gameday/runs/one');
const path = join(folder, 'out/finding');
const LOG = '.gameday/runs/one/logs/node_0.log';
const record: RunRecord = {
  ...syntheticRecord('fail'),
  home,
  manifestFile: join(home, 'system.ts'),
  scenarioPath: 'crash.yaml',
  clues: [{ at: START, source: 'node 0', file: 'logs/node_0.log', line: 1, text: 'refused schlüssel-1', count: 1 }],
};
const FILES = {
  'system.ts': "// See notes.txt.\nexport default { start: () => ['node', 'server.js', 'tls.key'] };",
  'server.js': "require('./lib/store');",
  'lib/store.js': 'as it ran',
  'crash.yaml': 'id: crash',
  'notes.txt': 'private',
  'tls.key': 'unlogged-key-2',
  '.env': 'DB_PASSWORD=schlüssel-1',
  [LOG]: 'refused schlüssel-1 and flag-value-3\n',
};

beforeEach(forgetSecrets);

function write(files: Readonly<Record<string, string>>): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(home, name)), { recursive: true });
    writeFileSync(join(home, name), text);
  }
}

function bundle(options: Partial<BundleOptions> = {}) {
  const { signal } = new AbortController();
  return writeBundle({
    root: folder,
    record,
    directory: { path: run },
    path,
    signal,
    report: async (copy) => ({ ...copy.record, worst: [] }),
    ...options,
  });
}

const read = (name: string) => readFileSync(join(path, name), 'utf8');

test('has the needed files as they were, and no secret, even one that has changed since', async () => {
  write(FILES);
  const recorder = new SetupRecorder(record, home);
  write({ 'lib/store.js': 'edited', '.env': 'DB_PASSWORD=another' });
  knownSecrets().add('--token', 'flag-value-3');
  recorder.keep(run, [{ name: 'node 0', words: ['server', '--token', 'flag-value-3'], environment: {} }]);
  expect(readFileSync(join(run, 'setup/setup.json'), 'utf8')).not.toMatch(/ssel-1|unlogged|flag-value/);
  keepSecretDigests(run);
  forgetSecrets();
  expect((await bundle()).projectFiles).toEqual(['crash.yaml', 'lib/store.js', 'server.js', 'system.ts']);
  expect(read('project/lib/store.js')).toBe('as it ran');
  expect(filesIn(path).filter((name) => /ssel-1|unlogged|flag-value/.test(read(name)))).toEqual([]);
  expect(statSync(join(path, 'run/logs/node_0.log')).size).toBe(statSync(join(home, LOG)).size);
  for (const text of ['server --token REDACTEDXXXX', 'node_0.log:1  refused REDACTED', '`.env` (it sets', '`tls.key`'])
    expect(read('issue.md')).toContain(text);
});

test("has the nodes' data only if asked, and then byte for byte, without configuration and secret", async () => {
  await expect(bundle({ withData: true })).rejects.toThrow('kept no node data');
  const nodes = '.gameday/runs/one/nodes';
  write({ ...FILES, [`${nodes}/.gameday-secret`]: 'a', [`${nodes}/node_0/app.conf`]: 'b' });
  write({ [`${nodes}/node_0/wal/1`]: '\0schlüssel-1', [`${nodes}/set-up/ca.key`]: 'c' });
  new SetupRecorder(record, home).keep(run, [
    { name: 'node 0', words: [], environment: {}, files: { 'app.conf': 'b' } },
  ]);
  await bundle({ path: `${path}-plain` });
  expect(existsSync(`${path}-plain/run/nodes`)).toBe(false);
  const said = (await bundle({ withData: true })).omissions.join();
  expect(said).toContain("Not masked: the nodes' data in");
  expect(said).not.toContain("the cluster's password");
  expect(filesIn(join(path, 'run/nodes'))).toEqual(['node_0/wal/1']);
  expect(read('run/nodes/node_0/wal/1')).toBe('\0schlüssel-1');
});

test("the issue has the scenario's comment, what each fault did, and that it needs root", async () => {
  const comment = '# yaml-language-server: $schema=x\n# Cause: no\n# sync.\n#\n# Expected: one.\n';
  write({ ...FILES, 'crash.yaml': `${comment}id: crash\n# Other.\n` });
  const faults = [
    { name: 'dark', kind: 'power_failure', target: 'all', injectedAt: START, effect: 'a file is lost' },
  ] as const;
  await bundle({ record: { ...record, faults } });
  for (const text of [
    'Scenario notes\n\nCause: no sync.\n\nExpected: one.\n\n## Steps',
    'Effect: a file is lost.',
    'as root',
  ])
    expect(read('issue.md')).toContain(text);
});

test('a Compose project brings its build contexts and mounts', async () => {
  const compose = 'services:\n  api:\n    build: api\n    volumes: ["./conf:/etc/app"]';
  write({ ...FILES, 'system.ts': "'compose.yaml'", 'compose.yaml': compose, 'api/Dockerfile': '', 'conf/a': '' });
  expect((await bundle()).projectFiles).toEqual([
    'api/Dockerfile',
    'compose.yaml',
    'conf/a',
    'crash.yaml',
    'system.ts',
  ]);
});

test('no file comes from outside the repository, by a path, a mount or a link', async () => {
  write({
    ...FILES,
    '.git/HEAD': '',
    'system.ts': "['../other/notes.txt', 'linked.conf', 'compose.yaml']",
    'compose.yaml': 'services:\n  api:\n    volumes: ["../other:/other"]',
    '../other/notes.txt': 'private',
    '../other/app.conf': 'password = flag-value-3',
  });
  symlinkSync('../other/app.conf', join(home, 'linked.conf'));
  expect((await bundle()).projectFiles).toEqual(['compose.yaml', 'crash.yaml', 'system.ts']);
  expect(read('issue.md')).toContain('`linked.conf` (it is outside the project)');
  expect(read('run/logs/node_0.log')).not.toContain('flag-value');
});

testWith('git', isOnPath('git'))('a folder that Git ignores is not searched', async () => {
  const compose = 'services:\n  api:\n    build: .';
  write({ ...FILES, 'system.ts': "'c.yaml'", 'c.yaml': compose, '.gitignore': 'target/', 'target/deep/a.key': '' });
  execFileSync('git', ['init', '--quiet'], { cwd: home });
  expect((await bundle()).projectFiles).toContain('lib/store.js');
  expect(read('issue.md')).not.toContain('a.key');
});

test.each([
  ['users.csv', 'name,password\nann,wonderland\n', 'wonderland'],
  ['tokens.json', '["a1b2c3d4e5f6g7"]', 'a1b2c3d4e5f6g7'],
  ['secrets.yaml', 'stripe: a1b2c3d4e5f6g7\nother: x', 'a1b2c3d4e5f6g7'],
])('the secrets in %s are in no file', async (name, text, secret) => {
  write({ ...FILES, 'system.ts': `'${name}'`, [name]: text, [LOG]: `refused ${secret}\n` });
  await bundle();
  expect(filesIn(path).filter((file) => read(file).includes(secret))).toEqual([]);
});

test.each([
  'secrets:\n  db: { file: ./conf/watcher.txt }',
  '    env_file: conf/watcher.txt',
  '    env_file: !override [{ path: conf/watcher.txt, required: false }]',
  '    environment: [DB_PASSWORD_FILE=/etc/app/watcher.txt]',
  '    environment:\n      bearerTokenFile: "/etc/app/watcher.txt"',
  '    command: ["api", "--password-file", "/etc/app/watcher.txt"]',
])('a file with an ordinary name is a secret if it is used as one: %s', async (use) => {
  const compose = `services:\n  api:\n    volumes: ["./conf:/etc/app"]\n${use}`;
  const secret = use.includes('env_file') ? 'STRIPE=a1b2c3d4e5f6g7' : 'a1b2c3d4e5f6g7';
  write({ ...FILES, 'system.ts': "'c.yaml'", 'c.yaml': compose, 'conf/watcher.txt': secret, 'conf/a': '' });
  write({ [LOG]: 'refused a1b2c3d4e5f6g7\n' });
  expect((await bundle()).projectFiles).toEqual(['c.yaml', 'conf/a', 'crash.yaml', 'system.ts']);
  expect(filesIn(path).filter((file) => read(file).includes('a1b2c3d4e5f6g7'))).toEqual([]);
  expect(read('issue.md')).toContain('`conf/watcher.txt`');
});

test('a Compose file in JSON brings its mounts, too', async () => {
  const compose = JSON.stringify({ services: { api: { build: 'api', volumes: ['./conf:/etc/app'] } } });
  write({ ...FILES, 'system.ts': "'c.yaml'", 'c.yaml': compose, 'api/Dockerfile': '', 'conf/a': '' });
  expect((await bundle()).projectFiles).toEqual(['api/Dockerfile', 'c.yaml', 'conf/a', 'crash.yaml', 'system.ts']);
});

test('a scenario about tokens is no secret', async () => {
  write({ ...FILES, 'refresh-token.yaml': 'id: refresh-token' });
  await bundle({ record: { ...record, scenarioPath: 'refresh-token.yaml' } });
  expect(read('repeat.sh')).toContain('./refresh-token.yaml');
});

test.each([
  ['api/main.go', { 'api/main.go': '"shop/store"', 'api/go.mod': '', 'api/store/store.go': '' }],
  ['app.py', { 'app.py': 'from shop import db', 'shop/__init__.py': '', 'shop/db.py': '', 'requirements.txt': '' }],
  ['shop.main:app', { 'shop/main.py': '', 'shop/__init__.py': '' }],
  ['.docker/nginx.conf', { '.docker/nginx.conf': '' }],
])('a command with %s brings the files that it needs', async (word, files) => {
  write({ ...FILES, ...files });
  new SetupRecorder(record, home).keep(run, [{ name: 'node 0', words: ['run', word], environment: {} }]);
  expect((await bundle()).projectFiles).toEqual(expect.arrayContaining(Object.keys(files)));
});

test("a server's own package is installed without its Git hooks, and its .env is known", async () => {
  write({
    ...FILES,
    'system.ts': "'api/server.js'",
    'api/server.js': '',
    'api/package.json': JSON.stringify({ scripts: { prepare: 'husky install' }, dependencies: { pg: '^8' } }),
    'api/.env.local': 'TOKEN=flag-value-3',
  });
  await bundle();
  expect(read('repeat.sh')).toContain('npm install --prefix api');
  expect(read('project/api/package.json')).not.toContain('husky');
  expect(read('run/logs/node_0.log')).not.toContain('flag-value');
});

test("the token that a script's setup returned is masked in k6's summary", async () => {
  write({ ...FILES, '.gameday/runs/one/k6-summary.json': JSON.stringify({ setup_data: { token: 'of-a-login' } }) });
  await bundle();
  expect(JSON.parse(read('run/k6-summary.json'))).toEqual({ setup_data: { token: 'REDACTEDXX' } });
});

test('says why it leaves out a file that is named like a secret', async () => {
  write({ ...FILES, 'system.ts': "'conf/db_password'", 'conf/db_password': 'wonderland' });
  expect((await bundle()).omissions.join()).toContain('`conf/db_password` (it may contain secrets)');
});

test('a damaged setup counts as none', async () => {
  write({ ...FILES, '.gameday/runs/one/setup/setup.json': '{}' });
  expect((await bundle()).omissions[0]).toContain('may have changed');
});

test("an older run gets today's files, and says so", async () => {
  write(FILES);
  expect((await bundle()).omissions[0]).toContain('may have changed');
  expect(read('repeat.sh')).toContain('gameday run ./crash.yaml --seed');
});

test('a download gets no file of this machine', async () => {
  write(FILES);
  const { projectFiles } = await bundle({ directory: { path: join(folder, 'download'), isOutside: true } });
  expect([projectFiles, existsSync(join(path, 'repeat.sh'))]).toEqual([[], false]);
});

test.each([
  [{ record: syntheticRecord('pass') }, 'passed, so there is no finding'],
  [{ path: folder }, 'already exists'],
  [{ path: `${path}.7z` }, 'expected a folder'],
  [{ path: join(run, 'logs/out') }, 'inside the run'],
])('refuses bad input (%#)', async (options, message) => {
  await expect(bundle(options)).rejects.toThrow(message);
});

test('a full disk leaves nothing behind', async () => {
  const report = () => Promise.reject(Object.assign(new Error('full'), { code: 'ENOSPC' }));
  await expect(bundle({ report })).rejects.toThrow(`no space left for ${path}`);
  expect(readdirSync(dirname(path))).toEqual([]);
});

test('a run of 0.5.0 is masked with the secrets that it kept', async () => {
  const setup = { root: home, files: {}, commands: [], packages: [], exposed: [['flag-value-3', '--token']] };
  write({ ...FILES, '.gameday/runs/one/setup/setup.json': JSON.stringify(setup) });
  recallRun({ root: folder, record, directory: { path: run } });
  await bundle();
  expect(read('run/logs/node_0.log')).toBe('refused REDACTEDXXXX and REDACTEDXXXX\n');
});

test("the copies of a Compose project's folders and the digests stay out", async () => {
  write({ ...FILES, '.gameday/runs/one/compose/mounts/0/rows.json': '[]' });
  keepSecretDigests(run);
  const words = ['server', `--rows=${run}/compose/mounts/0/rows.json`];
  new SetupRecorder(record, home).keep(run, [{ name: 'node 0', words, environment: {} }]);
  await bundle();
  expect(filesIn(path).filter((file) => /compose|digests/.test(file))).toEqual([]);
});

const OUTSIDE_JAR = join(folder, 'opt/zk.jar');

test.each([
  [['-jar', OUTSIDE_JAR], {}, OUTSIDE_JAR],
  [['-cp', `conf:${folder}/opt/*`], {}, OUTSIDE_JAR],
  [['-cp', `${folder}/opt`], {}, `${folder}/opt`],
  [['-cp', `${run}/nodes:jars/a.jar`], {}, 'jars/a.jar'],
  [['--class-path=classes'], {}, 'classes/Main.class'],
  [['-javaagent:jars/a.jar=9404'], {}, 'jars/a.jar'],
  [['-c', 'exec java -cp "jars/*" Main'], {}, 'jars/a.jar'],
  [['start.sh'], {}, OUTSIDE_JAR],
  [[], { CLASSPATH: 'jars/*' }, 'jars/a.jar'],
])('says what it lacks of the files that a command names (%#)', async (words, environment, lacking) => {
  const binaries = { '../opt/zk.jar': '\0', 'jars/a.jar': '\0', 'classes/Main.class': '\0' };
  write({ ...FILES, ...binaries, '.git/HEAD': '', 'start.sh': `java -jar ${OUTSIDE_JAR}` });
  new SetupRecorder(record, home).keep(run, [{ name: 'node 0', words: ['java', ...words], environment }]);
  const { omissions } = await bundle();
  expect(omissions.filter((text) => /^Add (to|outside) `project/.test(text)).join()).toContain(`\`${lacking}\``);
});

test.each([
  ['zookeeper', 'openjdk', 'zookeeper: '],
  ['node', 'node', 'node: '],
  ['redis', 'redis_exporter', 'redis: '],
  ['valkey-cluster', 'valkey-server', 'valkey-cluster 21.0: '],
  ['postgres', 'postgresql', 'postgres 21.0: '],
  ['kafka', 'kafka_2.13', 'kafka 21.0: '],
])('the title for %s with the program %s begins with %j', async (system, name, start) => {
  const programs = [{ name, version: '21.0', source: 'path' as const, folder: '/usr/bin' }];
  const { title } = await bundle({ record: { ...record, system, programs } });
  expect(title.slice(0, start.length)).toBe(start);
});
