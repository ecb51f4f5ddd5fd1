// @needs quiet-machine

/** Whole runs against stand-ins with what other people's systems have: odd addresses, labels of their own, replicas that are behind. */
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text as bodyOf } from 'node:stream/consumers';
import { afterEach, beforeEach, expect, jest, test } from '@jest/globals';
import { globSync } from 'tinyglobby';
import { Playground } from '../../orchestrator/testing/cli.ts';

jest.setTimeout(180_000);

let playground: Playground;
let server: Server;

beforeEach(() => {
  playground = new Playground();
});
afterEach(async () => {
  server.closeAllConnections();
  server.close();
  await playground.remove();
});

interface StandIn {
  readonly metrics?: string;
  /** Whether a node shows a write that it has acknowledged itself only as late as the others do. */
  readonly isForgetful?: boolean;
  /** `user:password` that the nodes ask for; all that is stored can be read without. */
  readonly credentials?: string;
}

/** Two nodes behind one port, at `/a` and `/b`. A node shows the writes of the other one a second late. @returns the port */
async function serve({ metrics = 'entries 1\n', isForgetful = false, credentials }: StandIn): Promise<number> {
  const writes = new Map<string, { value: string; node: string; at: number }[]>();
  const shown = (key: string, node: string) =>
    writes.get(key)?.findLast((write) => (write.node === node && !isForgetful) || write.at < Date.now() - 1000)?.value;
  const answer = async (request: IncomingMessage): Promise<[number, string]> => {
    const [, node = '', route, key] = request.url!.split('/');
    if (node !== 'a' && node !== 'b') return [404, ''];
    if (route === 'registers' && key === undefined)
      return [200, JSON.stringify(Object.fromEntries([...writes].map(([name, all]) => [name, all.at(-1)!.value])))];
    if (credentials !== undefined && request.headers.authorization !== `Basic ${btoa(credentials)}`) return [401, ''];
    if (key === undefined) return [200, metrics];
    if (request.method === 'PUT') {
      const value = await bodyOf(request);
      writes.set(key, [...(writes.get(key) ?? []), { value, node, at: Date.now() }]);
      return [200, ''];
    }
    const value = shown(key, node);
    return value === undefined ? [404, ''] : [200, value];
  };
  server = createServer(async (request, response) => {
    const [status, body] = await answer(request);
    response.writeHead(status).end(body);
  });
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  return (server.address() as AddressInfo).port;
}

/** A home as `init` writes it, with the model `replicated`. @returns the path of a file in it */
async function init(base: string): Promise<(file: string) => string> {
  const inHome = (file: string) => join(playground.directory, 'shop', file);
  expect(await playground.run('init', inHome(''), '--targets', `${base}/a/,${base}/b`)).toMatchObject({ code: 0 });
  const manifest = readFileSync(inHome('system.ts'), 'utf8');
  writeFileSync(inHome('system.ts'), manifest.replace("model: 'register'", "model: 'replicated'"));
  return inHome;
}

const results = (record = playground.record()) =>
  Object.fromEntries(record.verdict!.criteria.map(({ alert, result }) => [alert, result]));

test('replicas that are behind pass, at addresses with a path and a password that is kept nowhere', async () => {
  const port = await serve({ credentials: 'me:s3cret@/:' });
  const inHome = await init(`HTTP://me:s3cret%40%2F%3A@LOCALHOST:${port}`);
  const { stdout, stderr } = await playground.run('run', 'smoke', '--system', inHome('system.ts'));
  expect(results()).toMatchObject({ StaleRead: 'pass', ImpossibleRead: 'pass', ShopNodeDown: 'pass' });
  const { nodes, verdict } = playground.record();
  expect(verdict!.reasons).toEqual([]);
  expect(nodes.map(({ url }) => url)).toEqual([`http://localhost:${port}/a`, `http://localhost:${port}/b`]);
  const kept = globSync('**', { cwd: playground.runDirectory, dot: true, absolute: true });
  expect(kept.filter((file) => readFileSync(file, 'latin1').includes('s3cret'))).toEqual([]);
  expect(stdout + stderr).not.toContain('s3cret');
});

