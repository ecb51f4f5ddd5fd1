// @needs quiet-machine

/** A script that imports modules by URL, in a network namespace. Their server is outside, on the machine's loopback. */
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:https';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { afterEach, beforeEach, expect, jest, test } from '@jest/globals';
import { selfSigned } from '../../../tools/testing/self_signed.ts';
import { Gameday, Playground } from '../../testing/cli.ts';
import { describeWithNamespaces } from '../../testing/namespaces.ts';
import { resultsOf } from '../search/testing/trial_home.ts';

jest.setTimeout(300_000);

const SYSTEM = `export default {
  version: 1, name: 'store', title: 'Store', nodes: { default: 2, min: 2, max: 2 }, ports: [{ name: 'http', first: 28101 }],
  start: (node, { nodes }) => ['node', 'server.mjs', node.host, String(node.ports.http), ...nodes.map(({ host, ports }) => host + ':' + ports.http)],
  paths: { ready: '/ready' }, metrics: { path: '/metrics' }, defaultScenario: 'cut', files: { rules: ['rules.yml'] },
};`;
const SERVER = `import { createServer } from 'node:http';
const [host, port, ...peers] = process.argv.slice(2);
createServer((_, response) => response.end('store_entries 1\\n')).listen(Number(port), host);
setInterval(() => peers.forEach((peer) => fetch('http://' + peer).then((answer) => answer.text(), () => {})), 200);`;
const RULES = `groups: [{ name: store, rules: [{ alert: StoreNodeDown, expr: 'up{job="store"} == 0', for: 5s }] }]`;
const SCENARIO = `{ version: 2, id: cut, title: Cut, system: store, load: { script: load.js }, settle: 1s,
  faults: [{ name: cut, at: 1s, partition: "node:0", heal_after: 2s }] }`;

let playground: Playground;
let servers: Server[];
let asked: string[];
const file = (path: string) => join(playground.directory, 'home 100%', path);

function write(path: string, text: string): void {
  mkdirSync(dirname(file(path)), { recursive: true });
  writeFileSync(file(path), text);
}

/** Returns the server's URL. @param variable gets the file with its certificate */
async function serveModules(variable: string, modules: Readonly<Record<string, string>>): Promise<string> {
  const tls = await selfSigned();
  write(`${variable}.pem`, tls.cert);
  playground.environment[variable] = file(`${variable}.pem`);
  const server = createServer(tls, (request, response) => {
    const [path = ''] = request.url!.split('?');
    asked.push(path);
    response.writeHead(path in modules ? 200 : 404).end(modules[path]);
  });
  servers.push(server);
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

beforeEach(async () => {
  playground = new Playground();
  servers = [];
  asked = [];
  const other = await serveModules('SSL_CERT_FILE', { '/far.js': "export const far = 'far';" });
  const library = await serveModules('NODE_EXTRA_CA_CERTS', {
    '/utils/index.js': `export * from '../near.js';\nexport * from '${other}/far.js';`,
    '/near.js': "export const near = 'near';",
  });
  const script = `import http from 'k6/http';
import { far, near } from '${library}/utils/index.js';
const opened = open('./data.txt');
export const options = { scenarios: { shop: { executor: 'constant-arrival-rate', rate: 10, duration: '5s', preAllocatedVUs: 10 } } };
export const setup = () => console.log(near, far, opened, http.get('${library}/escape').status);
export default () => http.get(__ENV.BASE_URL + '/items/' + __ITER, { tags: { name: 'item' } });`;
  const files = { 'system.ts': SYSTEM, 'server.mjs': SERVER, 'rules.yml': RULES, 'scenarios/cut.yaml': SCENARIO };
  for (const [path, text] of Object.entries({ ...files, 'loadtests/load.js': script, 'loadtests/data.txt': 'opened' }))
    write(path, text);
});
afterEach(async () => {
  for (const server of servers) server.close().closeAllConnections();
  await playground.remove();
});

const words = () => ['--system', file('system.ts'), file('scenarios/cut.yaml')];

function expectModulesAndNoWayOut(runDirectory: string): void {
  expect(readFileSync(join(runDirectory, 'history/0.ndjson'), 'utf8')).toBe('near far opened 0\n');
  expect(JSON.parse(readFileSync(join(runDirectory, 'run.json'), 'utf8')).blocked).toMatchObject([
    { by: 'k6', count: 1 },
  ]);
  expect(asked).not.toContain('/escape');
}

describeWithNamespaces('with a partition', () => {
  test('a run gets the modules and those that they import, and its load cannot reach their server', async () => {
    const { code, stdout, stderr } = await playground.runScenario(...words());
    expect({ code, said: stdout + stderr }).toMatchObject({ code: 0 });
    expectModulesAndNoWayOut(playground.runDirectory);
  });

  test('so does a trial of a search', async () => {
    const command = ['--no-warnings', join(import.meta.dirname, '../search/testing/trials.ts'), '--keep', ...words()];
    const [trial] = await resultsOf(new Gameday(command, playground.directory, playground.environment));
    expect(trial).toMatchObject({ faults: { partition: 1 } });
    expectModulesAndNoWayOut(trial!.directory);
  });
});
