// @needs toxiproxy-server

/** The evidence for faults of links. Node 0 is this process, and node 1 a server in it that is known by its port. */

import { mkdtempSync, rmSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test } from '@jest/globals';
import type { LinkFaultKind, LinkPlan } from '../../../../api/system.ts';
import { testWith } from '../../../../basics/testing/needs.ts';
import { until } from '../../../../basics/until.ts';
import { obtain } from '../../../../tools/obtain.ts';
import { networkFaults } from '../../../faults/network/faults.ts';
import type { Effect } from '../../../faults/types.ts';
import type { ClusterNode } from '../../../members/types.ts';
import { Child } from '../../../programs/process/child.ts';
import { readByteCounts, readSockets } from '../../../programs/process/connections.ts';
import { ProcessRegistry } from '../../../programs/process/registry.ts';
import { asOnMacOs } from '../../../programs/process/testing/macos.ts';
import { startToxiproxy, type Toxiproxy, type ToxiproxyApi } from '../../../programs/toxiproxy.ts';
import { ProxyNetwork } from './proxies.ts';

const accepted: Socket[] = [];
const server = createServer((socket) => {
  accepted.push(socket.on('error', () => {}));
  socket.on('data', (bytes) => socket.write(bytes));
});
let directory: string;
let child: Toxiproxy['child'];
let api: ToxiproxyApi;
let link: LinkPlan;
let realPort: number;
let sockets: Socket[] = [];
/** How often the watch for bypasses has looked. */
let looks = 0;
let injections = 0;

beforeAll(async () => {
  const tools = await obtain(['toxiproxy-server']);
  directory = mkdtempSync(join(tmpdir(), 'gameday-link-effect-'));
  const registry = new ProcessRegistry({
    file: join(directory, 'processes.json'),
    runId: 'r',
    runDirectory: directory,
  });
  ({ child, api } = await startToxiproxy(tools.get('toxiproxy-server')!.path, directory, (options) =>
    Child.start(options, registry),
  ));
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  realPort = (server.address() as AddressInfo).port;
  link = (await api.openLinks([{ from: 0, to: 1, address: `127.0.0.1:${realPort}` }]))[0]!;
});
afterEach(async () => {
  // Each side closes in order, so that no test leaves traffic for the next.
  for (const socket of sockets) socket.end();
  await until(() => [...sockets, ...accepted].every(({ closed }) => closed));
  sockets = [];
});
afterAll(async () => {
  await child?.stop(2000);
  server.close();
  rmSync(directory, { recursive: true, force: true });
});

/** A connection that has carried bytes both ways. */
async function used(port: number): Promise<Socket> {
  const socket = connect(port, '127.0.0.1').on('error', () => {});
  sockets.push(socket);
  await echo(socket);
  return socket;
}

function echo(socket: Socket): Promise<unknown> {
  return new Promise((resolve) => socket.once('data', resolve).write('hello'));
}

/** Resolves when a whole look has begun and ended, or the watch has had ample time to. */
async function afterLook(): Promise<void> {
  const wanted = looks + 2;
  await until(() => looks >= wanted, { withinMs: 2000 }).catch(() => undefined);
}

/** Injects the faults of one command. Each heal resolves with its fault's finding. */
function command(): (kind: LinkFaultKind) => Promise<() => Promise<Effect>> {
  const processIds = () => {
    looks += 1;
    return [process.pid];
  };
  const nodes = [
    { index: 0, name: 'node 0', place: { ports: {} }, processIds },
    { index: 1, name: 'node 1', place: { ports: { peer: realPort } }, processIds: () => [] },
  ] as unknown as ClusterNode[];
  const faults = networkFaults(new ProxyNetwork({ api, dialled: [link] }, nodes), 2);
  return async (kind) => {
    const found: Effect = {};
    const heal = await faults[kind].inject({
      name: `${kind}-${injections++}`,
      nodes: [nodes[1]!],
      parameters: { delayMs: 10, bytesPerSecond: 1000 },
      seed: 1,
      signal: new AbortController().signal,
      struck: () => {},
      note: (finding) => Object.assign(found, finding),
    });
    return () => heal().then(() => found);
  };
}

