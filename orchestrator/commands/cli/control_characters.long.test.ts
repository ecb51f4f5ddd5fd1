/** Real commands on files, nodes and arguments that try to command the terminal. */
import { once } from 'node:events';
import { appendFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Homes } from '../../testing/bare/home.ts';
import { type Ended, Playground, portForUp } from '../../testing/cli.ts';

const HOSTILE = '\u001b]0;owned\u0007\u009b2J\u202e';
const AS_TEXT = '\\u001b]0;owned\\u0007\\u009b2J\\u202e';

const playground = new Playground();
const homes = new Homes();
const lastWords = `\u001b[1;31merror\u001b[0m: no disk ${HOSTILE}`;
const system = homes.with(
  'home',
  `start: () => ({
    command: process.execPath,
    arguments: ['--eval', ${JSON.stringify(`console.error(${JSON.stringify(lastWords)}); process.exit(1)`)}],
    environment: {},
  })`,
);
const home = dirname(system);

const node = createServer((_, response) => {
  const status = { node_id: 0, role: HOSTILE, status: HOSTILE, term: 1, applied_index: 1, state_hash: HOSTILE };
  response.end(JSON.stringify({ ...status, checkpoint: { index: 1, hash: HOSTILE } }));
});

beforeAll(async () => {
  // The escapes are also those of YAML. The parser warns of the last key, and quotes it.
  writeFileSync(join(home, 'scenarios/hostile.yaml'), `title: "${AS_TEXT}"\n"${AS_TEXT}": 1\n? ["${AS_TEXT}"]\n: 1\n`);
  appendFileSync(join(home, 'runbooks/BareManyLeaders.md'), HOSTILE);
  await once(node.listen(0, '127.0.0.1'), 'listening');
});

afterAll(async () => {
  node.close();
  await playground.remove();
  homes.remove();
}, 60_000);

function expectText({ stdout, stderr }: Ended, text = AS_TEXT): void {
  expect(stdout + stderr).toContain(text);
  expect(stdout + stderr).not.toMatch(/[^\P{Cc}\n]|\u202e/u);
}

test.each([
  ['a title, and a warning of Node', ['list']],
  ['a mistake in a scenario', ['check', 'hostile']],
  ['a runbook', ['explain', 'BareManyLeaders']],
  ['an argument', ['list', `--${HOSTILE}`]],
])('%s stays text', async (_, words) => expectText(await playground.run(...words, '--system', system)), 60_000);

test('JSON has the title as it was written', async () => {
  const ended = await playground.run('list', '--json', '--system', system);
  expectText(ended);
  expect(JSON.parse(ended.stdout).scenarios).toContainEqual(expect.objectContaining({ title: HOSTILE }));
}, 60_000);

test('the last words of a node lose their colours and stay text', async () => {
  const ended = await playground.run('up', '--system', system, '--nodes', '1', '--port', String(portForUp()));
  expectText(ended, `error: no disk ${AS_TEXT}`);
}, 60_000);

test("a node's answer stays text", async () => {
  const url = `http://127.0.0.1:${(node.address() as AddressInfo).port}`;
  expectText(await playground.run('bombarder', 'cluster', 'status', '--nodes', url));
}, 60_000);