const RULES = `
groups:
  - name: shop
    rules:
      - { alert: FewMembers, expr: 'count(max by (node) (member)) < 3' }
      - { alert: FewOfAnyInstance, expr: 'count(max without (instance) (member)) < 3' }
      - { alert: NoSum, expr: 'sum without (instance) (entries) < 2' }
      - { alert: Crowded, expr: 'count(up) > 2' }
      - { alert: Down, expr: 'up{job="shop"} == 0' }
---
groups:
  - name: shop
    rules:
      - { alert: FewPeers, expr: 'count(max by (instance) (peer)) < 2' }
      - { alert: BaseDown, expr: 'up{service="base"} == 0' }
`;

test("a node that forgets its own writes fails, and rules mean what they mean at home or are named in the run's changes", async () => {
  const members = ['x', 'y', 'z'].map((name) => `member{node="${name}"} 1\n`).join('');
  const metrics = `${members}entries 1\npeer{instance="x"} 1\nup{service="base"} 1\n`;
  const inHome = await init(`http://127.0.0.1:${await serve({ metrics, isForgetful: true })}`);
  writeFileSync(inHome('rules/shop.rules.yml'), RULES);
  await playground.run('run', 'smoke', '--system', inHome('system.ts'));
  const meant = { FewMembers: 'pass', FewOfAnyInstance: 'pass', NoSum: 'pass', Crowded: 'pass', Down: 'pass' };
  expect(results()).toMatchObject({ ...meant, StaleRead: 'fail', ImpossibleRead: 'fail' });
  const { changes = [] } = playground.record();
  expect(changes.flatMap(({ alerts = [] }) => alerts)).toEqual(['FewPeers', 'BaseDown']);
  expect(changes[0]!.text).toMatch(/^rules\/shop.rules.yml:10: Prometheus reads only the first document/);

  writeFileSync(inHome('rules/shop.rules.yml'), RULES.replace('by (instance)', 'by (exported_instance)'));
  const { record } = JSON.parse((await playground.run('recheck', '--rules', 'current', '--json')).stdout);
  expect(results(record)).toMatchObject({ ...meant, FewPeers: 'fail' });
  expect(record.changes.flatMap(({ alerts = [] }) => alerts)).toEqual(['BaseDown']);
});

const FOREIGN_RULES = `
groups:
  - name: shop
    rules:
      - { alert: Down, expr: up == 0 }
      - { alert: NoErrorsYet, expr: payment_errors_total > 0 }
      - { alert: OfOtherJob, expr: 'entries{job="other"} > 0' }
      - { alert: OfProduction, expr: 'entries{env="prod"} > 0' }
      - { alert: Full, expr: entries < 0, labels: { severity: warning } }
      - { alert: Full, expr: entries < 0 and sum(entries) < 9, labels: { severity: critical } }
`;

test('alerts that cannot fire, or whose job or label the run lacks, keep it from passing until the scenario has the lines that it gives', async () => {
  const inHome = await init(`http://127.0.0.1:${await serve({})}`);
  writeFileSync(inHome('rules/shop.rules.yml'), FOREIGN_RULES);
  const run = () => playground.run('run', 'smoke', '--system', inHome('system.ts'));
  const { code, stdout } = await run();
  const { reasons } = playground.record().verdict!;
  expect(stdout).toContain('  entries < 0 and sum(entries) < 9\n              ^^^\n');
  expect(reasons).toEqual([
    expect.stringMatching(/^OfOtherJob: .*no target with job="other" \(its jobs are "shop"\)/),
    expect.stringMatching(/^OfProduction: .*the metric has no label `env`/),
    expect.stringMatching(/^Full: severity="critical": it cannot fire: the two sides of `and` never match/),
  ]);
  expect(code).toBe(3);
  const lines = reasons.map((reason) => `  ${/`(- \{.*\})`/.exec(reason)![1]}\n`);
  const scenario = readFileSync(inHome('scenarios/smoke.yaml'), 'utf8');
  writeFileSync(inHome('scenarios/smoke.yaml'), `${scenario}criteria:\n${lines.join('')}`);
  expect(await run()).toMatchObject({ code: 0 });
});
