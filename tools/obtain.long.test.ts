import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import type { ServerResponse } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { gzipSync } from 'node:zlib';
import { expect, test } from '@jest/globals';
import { catalogue, toolNames } from './catalogue.ts';
import { installPackage } from './npm_package.ts';
import { obtain } from './obtain.ts';
import lock from './rocksdb/package-lock.json' with { type: 'json' };
import { survey } from './survey.ts';
import { folderForAllTests } from './testing/folders.ts';
import { serveRelease } from './testing/release_server.ts';
import { selfSigned } from './testing/self_signed.ts';

/** No short test needs these. */
const everyTool = catalogue
  .filter(({ name }) => !['alertmanager', 'collector', 'jaeger', 'grafana'].includes(name))
  .flatMap(toolNames);

const home = folderForAllTests();

test('the real tools are found or obtained, and the survey agrees', async () => {
  const tools = await obtain(everyTool);
  const rows = (await survey()).filter(({ name }) => everyTool.includes(name));
  expect([...tools.keys()].sort()).toEqual([...everyTool].sort());
  for (const { name, found } of rows) expect(found).toMatchObject({ path: tools.get(name)?.path, inRange: true });
  const { stdout } = await promisify(execFile)(tools.get('prometheus')?.path ?? '', ['--version']);
  expect(stdout).toContain(`version ${tools.get('prometheus')?.version}`);
}, 600_000);

/** A registry that has each package in the pinned version, with other content than was published. */
function answerAsRegistry(url: string, path: string, response: ServerResponse): void {
  const name = path.slice(1);
  const version = (lock.packages as Record<string, { version?: string }>)[`node_modules/${name}`]?.version ?? '';
  if (path.endsWith('.tgz')) response.end(gzipSync('something else'));
  else
    response.end(
      JSON.stringify({ name, versions: { [version]: { name, version, dist: { tarball: `${url}${path}.tgz` } } } }),
    );
}

test('npm takes only what is pinned, from the registry that it is told', async () => {
  let url = '';
  const server = await serveRelease(new Map(), (path, response) => answerAsRegistry(url, path, response));
  url = server.url;
  const environment = {
    HOME: home,
    PATH: process.env.PATH,
    npm_config_registry: url,
    npm_config_cache: join(home, 'npm'),
    npm_config_fetch_retries: '0',
  };
  const { signal } = new AbortController();
  const get = () =>
    installPackage('rocksdb', join(home, 'rocksdb'), { environment, platform: 'linux-x64', signal, onStep: () => {} });
  await expect(get()).rejects.toThrow(/npm ci failed: .*integrity checksum failed/);
  await server[Symbol.asyncDispose]();
  await expect(get()).rejects.toThrow(/npm ci failed: .*ECONNREFUSED/);
});

test("a mirror's certificate is trusted through NODE_EXTRA_CA_CERTS and through the system's store, and else refused", async () => {
  const { cert, key } = await selfSigned();
  const file = join(home, 'ca.pem');
  await writeFile(file, cert);
  const server = createServer({ cert, key }, (_, response) => response.writeHead(404).end());
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const script = `
    const { obtain } = await import(${JSON.stringify(join(import.meta.dirname, 'obtain.ts'))});
    await obtain(['k6']).catch((error) => console.log(error.message));`;
  const reasonWith = async (certificates: Record<string, string>) => {
    const environment = { HOME: home, PATH: '/usr/bin:/bin', SSL_CERT_DIR: '/nowhere', ...certificates };
    const { port } = server.address() as AddressInfo;
    const env = { ...environment, GAMEDAY_MIRROR: `https://localhost:${port}` };
    const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '-e', script], { env });
    return / release +(.*)/.exec(stdout)?.[1];
  };
  try {
    expect(await reasonWith({ SSL_CERT_FILE: '/dev/null' })).toMatch(/certificate/);
    expect(await reasonWith({ NODE_EXTRA_CA_CERTS: file })).toMatch(/HTTP 404/);
    expect(await reasonWith({ SSL_CERT_FILE: file })).toMatch(/HTTP 404/);
  } finally {
    server.close();
  }
});
