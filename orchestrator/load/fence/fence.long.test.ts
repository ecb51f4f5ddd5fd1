/** Runs the real k6 with a script that reads its addresses from a file, and sees which server answers. All servers are on loopback. */
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, jest, test } from '@jest/globals';
import { obtain } from '../../../tools/obtain.ts';
import { planFront } from '../../backends/compose/front.ts';
import type { RunContext } from '../../context/run_context.ts';
import { readCode } from '../../files/javascript/code.ts';
import { layoutOf } from '../../inputs/compose/layout.ts';
import type { ComposeProject } from '../../inputs/compose/project.ts';
import type { Cluster } from '../../members/types.ts';
import { placeText } from '../../model/allow.ts';
import type { RunRecord } from '../../model/record.ts';
import { entryFor } from '../../programs/k6/entry.ts';
import { runK6 } from '../../programs/k6/run.ts';
import { ProcessRegistry } from '../../programs/process/registry.ts';
import { withBrowser } from '../../report/testing/chromium.ts';
import { addressing } from '../addressing.ts';
import { openFence } from './fence.ts';

type Values = Record<string, string>;

/** Nothing in its text shows its options or its addresses. */
const SOURCE = `import http from 'k6/http';
import grpc from 'k6/net/grpc';
import ws from 'k6/ws';
const given = JSON.parse(open('./given.json'));
export const options = given.options;
function call(url) {
  if (url.startsWith('ws')) return ws.connect(url, {}, () => {}).body;
  if (url.startsWith('grpc')) return new grpc.Client().connect(url.slice(7), { plaintext: true, reflect: true, timeout: '5s' });
  return http.get(url).body;
}
export default () => given.urls.forEach((url) => {
  try { console.log(call(url) || 'nobody'); } catch { console.log('nobody'); }
});`;

/** Asks with the browser, or with k6 itself for a URL after `k6 `. */
const BROWSER_SOURCE = `import { browser } from 'k6/browser';
import http from 'k6/http';
const given = JSON.parse(open('./given.json'));
const scenario = { executor: 'shared-iterations', options: { browser: { type: 'chromium' } } };
export const options = { ...given.options, scenarios: { scenario } };
async function call(url) {
  if (url.startsWith('k6 ')) return http.get(url.slice(3)).body;
  const page = await browser.newPage();
  try {
    await page.goto(url);
    return await page.textContent('body');
  } catch {
  } finally {
    await page.context().close();
  }
}
export default async function () {
  for (const url of given.urls) console.log((await call(url)) || 'nobody');
}`;

const root = join(import.meta.dirname, '../../..');
const top = mkdtempSync(join(tmpdir(), 'gameday-fence-'));
const heard: string[] = [];
const servers = ['staging', 'node', 'proxy'].map((name) =>
  createServer(({ url = '' }, response) => {
    if (url.startsWith('/to/')) response.writeHead(302, { location: url.slice(4) });
    response.end(name);
  })
    .on('connection', () => heard.push(name))
    .on('connect', ({ url }, socket) => socket.end('', () => heard.push(`tunnel to ${url}`))),
);
await Promise.all(servers.map((server) => once(server.listen(0, '127.0.0.1'), 'listening')));
const [staging, node, proxy] = servers.map((server) => (server.address() as AddressInfo).port);
const PROXIED = { HTTP_PROXY: `http://127.0.0.1:${proxy}`, HTTPS_PROXY: `http://127.0.0.1:${proxy}`, NO_PROXY: '' };
let binary: string;

beforeAll(async () => {
  binary = (await obtain(['k6'])).get('k6')!.path;
}, 600_000);
afterEach(() => void jest.restoreAllMocks());
afterAll(() => {
  for (const server of servers) server.close();
  rmSync(top, { recursive: true });
});

interface Given {
  readonly hosts?: Values;
  readonly shell?: Values;
  readonly environment?: Values;
  readonly allow?: string[];
  /** Makes the node the copy of a project, whose original publishes the port of staging. */
  readonly isCopy?: boolean;
  readonly source?: string;
}

