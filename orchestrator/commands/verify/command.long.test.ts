import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Homes } from '../../testing/bare/home.ts';
import { Playground, portForUp } from '../../testing/cli.ts';

const playground = new Playground();
const homes = new Homes();
const requestLog = join(homes.directory, 'requests.log');
const nodeFile = join(homes.directory, 'node.mjs');

/** Logs the path of each request. Node 2 has another hash than the others. */
const NODE = `
import { appendFileSync } from 'node:fs';
import { createServer } from 'node:http';
const [index, ...ports] = process.argv.slice(2);
const answers = {
  '/ready': 'ok',
  '/role': index === '0' ? 'leader' : 'follower',
  '/version': '1.2.3',
  '/metrics': '',
  '/hash': index === '2' ? 'odd' : 'even',
};
for (const port of ports)
  createServer(({ url }, response) => {
    appendFileSync(${JSON.stringify(requestLog)}, url + '\\n');
    response.statusCode = url in answers ? 200 : 404;
    response.end(answers[url]);
  }).listen(Number(port), '127.0.0.1');
`;

// It has the name of Gameday's key-value store, but not its `/status`.
const system = homes.with(
  'home',
  `name: 'kv',
  start: ({ index, ports }) => ({
    command: process.execPath,
    arguments: [${JSON.stringify(nodeFile)}, ...[index, ports.http, ports.metrics].map(String)],
    environment: {},
  }),
  checkers: {
    model: 'register',
    async *readAll() {},
    state: async (url, signal) => ({ appliedIndex: 7, hash: await (await fetch(url + '/hash', { signal })).text() }),
  }`,
);

const requestedPaths = () => new Set(readFileSync(requestLog, 'utf8').trim().split('\n'));

beforeAll(async () => {
  writeFileSync(nodeFile, NODE);
  const up = await playground.run('up', '--system', system, '--nodes', '3', '--port', String(portForUp()));
  expect(up).toMatchObject({ code: 0 });
}, 60_000);

afterAll(async () => {
  await playground.run('down', '--system', system);
  await playground.remove();
  homes.remove();
}, 60_000);

test('verify reads states and roles through the manifest, and never asks for /status', async () => {
  const { code, stdout } = await playground.run('verify', '--system', system, '--json');
  expect(JSON.parse(stdout)).toMatchObject({
    result: 'different',
    sentence: expect.stringMatching(/^node 2 \(.*\) has odd at index 7, where the majority has even$/),
    nodes: [
      { node: 0, role: 'leader', reachable: true, applied_index: 7, entries: null, state_hash: 'even' },
      { node: 1, role: 'follower' },
      { node: 2, state_hash: 'odd' },
    ],
  });
  expect(code).toBe(1);
  expect(requestedPaths()).toContain('/hash');
  expect(requestedPaths()).not.toContain('/status');
}, 60_000);

test('watch shows the general screen, and never asks for /status', async () => {
  const watch = playground.start('watch', '--system', system);
  try {
    await watch.says('node 0 ready');
  } finally {
    watch.signal('SIGINT');
  }
  expect((await watch.ended).code).toBe(0);
  expect(requestedPaths()).not.toContain('/status');
}, 120_000);
