import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeEach, expect, test } from '@jest/globals';
import { distributionOf } from './catalogue.ts';
import { obtain, type ToolProgress } from './obtain.ts';
import type { Surroundings } from './surroundings.ts';
import { folderForEachTest, writeExecutable } from './testing/folders.ts';
import { cachedFiles, fakeMachine } from './testing/machine.ts';

const ROCKSDB = distributionOf('rocksdb').version;

const home = folderForEachTest();
beforeEach(() => playNpm(INSTALL));

/** An npm that says with what it was called, and then does what `script` says. */
function playNpm(script: string): void {
  writeExecutable(
    home,
    'bin/npm',
    `#!${process.execPath}
const { appendFileSync, mkdirSync, readFileSync, writeFileSync } = require('node:fs');
const { dirname } = require('node:path');
appendFileSync(${JSON.stringify(join(home, 'calls'))}, process.argv.slice(2).join(' ') + '\\n');
${script}`,
  );
}

/** Lays the packages out as the real ones are. */
const INSTALL = `
const write = (path, content, mode) => {
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content, { mode });
};
const { dependencies } = JSON.parse(readFileSync('package.json', 'utf8'));
const locked = Object.keys(JSON.parse(readFileSync('package-lock.json', 'utf8')).packages);
for (const [name, version] of Object.entries(dependencies)) {
  const folder = 'node_modules/' + name;
  if (!locked.includes(folder)) process.exit(1);
  write(folder + '/package.json', JSON.stringify({ name, version }));
  write(folder + '/index.js', '');
  for (const platform of ['linux-x64', 'linux-arm64', 'darwin-x64', 'darwin-arm64', 'win32-x64'])
    for (const runtime of ['bare', 'node']) write(folder + '/prebuilds/' + platform + '/rocksdb-native.' + runtime, '');
}`;

function machine(environment: Record<string, string> = {}): Surroundings {
  return fakeMachine({ HOME: home, PATH: `${home}/bin`, ...environment });
}

async function calls(): Promise<string[]> {
  return (await readFile(join(home, 'calls'), 'utf8').catch(() => '')).split('\n').slice(0, -1);
}

async function reasonWith(surroundings: Surroundings): Promise<string> {
  const error = await obtain(['rocksdb'], { surroundings }).catch((reason: Error) => reason);
  return (error as Error).message;
}

test('npm gets what is pinned, and only what this platform needs stays in the cache', async () => {
  const progress: ToolProgress[] = [];
  const surroundings = machine();
  const tools = await obtain(['rocksdb'], { surroundings, onProgress: (line) => void progress.push(line) });
  const cache = join(home, '.cache/gameday/tools');
  expect([...tools.values()]).toEqual([
    {
      name: 'rocksdb',
      version: ROCKSDB,
      source: 'npm',
      path: join(cache, 'rocksdb', ROCKSDB, 'node_modules/rocksdb-native'),
    },
  ]);
  const folder = `rocksdb/${ROCKSDB}/node_modules/rocksdb-native`;
  expect(cachedFiles(home)).toEqual([
    `${folder}/index.js`,
    `${folder}/package.json`,
    `${folder}/prebuilds/linux-x64/rocksdb-native.node`,
  ]);
  expect(progress).toContainEqual({
    label: 'rocksdb',
    step: 'installing',
    detail: 'with npm, 0 s',
  });
  const again = await obtain(['rocksdb'], { surroundings });
  expect([...again.values()].map(({ source }) => source)).toEqual(['cache']);
  expect(await calls()).toHaveLength(1);
  expect((await calls())[0]).toMatch(/^ci --ignore-scripts /);
});

test('GAMEDAY_ROCKSDB names a folder of the package; one that cannot be loaded is told', async () => {
  const folder = join(home, 'mine');
  await mkdir(folder);
  await writeFile(join(folder, 'package.json'), '{ "version": "3.20.0" }');
  await writeFile(join(folder, 'index.js'), '');
  const surroundings = machine({ GAMEDAY_ROCKSDB: folder });
  const tools = await obtain(['rocksdb'], { surroundings });
  expect(tools.get('rocksdb')).toEqual({ name: 'rocksdb', version: '3.20.0', path: folder, source: 'environment' });

  await writeFile(
    join(folder, 'index.js'),
    "throw new Error('no binary', { cause: new Error('GLIBC_2.38 is missing') })",
  );
  await expect(obtain(['rocksdb'], { surroundings })).rejects.toThrow(
    `GAMEDAY_ROCKSDB  ${folder} does not run: GLIBC_2.38 is missing`,
  );
});

test.each([
  [
    'a registry that does not answer',
    [
      'npm error code ENOTFOUND',
      'npm error errno ENOTFOUND',
      'npm error network request to https://r/node failed, reason: x',
    ],
    'npm ci failed: network request to https://r/node failed, reason: x',
  ],
  [
    'a package that is not there',
    ['npm ERR! code E404', 'npm ERR! 404 Not Found - GET https://r/node'],
    'npm ci failed: 404 Not Found',
  ],
  ['silence', [], 'npm ci failed: exit code 1'],
])('%s is told with the remedy, and nothing is left behind', async (_, lines, reason) => {
  playNpm(`console.error(${JSON.stringify(lines.join('\n'))}); process.exitCode = 1;`);
  const message = await reasonWith(machine());
  expect(message).toContain(`  npm              ${reason}`);
  expect(message).toMatch(
    /What to do: give npm access to its registry .*, or set GAMEDAY_ROCKSDB to the folder of version \^3/,
  );
  expect(cachedFiles(home)).toEqual([]);
});

test('a machine without npm', async () => {
  expect(await reasonWith(machine({ PATH: home }))).toContain('npm is not on the PATH: it comes with Node');
});

test('an abort ends npm', async () => {
  playNpm(
    "console.error('npm http fetch GET https://r/node attempt 1 failed with ECONNRESET'); setInterval(() => {}, 1000);",
  );
  const controller = new AbortController();
  const running = obtain(['rocksdb'], {
    surroundings: machine(),
    signal: controller.signal,
    onProgress: ({ detail }) => detail.startsWith('npm is retrying') && controller.abort(new Error('interrupted')),
  });
  await expect(running).rejects.toThrow('interrupted');
  expect(cachedFiles(home)).toEqual([]);
});
