/** `explain` with a standing cluster. This process stands in for its nodes, and a small server for its Prometheus. */
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from '@jest/globals';
import { identify } from '../../programs/process/process_tree.ts';
import { commandLine, root } from '../testing/command_line.ts';

const base = mkdtempSync(join(tmpdir(), 'gameday-explain-'));
const rules = ['KvDiskFull', 'KvNoLeader', 'EtcdNoLeader'].map((name) => ({ name, type: 'alerting', health: 'ok' }));
const alerts = [{ labels: { alertname: 'KvDiskFull', node: '1' }, state: 'firing', activeAt: '2026-01-02T03:04:05Z' }];
const prometheus = createServer((_, response) =>
  response.end(JSON.stringify({ status: 'success', data: { groups: [{ rules }], alerts } })),
);
await new Promise<void>((resolve) => prometheus.listen(0, '127.0.0.1', resolve));
const observers = [{ name: 'prometheus', url: `http://127.0.0.1:${(prometheus.address() as AddressInfo).port}` }];

afterAll(() => {
  prometheus.close();
  rmSync(base, { recursive: true });
});

function up(system: string, fields: object): void {
  const folder = join(base, 'up', system);
  mkdirSync(folder, { recursive: true });
  const nodes = [0, 1].map((index) => ({ index, url: `http://127.0.0.1:1808${index}`, ports: {} }));
  const processes = [{ name: 'node 1', ...identify(process.pid) }];
  writeFileSync(join(folder, 'cluster.json'), JSON.stringify({ version: 1, system, nodes, ...fields }));
  writeFileSync(join(folder, 'processes.json'), JSON.stringify({ version: 1, runId: `up-${system}`, processes }));
}

const explain = async (...words: string[]) => (await commandLine(['explain', ...words], { base })).stdout;

test('it shows since when an alert fires at which node, and the variables of that node', async () => {
  up('kv', { observers });
  const text = await explain('KvDiskFull');
  expect(text).toMatch(/^KvDiskFull {2}The disk of node 1 is full/);
  expect(text).toContain('now       firing in the cluster kv (node 1), active since 2026-01-02 03:04:05 UTC\n');
  expect(text).toContain(`    NODE_URL=http://127.0.0.1:18081\n    NODE_DATA=${base}/up/kv/nodes/node_1\n`);
  expect(JSON.parse(await explain('KvNoLeader', '--json'))).toMatchObject({
    now: 'silent in the cluster kv',
    clusters: [{ system: 'kv', state: 'silent', variables: { NODE_PIDS: [String(process.pid)] } }],
  });
});

test('it does not call an alert silent that nothing evaluates', async () => {
  up('kv', { observers });
  expect(await explain('StaleRead')).toContain('unknown in the cluster kv: its Prometheus does not have this rule');
  expect(await explain('GraphRelayAway')).toContain('no run in progress, and no cluster with this alert is up');
  up('kv', {});
  expect(await explain('KvNoLeader')).toMatch(/unknown in the cluster kv: no Prometheus monitors it.* up kv --observe/);
});

test('a link of the runbook is the URL of its file', async () => {
  const [, url] = /\[restore the stream[^\]]*\]\((.*?)\)/.exec(await explain('CounterNatsAway'))!;
  expect(url).toMatch(/^file:.*#back-up-and-restore$/);
  expect(fileURLToPath(url!)).toBe(join(root, 'services/counter/README.md'));
  expect(existsSync(fileURLToPath(url!))).toBe(true);
});