async function findingOf(kind: LinkFaultKind, meanwhile: () => unknown): Promise<Effect> {
  const heal = await command()(kind);
  await meanwhile();
  return heal();
}

/** Sends bytes into a partition, and resolves when the proxy has had time to read them. */
async function sendIntoCut(): Promise<void> {
  const socket = connect(link.port, '127.0.0.1').on('error', () => {});
  sockets.push(socket.resume());
  await new Promise((sent) => socket.write('lost', sent));
  await afterLook();
}

const NOTHING_SENT = { noEffect: expect.stringMatching(/^nothing was sent over its links while it lasted/) };
const HIDDEN = { noEffect: expect.stringContaining('another fault had cut its links') };
const DROPPED = { effect: 'traffic on its links was dropped' };
const DELAYED = { effect: 'traffic on its links was delayed' };
const hasSs = (await readByteCounts([])) !== undefined;
const withSs = testWith('ss', hasSs);

test('bytes from before a partition are no evidence', async () => {
  await used(link.port);
  expect(await findingOf('partition', () => {})).toEqual(NOTHING_SENT);
});

test('a partition has had its effect when it has dropped what only the dialled node sent', async () => {
  await used(link.port);
  const push = () => {
    accepted.at(-1)!.write('news');
    return afterLook();
  };
  expect(await findingOf('partition', push)).toEqual(DROPPED);
});

withSs('latency has had its effect on a connection that stays open only when that was used meanwhile', async () => {
  const socket = await used(link.port);
  expect(await findingOf('latency', () => {})).toEqual(NOTHING_SENT);
  expect(await findingOf('latency', () => echo(socket))).toEqual(DELAYED);
});

test('what a partition drops is no evidence for the faults behind it', async () => {
  const inject = command();
  const latency = await inject('latency');
  const first = await inject('partition');
  const later = [await inject('partition'), await inject('bandwidth'), await command()('reset')];
  await sendIntoCut();
  const found = {
    later: await Promise.all(later.map((heal) => heal())),
    first: await first(),
    latency: await latency(),
  };
  expect(found).toEqual({ later: [HIDDEN, HIDDEN, HIDDEN], first: DROPPED, latency: HIDDEN });
});

withSs('faults that overlap a partition have the evidence from before and after it', async () => {
  const inject = command();
  const before = await inject('latency');
  await echo(await used(link.port));
  const first = await inject('partition');
  const [second, after] = [await inject('partition'), await inject('latency')];
  const found: Record<string, Effect> = { before: await before() };
  // It still waits for the proxy's counts when the second partition ends.
  const firstFinding = first();
  await until(async () => (await api.proxies())['node_0-node_1']!.toxics.length === 4);
  await afterLook();
  await sendIntoCut();
  found.second = await second();
  found.first = await firstFinding;
  await used(link.port);
  found.after = await after();
  expect(found).toEqual({ before: DELAYED, first: { noEffect: expect.any(String) }, second: DROPPED, after: DELAYED });
});

withSs('a direct connection that is idle bypasses nothing', async () => {
  const [proxied] = await Promise.all([used(link.port), used(realPort)]);
  const found = await findingOf('latency', () => Promise.all([echo(proxied), afterLook()]));
  expect(found).toEqual(DELAYED);
});

test('a heartbeat on the proxy does not hide a direct connection that is used', async () => {
  const both = await Promise.all([used(link.port), used(realPort)]);
  const talk = setInterval(() => {
    for (const socket of both) socket.write('beat');
  }, 20);
  const found = await findingOf('partition', afterLook).finally(() => clearInterval(talk));
  expect(found).toEqual({ noEffect: expect.stringContaining(`node 0 talked to node 1 directly (port ${realPort})`) });
});

test('lsof, which is asked outside Linux, names the holder of a connection', async () => {
  const { localPort } = await used(realPort);
  const found = [...(await asOnMacOs(() => readSockets([process.pid]))).values()];
  // Without lsof there is nothing to see.
  if (found.length > 0)
    expect(found).toContainEqual({
      port: localPort,
      peerHost: '127.0.0.1',
      peerPort: realPort,
      isOpen: true,
      pid: process.pid,
    });
});