/** Returns who answers each URL, and what the run records as blocked. */
async function call(
  urls: string[],
  { hosts, shell = {}, environment = {}, allow, isCopy, source = SOURCE }: Given = {},
) {
  const home = mkdtempSync(join(top, 'home-'));
  const file = (name: string) => join(home, name);
  writeFileSync(file('load.js'), source);
  writeFileSync(file('given.json'), JSON.stringify({ options: { hosts }, urls }));
  jest.replaceProperty(process, 'env', { ...process.env, ...shell });
  const services = { api: { image: 'api', ports: [{ target: 80, published: String(staging) }] } };
  const compose = { file: '', services: ['api'], entry: 'api' };
  const layout = layoutOf({ name: 'shop', services } as ComposeProject, undefined, { compose });
  const script = { code: readCode(file('load.js')), environment, shell, ownHosts: {}, aliases: {}, allow };
  const publications = [{ service: 'api', replica: 0, port: 80, published: node! }];
  const front = isCopy ? planFront(layout, script, publications).front : undefined;
  const journal = {
    record: { phases: [] } as unknown as RunRecord,
    update: () => {},
    updateLater: (change: object) => Object.assign(journal.record, change),
  };
  const loaded = { home, manifest: { allow, environment }, scenario: { load: { scriptPath: 'load.js' } } };
  const run = { journal, options: { root, loaded, emit: () => {} } } as unknown as RunContext;
  using fence = await openFence(run, { all: [], front } as unknown as Cluster, [`http://127.0.0.1:${node}`]);
  const addressed = addressing(file('load.js'), { environment }, {}, { targets: [], front, fence }, shell);
  heard.length = 0;
  await runK6({
    binary,
    script: file('load.js'),
    entry: entryFor(file('load.js'), root, home, addressed.changes),
    environment: { ...environment, ...addressed.environment },
    workingDirectory: home,
    summaryFile: file('summary.json'),
    logFile: file('k6.log'),
    historyFile: file('console.txt'),
    registry: new ProcessRegistry({ file: file('processes.json'), runId: 'k6', runDirectory: home }),
    signal: AbortSignal.timeout(60_000),
  });
  return {
    answers: readFileSync(file('console.txt'), 'utf8').trim().split('\n'),
    blocked: (journal.record.blocked ?? []).map(({ host = 'unnamed', port }) => placeText({ host, port })),
  };
}

const ELSEWHERE = [
  `http://127.0.0.1:${staging}`,
  `http://LOCALHOST:${staging}`,
  `ws://a.localhost:${staging}`,
  `grpc://b.localhost:${staging}`,
  `https://c.localhost:${staging}`,
  `http://127.0.0.1:${node}/to/http://d.localhost:${staging}`,
  `http://e.localhost.:${staging}`,
];
const OF_ELSEWHERE = ['127.0.0.1', 'localhost', 'a.localhost', 'b.localhost'].map((host) => `${host}:${staging}`);

test.each([[[]], [['login.invalid', '*.okta.invalid', '127.0.0.7']]])(
  'with %j allowed, k6 reaches the node and no other host, which is recorded',
  async (allow) => {
    const odd = [`http://[::ffff:127.0.0.1]:${staging}`, `http://0.0.0.0:${staging}`, `http://[::1]:${staging}`];
    const { answers, blocked } = await call([`http://localhost:${node}`, ...ELSEWHERE, ...odd], { allow });
    expect(answers).toEqual(['node', ...Array(10).fill('nobody')]);
    expect(heard).not.toContain('staging');
    expect(blocked.slice(0, 7)).toEqual([
      ...OF_ELSEWHERE,
      'c.localhost',
      `d.localhost:${staging}`,
      `e.localhost:${staging}`,
    ]);
  },
);

test.each([
  ['localhost', ['staging', 'nobody']],
  [`localhost:${staging}`, ['staging', 'nobody']],
  ['localhost:1', ['nobody', 'nobody']],
  ['127.0.0.1', ['nobody', 'staging']],
  [`127.0.0.1:${staging}`, ['nobody', 'staging']],
])('allowing %s opens only that', async (entry, expected) => {
  const { answers } = await call([`http://localhost:${staging}`, `http://127.0.0.1:${staging}`], { allow: [entry] });
  expect(answers).toEqual(expected);
});

test.each([[[]], [['login.invalid']], [['away.invalid']], [[`away.invalid:${staging}`]]])(
  "with %j allowed, the script's own `hosts` lead to the node, and elsewhere only under an allowed name",
  async (allow) => {
    const hosts = { 'shop.invalid': '127.0.0.1', 'web.invalid': `127.0.0.1:${node}`, 'away.invalid': '127.0.0.1' };
    const urls = [`http://shop.invalid:${node}`, 'http://web.invalid', `http://away.invalid:${staging}`];
    const { answers } = await call(urls, { hosts, allow });
    expect(answers).toEqual(['node', 'node', allow[0]?.startsWith('away') ? 'staging' : 'nobody']);
  },
);

test("a URL in the manifest's `environment` allows nothing", async () => {
  const url = `http://localhost:${staging}`;
  expect((await call([url], { environment: { LOGIN_URL: url } })).answers).toEqual(['nobody']);
});

