/** Runs the real k6 with settings that could lead its load to the user's own published port instead of the copy. */
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, jest, test } from '@jest/globals';
import { obtain } from '../../../tools/obtain.ts';
import { layoutOf } from '../../inputs/compose/layout.ts';
import type { ComposeProject } from '../../inputs/compose/project.ts';
import { addressing } from '../../load/addressing.ts';
import { entryFor } from '../../programs/k6/entry.ts';
import { runK6 } from '../../programs/k6/run.ts';
import { ProcessRegistry } from '../../programs/process/registry.ts';
import { planFront } from './front.ts';

type Values = Record<string, string>;

/** Nothing in its text shows its options or its address. */
const SOURCE = `import http from 'k6/http';
const given = JSON.parse(open('./given.json'));
export const options = given.options;
export default () => console.log(http.get(given.address).body);`;

const top = mkdtempSync(join(tmpdir(), 'gameday-hosts-'));
const servers = ['original', 'copy', 'proxy'].map((name) => createServer((_, response) => response.end(name)));
await Promise.all(servers.map((server) => once(server.listen(0, '127.0.0.1'), 'listening')));
const [original, copy, proxy] = servers.map((server) => (server.address() as AddressInfo).port);
const PROXIED = { HTTP_PROXY: `http://127.0.0.1:${proxy}`, NO_PROXY: '' };
let binary: string;

beforeAll(async () => {
  binary = (await obtain(['k6'])).get('k6')!.path;
}, 600_000);
afterEach(() => void jest.restoreAllMocks());
afterAll(() => {
  for (const server of servers) server.close();
  rmSync(top, { recursive: true });
});

/** Returns the name of the server that answers. */
async function reached(host: string, given: { hosts?: Values; shell?: Values; environment?: Values }): Promise<string> {
  const { hosts, shell = {}, environment = {} } = given;
  const home = mkdtempSync(join(top, 'home-'));
  const file = (name: string) => join(home, name);
  writeFileSync(file('load.js'), SOURCE);
  writeFileSync(file('given.json'), JSON.stringify({ options: { hosts }, address: `http://${host}` }));
  const services = { api: { image: 'api', ports: [{ target: 80, published: String(original) }] } };
  const compose = { file: '', services: ['api'], entry: 'api' };
  const layout = layoutOf({ name: 'shop', services } as ComposeProject, undefined, { compose });
  const script = { source: SOURCE, environment, shell, ownHosts: {}, aliases: { 'in-etc-hosts': '127.0.0.1' } };
  const { front } = planFront(layout, script, [{ service: 'api', replica: 0, port: 80, published: copy! }]);
  const addressed = addressing(file('load.js'), { environment }, {}, { targets: [], front }, shell);
  jest.replaceProperty(process, 'env', { ...process.env, ...shell });
  const { failure } = await runK6({
    binary,
    script: file('load.js'),
    entry: entryFor(file('load.js'), join(import.meta.dirname, '../../..'), home, addressed.changes),
    environment: { ...environment, ...addressed.environment },
    workingDirectory: home,
    summaryFile: file('summary.json'),
    logFile: file('k6.log'),
    historyFile: file('console.txt'),
    registry: new ProcessRegistry({ file: file('processes.json'), runId: 'k6', runDirectory: home }),
    signal: AbortSignal.timeout(60_000),
  });
  expect(failure).toBeUndefined();
  return readFileSync(file('console.txt'), 'utf8').trim();
}

test.each(['127.0.0.1', 'localhost', '[::ffff:127.0.0.1]'])(
  "the script's entry for %s leads to the copy",
  async (host) => expect(await reached('shop.test', { hosts: { 'shop.test': `${host}:${original}` } })).toBe('copy'),
);

test("the script's exact key does not win over the run's pattern", async () => {
  const hosts = { [`LOCALHOST:${original}`]: `127.0.0.1:${original}` };
  expect(await reached(`localhost:${original}`, { hosts })).toBe('copy');
});

test("k6's variables and configuration files change nothing", async () => {
  const hosts = { [`localhost:${original}`]: `127.0.0.1:${original}` };
  const config = join(top, 'k6/config.json');
  mkdirSync(join(top, 'k6'));
  writeFileSync(config, JSON.stringify({ hosts }));
  const shell = { XDG_CONFIG_HOME: top, K6_CONFIG: config, K6_HOSTS: JSON.stringify(hosts) };
  expect(await reached(`localhost:${original}`, { shell })).toBe('copy');
});

test.each([
  ['0.0.0.0', 'copy'],
  ['in-etc-hosts', 'copy'],
  ['elsewhere.invalid', 'proxy'],
])('with HTTP_PROXY, %s leads to the %s', async (host, server) =>
  expect(await reached(`${host}:${original}`, { shell: PROXIED })).toBe(server),
);

test("the manifest's NO_PROXY does not send the project's names to the proxy", async () =>
  expect(await reached(`shop.test:${original}`, { shell: PROXIED, environment: { NO_PROXY: 'other' } })).toBe('copy'));

test('on a port that another machine has too, the names of this one still lead to the copy', async () => {
  const given = { environment: { CART: `http://cart.invalid:${original}` }, hosts: { mine: '127.0.0.1' } };
  for (const host of ['mine', 'in-etc-hosts']) expect(await reached(`${host}:${original}`, given)).toBe('copy');
});
