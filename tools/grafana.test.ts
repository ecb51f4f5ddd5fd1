import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { create } from 'tar';
import { grafana } from './grafana.ts';
import { obtain } from './obtain.ts';
import type { Surroundings } from './surroundings.ts';
import { survey } from './survey.ts';
import { folderForEachTest, writeExecutable } from './testing/folders.ts';
import { fakeMachine } from './testing/machine.ts';
import { fakeBinary, type LocalServer, serveRelease } from './testing/release_server.ts';

const ARCHIVE = grafana.release.archives['linux-x64']!;
const BINARY = fakeBinary(`grafana version ${grafana.version}`);

const home = folderForEachTest();
let files: Map<string, Buffer>;
let mirror: LocalServer;
let sum: string;

const write = (path: string, text: string) => writeExecutable(home, path, text);

beforeEach(async () => {
  write('top/bin/grafana', BINARY);
  write('top/conf/defaults.ini', '');
  await create({ file: join(home, ARCHIVE), cwd: home, gzip: true }, ['top']);
  const archive = readFileSync(join(home, ARCHIVE));
  sum = createHash('sha256').update(archive).digest('hex');
  files = new Map([
    [ARCHIVE, archive],
    [`${ARCHIVE}.sha256`, Buffer.from(sum)],
  ]);
  mirror = await serveRelease(files);
});

afterEach(async () => await mirror[Symbol.asyncDispose]());

function machine(environment: Record<string, string> = {}): Surroundings {
  const own = { HOME: home, PATH: join(home, 'bin'), GRAFANA_HOME: home, GAMEDAY_GRAFANA_MIRROR: mirror.url };
  return fakeMachine({ ...own, ...environment });
}

async function obtained(environment?: Record<string, string>) {
  return (await obtain(['grafana'], { surroundings: machine(environment) })).get('grafana')!;
}

test.each([
  ['alone', ''],
  ['with the name of the build', '  dist/grafana_13.0.1_1_linux_amd64.tar.gz\n'],
])('the release is checked against its sum %s, and kept whole', async (_, rest) => {
  files.set(`${ARCHIVE}.sha256`, Buffer.from(sum + rest));
  const { path, source } = await obtained();
  expect(source).toBe('release');
  expect(existsSync(join(path, '../../conf/defaults.ini'))).toBe(true);
  expect(await obtained()).toMatchObject({ path, source: 'cache' });
  expect(mirror.requests).toEqual([`/oss/release/${ARCHIVE}.sha256`, `/oss/release/${ARCHIVE}`]);
});

test.each([
  ['0'.repeat(64), 'has the wrong checksum'],
  ['<html>Please log in</html>', 'has no checksum'],
])('with the sum %s nothing is kept, and no other way is tried', async (text, reason) => {
  files.set(`${ARCHIVE}.sha256`, Buffer.from(text));
  const { message, failures } = await obtained().catch((error) => error);
  expect(failures[0].attempts.at(-1)).toEqual({ way: 'release', reason: expect.stringContaining(reason) });
  expect(message).toMatch(/What to do: install grafana .*GAMEDAY_GRAFANA_MIRROR/);
  expect(readdirSync(join(home, '.cache/gameday/tools/grafana'))).toEqual(['.lock']);
});

test('no other test can download Grafana', () => {
  expect(process.env.GAMEDAY_GRAFANA).toBe('off');
});

test('CI downloads nothing, and uses what is there', async () => {
  await expect(obtained({ CI: 'true' })).rejects.toThrow(/not downloaded when the CI variable is set\n.*unset CI/);
  const row = (await survey(machine({ CI: 'true' }))).find(({ name }) => name === 'grafana');
  expect(row?.next).toEqual([expect.stringMatching(/^install it/)]);
  expect(mirror.requests).toEqual([]);
  await obtained({ CI: 'false' });
  expect(await obtained({ CI: 'true' })).toMatchObject({ source: 'cache' });
});

test('"off" takes neither the installed one nor the release', async () => {
  write('bin/grafana', BINARY);
  await expect(obtained({ GAMEDAY_GRAFANA: 'off' })).rejects.toThrow('GAMEDAY_GRAFANA  is "off"');
  expect(mirror.requests).toEqual([]);
});

test.each([
  ['as a default', (folder: string) => `GRAFANA_HOME="\${GRAFANA_HOME:-${folder}}"`],
  ['outright', (folder: string) => `GRAFANA_HOME=${folder}`],
])("a package's wrapper that names its home %s is passed over", async (_, line) => {
  const wrapper = write('bin/grafana', `#!/bin/sh\n${line(join(home, 'top'))}\nexit 1\n`);
  const path = join(home, 'top/bin/grafana');
  expect(await obtained({ GRAFANA_HOME: '' })).toMatchObject({ path, source: 'path' });
  expect(await obtained({ GRAFANA_HOME: '', GAMEDAY_GRAFANA: wrapper })).toMatchObject({ path });
});

test('a package is found although its wrapper is not on the PATH, and a security release counts', async () => {
  const path = write('package/bin/grafana', fakeBinary('grafana version 12.4.3+security-01'));
  expect(await obtained({ GRAFANA_HOME: join(home, 'package') })).toMatchObject({ path, version: '12.4.3' });
});
