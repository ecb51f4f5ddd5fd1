import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, test } from '@jest/globals';
import { satisfies } from 'semver';
import { globSync } from 'tinyglobby';
import { folderForEachTest } from '../../../basics/testing/folders.ts';
import { commandLine, root } from '../testing/command_line.ts';

const folder = folderForEachTest();

const init = (...words: string[]) => commandLine(['init', ...words], { workingDirectory: folder });
const read = (path: string) => readFileSync(join(folder, path), 'utf8');

const textsIn = (pattern: string) => globSync(pattern, { cwd: folder }).map((path) => [path, read(path)] as const);
const EXAMPLES = globSync('*/{package.json,compose.yaml}', { cwd: join(root, 'examples') })
  .map(dirname)
  .sort();
const homes = EXAMPLES.filter((example) => existsSync(join(root, 'examples', example, 'system.ts')));

test('the help names every example', async () => {
  const [, list = ''] =
    /Copy an example: (.*)'/.exec(readFileSync(join(import.meta.dirname, 'flags.ts'), 'utf8')) ?? [];
  expect(list.split(/, | or /)).toEqual(EXAMPLES);
});

test('the READMEs say how long the files are', () => {
  const text = (...path: string[]) => readFileSync(join(root, ...path), 'utf8');
  const lines = (...path: string[]) =>
    text(...path)
      .trimEnd()
      .split('\n').length;
  expect(text('README.md')).toContain(`one file of ${lines('examples/redis/system.ts')} lines`);
  const claims = homes.flatMap((home) =>
    [...text('examples', home, 'README.md').matchAll(/`([\w./]+)`\s\((\d+)\slines\)/g)].map(
      ([, file, count]) => [home, file!, Number(count)] as const,
    ),
  );
  expect(claims).not.toEqual([]);
  expect(claims).toEqual(claims.map(([home, file]) => [home, file, lines('examples', home, file)]));
});

test.each(homes)('%s stands alone, with the drivers that are tested', async (example) => {
  const { code, stdout } = await init('--from', example);
  expect(code).toBe(0);
  const imported = new Set<string>();
  for (const [path, text] of textsIn('**/*')) {
    for (const [, target] of text.matchAll(/(?: from '|\]\(|\$schema=)(\.[^'#)\s]+)/g)) {
      const file = join(folder, dirname(path), target!);
      expect([path, target, file.startsWith(folder) && existsSync(file)]).toEqual([path, target, true]);
    }
    expect([path, text.includes(`examples/${example}`)]).toEqual([path, false]);
    for (const [, name] of text.matchAll(/^import (?!type)[^;]* from '(?!\.|node:|k6)(.*)';$/gm)) imported.add(name!);
  }
  const ours = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const tested = { ...ours.dependencies, ...ours.devDependencies };
  const { dependencies = {} } = JSON.parse(read('package.json'));
  expect(Object.keys(dependencies)).toEqual([...imported].sort());
  for (const name of imported) expect([name, satisfies(tested[name], dependencies[name])]).toEqual([name, true]);
  expect(stdout.includes('npm install')).toBe(imported.size > 0);
});

test('the shop has the drivers that are tested', () => {
  const json = (path: string) => JSON.parse(readFileSync(join(root, path), 'utf8'));
  const tested = { ...json('package.json').dependencies, ...json('package.json').devDependencies };
  const wanted = Object.entries<string>(json('examples/shop/api/package.json').dependencies);
  expect(wanted.filter(([name, range]) => !satisfies(tested[name], range))).toEqual([]);
});

test('--name renames the system, and the next steps name the folder', async () => {
  const { stdout } = await init('my cache', '--from', 'redis', '--name', 'cache');
  expect(read('my cache/system.ts')).toContain("  name: 'cache',");
  expect(read('my cache/scenarios/failover.yaml')).toMatch(/^id: cache-failover\n.*\nsystem: cache$/m);
  expect(stdout).toMatch(/npm install --prefix 'my cache'\n.*gameday run --system 'my cache\/system.ts'/);
});

test("a project's package.json and README.md stay, and the next step adds the driver", async () => {
  writeFileSync(join(folder, 'package.json'), '{}');
  writeFileSync(join(folder, 'README.md'), 'ours');
  const { code, stdout } = await init('--from', 'postgres');
  expect([code, read('package.json'), read('README.md')]).toEqual([0, '{}', 'ours']);
  expect(stdout).toContain('npm install --save-dev pg@8\n');
});

test.each([
  ['pnpm-lock.yaml', 'pnpm add --dir cache --save-dev redis@6\n'],
  ['yarn.lock', 'yarn --cwd cache add --dev redis@6\n'],
])('in a project with %s, its package manager adds the driver', async (lockFile, command) => {
  mkdirSync(join(folder, 'cache'));
  writeFileSync(join(folder, 'cache/package.json'), '{}');
  writeFileSync(join(folder, lockFile), '');
  expect((await init('cache', '--from', 'redis')).stdout).toContain(command);
});

test('an unknown example, and a second copy, are refused', async () => {
  expect(await init('--from', 'postgresql')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining(`expected ${EXAMPLES.join(', ')} — did you mean "postgres"?`),
  });
  expect(existsSync(join(folder, 'system.ts'))).toBe(false);
  await init('--from', 'redis');
  expect(await init('--from', 'nats')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('nothing was written'),
  });
  expect(read('system.ts')).toContain('Redis');
});
