/** The bridge as a process, with real nodes and a driver. */
import { once } from 'node:events';
import { mkdtempSync, readFileSync, realpathSync, rmSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { SystemManifest } from '../../../api/system.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { until } from '../../../basics/until.ts';
import { withConnection } from '../../inputs/manifest/connected.ts';
import { loadManifestFile } from '../../inputs/manifest/file.ts';
import { Bridge } from '../../members/bridge/bridge.ts';
import { untilMethodsWork, untilWritable } from '../../members/bridge/first_write.ts';
import { askBridge, callAtBridge, entriesAtBridge, logAtBridge, methodsAtBridge } from '../../programs/bridge_api.ts';
import { ProcessRegistry } from '../../programs/process/registry.ts';
import { linesHome } from '../../testing/lines/home.ts';
import { ProcessCluster } from './cluster.ts';

const PATIENT_MS = 60_000;
const directory = realpathSync(mkdtempSync(join(tmpdir(), 'gameday-bridge-')));
const registry = new ProcessRegistry({ file: join(directory, 'processes.json'), runId: 't', runDirectory: directory });
const { signal } = new AbortController();
const placeIn = (home: string) => ({ registry, signal, home, dataDirectory: home, logDirectory: home });
let manifest: SystemManifest;
let cluster: ProcessCluster;

beforeAll(async () => {
  ({ manifest } = await loadManifestFile('../../testing/lines/system.ts', import.meta.dirname));
  const quiet = { onReady: () => undefined, onUnexpectedExit: () => undefined };
  const options = { ...placeIn(directory), ...quiet, manifest, count: 2, readyTimeoutMs: PATIENT_MS };
  cluster = await ProcessCluster.start(options);
}, 2 * PATIENT_MS);

afterAll(async () => {
  await cluster?.stop(0);
  rmSync(directory, { recursive: true, force: true });
});

/** The status and the body. With a value it is a PUT. */
async function ask(url: string, value?: string, headers = {}): Promise<string> {
  const patient = { 'gameday-timeout-ms': String(PATIENT_MS), ...headers };
  const response = await fetch(url, { method: value === undefined ? 'GET' : 'PUT', body: value, headers: patient });
  return `${response.status} ${await response.text()}`.trim();
}

const at = (node: number, path: string) => cluster.nodes[node]!.bridgeUrl + path;

/** Why the load could not start now. */
function failureAtOnce(bridge: Bridge): Promise<string | undefined> {
  return untilWritable(bridge, cluster.nodes, { readyTimeoutMs: 0, signal }).then(() => undefined, messageOf);
}

/** Runs `work` with a second bridge to the same nodes, whose `connect` returns this expression. */
async function withBridge(connection: string, work: (bridge: Bridge) => Promise<unknown>): Promise<void> {
  const home = mkdtempSync(join(directory, 'home-'));
  const changed = withConnection(manifest, linesHome(home, connection));
  const bridge = (await Bridge.start({ ...placeIn(home), manifest: changed }, cluster.plan))!;
  await work(bridge).finally(() => bridge.stop());
}

describe('a driver that is wrong', () => {
  const start = (connection: string) =>
    withBridge(connection, (bridge) => untilWritable(bridge, cluster.nodes, { readyTimeoutMs: PATIENT_MS, signal }));

  test.each([
    ['is not installed', `import('no-such-driver')`, 'is not installed: run `npm install no-such-driver`'],
    ['lacks a method', '{ write: good.write }', 'the connection that `connect` returns is missing `readAll`'],
    ['does not wait', '{ ...good, write() {} }', '`write` returned undefined: expected a promise'],
    ['reads numbers', '{ ...good, readAll: () => ({ a: 1 }) }', "`readAll` returned [ 'a', 1 ]: expected a string"],
    ['ends the process', 'process.exit(7)', 'exited with code 7. This says nothing about the system'],
  ])('%s: the start ends at once', (_, connection, message) => expect(start(connection)).rejects.toThrow(message));

  test('throws: the start ends with its message', async () => {
    const connection = `{ ...good, write: async () => { throw new Error('no such table') } }`;
    await withBridge(connection, (bridge) =>
      until(async () => (await failureAtOnce(bridge))?.includes('\nnode 0: `write` failed: no such table\nnode 1: ')),
    );
  });

  test('dials a server that is no node: that server is never touched', async () => {
    let connections = 0;
    const server = createServer((socket) => {
      connections += 1;
      socket.destroy();
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const { port } = server.address() as AddressInfo;
    const started = start(`base.connect({ ...node, ports: { lines: ${port} } })`).finally(() => server.close());
    await expect(started).rejects.toThrow(`connects to 127.0.0.1:${port}, which is not a node of this cluster`);
    expect(connections).toBe(0);
  });

  test('hangs or blocks: the other calls are served, and the stall is noted', () => {
    const block = 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 300)';
    const write = `(key, value) => key === 'hang' ? new Promise(() => {}) : (${block}, good.write(key, value))`;
    return withBridge(`{ ...good, write: ${write} }`, async (bridge) => {
      const url = `${bridge.urlOf(0)}/entries`;
      await bridge.observe();
      const hanging = ask(`${url}/hang`, '1').catch(() => 'cut off');
      const from = Date.now();
      expect(await Promise.race([hanging, ask(`${url}/block`, '1')])).toBe('200');
      expect(await ask(`${url}/hang`, '1', { 'gameday-timeout-ms': '50' })).toMatch(/^504 .*has not finished/);
      const { stalls } = await bridge.strain();
      expect(stalls.some((stall) => stall.to > from && stall.to - stall.from >= 280)).toBe(true);
    });
  });
});

test('without `role` and `read`, a node that takes a write is ready, and states no role', () =>
  withBridge('{ write: good.write, readAll: good.readAll }', async (bridge) => {
    await bridge.observe();
    await until(async () => (await ask(`${bridge.urlOf(0)}/roles`)) === '200 ["leader",null]');
    expect(await ask(`${bridge.url}/state?watch`)).toBe('200 {"roles":[]}');
    expect(await ask(`${bridge.urlOf(0)}/ready`)).toBe('200');
    expect(await ask(`${bridge.urlOf(0)}/entries/a`)).toBe('501 {"error":"the connection has no `read`"}');
  }));

test.each([
  ['{ append: good.append, readLog: good.readLog }', ['append', 'readLog']],
  ['{ transaction: good.transaction }', ['transaction']],
])('%s is ready and probed without `write`', (connection, calls) =>
  withBridge(connection, async (bridge) => {
    const url = bridge.urlOf(0);
    await untilWritable(bridge, cluster.nodes, { readyTimeoutMs: PATIENT_MS, signal });
    await untilMethodsWork(bridge, cluster.nodes, calls, PATIENT_MS);
    expect([await ask(`${url}/ready`), (await methodsAtBridge(url)).calls]).toEqual(['200', calls]);
    await expect(askBridge(`${bridge.urlOf(1)}/probe`, { method: 'POST', timeoutMs: PATIENT_MS })).rejects.toThrow(
      'not the leader',
    );
    await expect(untilMethodsWork(bridge, cluster.nodes, ['take'], 0)).rejects.toThrow(
      'node 0: the connection has no `take`',
    );
  }),
);

test('the orchestrator calls methods and reads a log, and learns whether a failed call was sent', async () => {
  const limits = { timeoutMs: PATIENT_MS };
  for (const message of ['a', 'b', 'c']) await callAtBridge(at(0, ''), 'append', ['log/1', message], limits);
  expect(await callAtBridge(at(0, ''), 'take', ['log/1'], limits)).toBe('a');
  expect(await Array.fromAsync(logAtBridge(at(0, ''), 'log/1', signal))).toEqual(['b', 'c']);
  await expect(callAtBridge(at(1, ''), 'take', ['log/1'], limits)).rejects.toMatchObject({ isSent: true });
  await expect(callAtBridge(at(0, ''), 'reads.none', ['k'], limits)).rejects.toMatchObject({ isSent: false });
});

test('writes, reads, and all entries without those of probes', async () => {
  expect(await ask(at(0, '/entries/a%2F%C3%A4'), 'ö')).toBe('200');
  expect(await ask(at(0, '/entries/a%2F%C3%A4'))).toBe('200 ö');
  expect(await ask(at(0, '/entries/other'))).toMatch(/^404/);
  expect(await ask(at(1, '/entries/b'), '2')).toBe('502 {"error":"`write` failed: not the leader"}');
  const entries = await Array.fromAsync(entriesAtBridge(at(0, ''), signal));
  expect(entries).toContainEqual({ key: 'a/ä', value: 'ö' });
  expect(readFileSync(join(directory, 'node_0/entries'), 'utf8')).toContain('"gameday-probe-');
  expect(entries.filter(({ key }) => key.startsWith('gameday-probe-'))).toEqual([]);
});

test('a wrong request is refused, and never looks like an absent entry', async () => {
  const answers = await Promise.all([
    ask(`${cluster.bridge!.urlOf(2)}/entries/a`),
    ask(at(0, '/entries/%')),
    ask(at(0, '/entries/a'), '1', { 'gameday-timeout-ms': 'soon' }),
    ask(at(0, '/entries/a'), '1', { origin: 'http://localhost' }),
    // A page's image or script has no origin.
    ask(at(0, '/entries'), undefined, { 'sec-fetch-site': 'cross-site' }),
  ]);
  expect(answers.map((answer) => answer.slice(0, 3))).toEqual(['400', '400', '400', '403', '403']);
});

test('a paused node is not ready, and holds up no other', async () => {
  const [leader, follower] = cluster.nodes;
  await follower!.pause();
  try {
    await expect(askBridge(at(1, '/ready'), { timeoutMs: 100 })).rejects.toThrow();
    expect(await ask(at(0, '/entries/c'), '3')).toBe('200');
    await until(() => leader!.hasRole('leader'));
  } finally {
    follower!.resume();
  }
  await until(() => follower!.isReady());
});

test('a killed leader gets no write, a promoted node serves, and the old one comes back as a second leader', async () => {
  const [leader, follower] = cluster.nodes;
  const bridge = cluster.bridge!;
  await bridge.observe();
  await until(() => bridge.roles.join() === 'leader,follower');
  await leader!.kill();
  await until(() => bridge.roles.join() === ',follower');
  expect(await ask(at(0, '/entries/d'), '4')).toMatch(/^503 .*ECONNREFUSED/);
  expect([await leader!.serves(PATIENT_MS), await follower!.serves(PATIENT_MS)]).toEqual([false, false]);
  await expect(follower!.operate('promot')).rejects.toThrow('no operation "promot": it has promote');
  await follower!.operate('promote');
  expect(await follower!.serves(PATIENT_MS)).toBe(true);
  await leader!.start();
  await until(() => bridge.roles.join() === 'leader,leader');
  expect(await ask(at(0, '/entries/d'), '4')).toBe('200');
  await until(async () => (await failureAtOnce(bridge)) === 'after 0 s, node 0 and node 1 each claim to be the leader');
  expect(readFileSync(join(directory, 'bridge.log'), 'utf8')).toContain('the driver reported: the connection was lost');
});
