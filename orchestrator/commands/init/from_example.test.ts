import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { satisfies } from 'semver';
import { folderForEachTest } from '../../../basics/testing/folders.ts';
import { exampleNames } from '../../init/examples.ts';
import { commandLine, root } from '../testing/command_line.ts';

const folder = folderForEachTest();

const init = (...words: string[]) => commandLine(['init', ...words], { workingDirectory: folder });
const read = (path: string) => readFileSync(join(folder, path), 'utf8');

test('the help names every example', async () => {
  expect(exampleNames()).toEqual(['nats', 'postgres', 'redis', 'shop']);
  expect(readFileSync(join(import.meta.dirname, 'flags.ts'), 'utf8')).toContain('nats, postgres, redis or shop');
});

test.each(['nats', 'postgres', 'redis'])(
  '%s stands alone, with a manifest of at most 45 lines and the driver that is tested',
  async (example) => {
    expect(await init('--from', example)).toMatchObject({ code: 0 });
    expect(read('system.ts').trimEnd().split('\n').length).toBeLessThanOrEqual(45);
    for (const path of ['system.ts', 'README.md', 'scenarios/failover.yaml']) expect(read(path)).not.toContain('../..');
    for (const [, path] of read('system.ts').matchAll(/ from '(\..+)';$/gm)) expect(read(path!)).not.toContain('../..');
    expect(existsSync(join(folder, '.gameday/scenario.schema.json'))).toBe(true);
    const ours = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
    const tested = { ...ours.dependencies, ...ours.devDependencies };
    const { dependencies } = JSON.parse(read('package.json'));
    const sources = readdirSync(folder).filter((name) => name.endsWith('.ts'));
    const code = sources.map(read).join('\n');
    const imported = [...code.matchAll(/^import (?!type).* from '([^.].*)';$/gm)].map(([, name]) => name!);
    expect(Object.keys(dependencies)).toEqual(imported);
    for (const name of imported) expect([name, satisfies(tested[name], dependencies[name])]).toEqual([name, true]);
  },
);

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
    stderr: expect.stringContaining('expected nats, postgres, redis, shop — did you mean "postgres"?'),
  });
  expect(existsSync(join(folder, 'system.ts'))).toBe(false);
  await init('--from', 'redis');
  expect(await init('--from', 'nats')).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('nothing was written'),
  });
  expect(read('system.ts')).toContain('Redis');
});