test("the shell's proxy is used only for allowed hosts", async () => {
  const urls = ['http://login.invalid', 'http://away.invalid', 'https://login.invalid', 'https://away.invalid:8443'];
  expect(await call(urls, { shell: PROXIED, allow: ['login.invalid'] })).toEqual({
    answers: ['proxy', 'nobody', 'nobody', 'nobody'],
    blocked: ['away.invalid:80', 'away.invalid:8443'],
  });
  expect(heard.filter((each) => each.startsWith('tunnel'))).toEqual(['tunnel to login.invalid:443']);
});

test.each<Given>([
  {},
  { allow: ['localhost', 'shop.test'] },
  { shell: PROXIED },
  { shell: PROXIED, environment: { NO_PROXY: 'other' } },
])('with %j, the published port of a project leads to its copy', async (given) => {
  const hosts = {
    'a.test': `127.0.0.1:${staging}`,
    'b.test': `localhost:${staging}`,
    'c.test': `[::ffff:127.0.0.1]:${staging}`,
    [`LOCALHOST:${staging}`]: `127.0.0.1:${staging}`,
  };
  const urls = [
    'a.test',
    'b.test',
    'c.test',
    ...['localhost', '0.0.0.0', 'shop.test'].map((host) => `${host}:${staging}`),
  ];
  const { answers } = await call(
    urls.map((host) => `http://${host}`),
    { ...given, hosts, isCopy: true },
  );
  expect(answers).toEqual(Array(6).fill('node'));
});

test("k6's variables and configuration files change nothing", async () => {
  const hosts = { [`localhost:${staging}`]: `127.0.0.1:${staging}` };
  const config = join(top, 'k6/config.json');
  mkdirSync(join(top, 'k6'));
  writeFileSync(config, JSON.stringify({ hosts }));
  const shell = { XDG_CONFIG_HOME: top, K6_CONFIG: config, K6_HOSTS: JSON.stringify(hosts) };
  expect((await call([`http://localhost:${staging}`], { shell })).answers).toEqual(['nobody']);
});

withBrowser('a browser', () => {
  const asRoot = process.getuid?.() === 0 ? ['no-sandbox'] : [];
  const browse = (urls: string[], given: Given = {}, flags: string[] = []) =>
    call(urls, { source: BROWSER_SOURCE, ...given, shell: { K6_BROWSER_ARGS: [...asRoot, ...flags].join(',') } });

  test('reaches the node and no other port of this machine, whatever its flags say', async () => {
    const others = ['localhost', '127.0.0.1', '[::ffff:127.0.0.1]', 'a.localhost'].map(
      (host) => `http://${host}:${staging}`,
    );
    const urls = [`http://localhost:${node}`, `k6 http://localhost:${node}`, ...others, `k6 ${others[0]}`];
    const { answers, blocked } = await browse(urls, {}, ['host-resolver-rules=EXCLUDE localhost']);
    expect(answers).toEqual(['node', 'node', ...Array(5).fill('nobody')]);
    expect(heard).not.toContain('staging');
    expect(blocked).toEqual(['localhost', '127.0.0.1', 'a.localhost'].map((host) => `${host}:${staging}`));
  });

  test('reaches what is allowed, however long the list', async () => {
    const many = Array.from({ length: 20 }, (_, number) => `a-long-name-of-a-host.domain${number}.invalid`);
    const allow = ['a.localhost', '*.b.localhost', `my_c.localhost:${staging}`, 'd.localhost:1', ...many];
    const urls = ['a', 'www.b', 'my_c', 'd', 'my_a', 'b'].map((name) => `http://${name}.localhost:${staging}`);
    const { answers } = await browse(urls, { allow });
    expect(answers).toEqual([...Array(3).fill('staging'), ...Array(3).fill('nobody')]);
  });

  test('leaves k6 itself a port of an allowed host that the script names', async () => {
    const url = `http://localhost:${staging}`;
    const source = `${BROWSER_SOURCE}\nconst named = '${url}';`;
    expect((await browse([`k6 ${url}`], { source, allow: ['localhost'] })).answers).toEqual(['staging']);
  });

  test("takes the closest pattern of the script's `hosts`", async () => {
    const hosts = { '*.a.shop.test': `127.0.0.1:${node}`, '*.shop.test': `127.0.0.1:${staging}` };
    const { answers } = await browse(['http://x.a.shop.test', 'http://x.shop.test'], { hosts, allow: ['*.localhost'] });
    expect(answers).toEqual(['node', 'nobody']);
  });

  test("follows the script's `hosts`, and goes from a published port to the copy", async () => {
    const hosts = { 'shop.test': `127.0.0.1:${staging}` };
    const urls = [
      'http://shop.test',
      ...['localhost', '127.0.0.1', 'a.b.localhost'].map((host) => `http://${host}:${staging}`),
    ];
    const { answers } = await browse(urls, { hosts, isCopy: true, allow: ['localhost', '*.b.localhost'] });
    expect(answers).toEqual(Array(4).fill('node'));
  });
});
