// @needs toxiproxy-server

import { mkdtempSync, rmSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, afterEach, beforeAll, describe, expect, test } from '@jest/globals';
import type { LinkFaultKind, LinkPlan } from '../../../../api/system.ts';
import { until } from '../../../../basics/until.ts';
import { obtain } from '../../../../tools/obtain.ts';
import { networkFaults } from '../../../faults/network/faults.ts';
import type { Heal, Strike } from '../../../faults/types.ts';
import type { ClusterNode } from '../../../members/types.ts';
import type { FaultParameters } from '../../../model/scenario.ts';
import { Child } from '../../../programs/process/child.ts';
import { ProcessRegistry } from '../../../programs/process/registry.ts';
import { startToxiproxy, type Toxiproxy, type ToxiproxyApi } from '../../../programs/toxiproxy.ts';
/** What the proxies do to bytes, proven on three servers that echo: the faults of links need no system under test. */
import { loopbackNetwork } from './loopback.ts';
import { ProxyNetwork } from './proxies.ts';

const SILENCE_MS = 1000;

/** Counts what it is sent, and sends it back. */
class EchoServer {
  received = 0;
  readonly #sockets = new Set<Socket>();
  readonly #server: Server = createServer((socket) => {
    this.#sockets.add(socket);
    socket.on('error', () => {});
    socket.on('data', (bytes) => {
      this.received += bytes.length;
      socket.write(bytes);
    });
  });

  async listen(): Promise<number> {
    await new Promise<void>((resolve) => this.#server.listen(0, '127.0.0.1', resolve));
    return (this.#server.address() as AddressInfo).port;
  }

  close(): void {
    for (const socket of this.#sockets) socket.destroy();
    this.#server.close();
  }
}

const servers = [new EchoServer(), new EchoServer(), new EchoServer()];
const nodes = [0, 1, 2].map((index) => ({ index }) as ClusterNode);
const dialled = [0, 1, 2].flatMap((from) => [0, 1, 2].filter((to) => to !== from).map((to) => ({ from, to })));
let directory: string;
let child: Toxiproxy['child'];
let api: ToxiproxyApi;
let links: readonly LinkPlan[];
let heals: Heal[] = [];

beforeAll(async () => {
  const tools = await obtain(['toxiproxy-server']);
  directory = mkdtempSync(join(tmpdir(), 'gameday-links-'));
  const registry = new ProcessRegistry({
    file: join(directory, 'processes.json'),
    runId: 'links',
    runDirectory: directory,
  });
  ({ child, api } = await startToxiproxy(tools.get('toxiproxy-server')!.path, directory, (options) =>
    Child.start(options, registry),
  ));
  const ports = await Promise.all(servers.map((server) => server.listen()));
  links = await api.openLinks(dialled.map(({ from, to }) => ({ from, to, address: `127.0.0.1:${ports[to]}` })));
});

afterEach(async () => {
  await Promise.all(heals.map((heal) => heal()));
  heals = [];
});

afterAll(async () => {
  await child?.stop(2000);
  for (const server of servers) server.close();
  rmSync(directory, { recursive: true, force: true });
});

async function inject(kind: LinkFaultKind, target: Partial<Strike>, parameters: FaultParameters = {}): Promise<Heal> {
  const fault = networkFaults(new ProxyNetwork({ api, dialled: links }, []), 3)[kind];
  expect(fault.available()).toBe(true);
  // As in an interrupted run, the heal waits for no evidence: `traffic.long.test.ts` is about that.
  const signal = AbortSignal.abort();
  const heal = await fault.inject({
    name: `${kind}-test`,
    nodes: [],
    parameters,
    seed: 11,
    signal,
    struck: () => {},
    note: () => {},
    ...target,
  });
  // Each heal is called once, by the test or after it.
  const once = () => {
    heals = heals.filter((other) => other !== once);
    return heal();
  };
  heals.push(once);
  return once;
}

function dial(from: number, to: number): Socket {
  const link = links.find((candidate) => candidate.from === from && candidate.to === to)!;
  return connect(link.port, link.host).on('error', () => {});
}

/** Milliseconds until `bytes` bytes have come back, or what happened instead. */
async function echo(from: number, to: number, bytes = 4, timeoutMs = SILENCE_MS): Promise<number | string> {
  const socket = dial(from, to);
  const started = performance.now();
  const result = new Promise<number | string>((resolve) => {
    let got = 0;
    socket.on('data', (data) => {
      got += data.length;
      if (got >= bytes) resolve(performance.now() - started);
    });
    socket.on('error', (error: NodeJS.ErrnoException) => resolve(error.code ?? 'error'));
    socket.on('close', () => resolve('closed'));
  });
  socket.write(Buffer.alloc(bytes, 'x'));
  const outcome = await Promise.race([result, delay(timeoutMs, 'silence', { ref: false })]);
  socket.destroy();
  return outcome;
}

/** Who hears whom: each ordered pair, on connections that either side dialled. */
async function reach(): Promise<string[]> {
  const pairs = [0, 1, 2].flatMap((from) => [0, 1, 2].filter((to) => to !== from).map((to) => ({ from, to })));
  const answers = await Promise.all(
    pairs.map(async ({ from, to }) => ((await echo(from, to)) === 'silence' ? [] : [`${from}-${to}`])),
  );
  return answers.flat();
}

/** Links on which a toxic slows bytes down. */
async function slowed(): Promise<string[]> {
  const proxies = Object.values(await api.proxies());
  return links
    .filter(({ port }) => proxies.some(({ listen, toxics }) => listen.endsWith(`:${port}`) && toxics.length > 0))
    .map(({ from, to }) => `${from}-${to}`);
}

const ALL = ['0-1', '0-2', '1-0', '1-2', '2-0', '2-1'];

describe('links', () => {
  test('a partition lets no byte pass, and the heal lets all pass again', async () => {
    expect(await reach()).toEqual(ALL);
    const open = dial(1, 0);
    await new Promise((resolve) => open.once('connect', resolve));
    const before = servers.map((server) => server.received);
    const heal = await inject('partition', { nodes: [nodes[0]!] });
    open.write('nobody hears this');
    expect(await reach()).toEqual(['1-2', '2-1']);
    expect(servers[0]!.received).toBe(before[0]!);
    await heal();
    expect(await reach()).toEqual(ALL);
    expect(Object.values(await api.proxies()).flatMap(({ toxics }) => toxics)).toEqual([]);
    open.destroy();
  });

  test.each([
    // What node 0 sends is lost: others' bytes arrive at it, its own arrive nowhere.
    ['out', (received: number[]) => received[0]! > 0 && received[1] === 0 && received[2] === 0],
    ['in', (received: number[]) => received[0] === 0 && received[1]! > 0 && received[2]! > 0],
  ] as const)('a one-way partition (%s) lets bytes pass the other way only', async (direction, expected) => {
    await inject('partition', { nodes: [nodes[0]!] }, { direction });
    const before = servers.map((server) => server.received);
    const answers = await Promise.all([echo(0, 1), echo(0, 2), echo(1, 0), echo(2, 0)]);
    const received = servers.map((server, index) => server.received - before[index]!);
    expect(answers).toEqual(['silence', 'silence', 'silence', 'silence']);
    expect({ received, isExpected: expected(received) }).toMatchObject({ isExpected: true });
    expect(await echo(1, 2)).toEqual(expect.any(Number));
  });

  test('groups are cut from each other, and from nobody of their own', async () => {
    await inject('partition', { nodes, groups: [[0], [1, 2]] });
    expect(await reach()).toEqual(['1-2', '2-1']);
  });

  test('latency is added each way, on the links of the target only', async () => {
    await inject('latency', { nodes: [nodes[2]!] }, { delayMs: 80, jitterMs: 10 });
    expect(await echo(0, 2)).toBeGreaterThanOrEqual(2 * 70 - 1);
    expect(await echo(2, 1)).toBeGreaterThanOrEqual(2 * 70 - 1);
    expect(await slowed()).toEqual(['0-2', '1-2', '2-0', '2-1']);
  });

  test('bandwidth is a limit on what passes', async () => {
    await inject('bandwidth', { nodes: [nodes[1]!] }, { bytesPerSecond: 20_000, direction: 'in' });
    expect(await echo(0, 1, 10_000, 5000)).toBeGreaterThan(400);
    expect(await slowed()).toEqual(['0-1', '1-0', '1-2', '2-1']);
  });

  test('a reset closes connections and resets new ones', async () => {
    const open = dial(0, 1);
    await new Promise((resolve) => open.once('connect', resolve));
    const closed = new Promise((resolve) => open.once('close', () => resolve('closed')));
    await inject('reset', { nodes: [nodes[1]!] });
    open.write('x');
    expect(await Promise.race([closed, delay(SILENCE_MS, 'open', { ref: false })])).toBe('closed');
    expect(await echo(0, 1)).toMatch(/ECONNRESET|closed/);
    expect(await echo(0, 2)).toEqual(expect.any(Number));
  });

  test('a stall holds data back and loses none: a share of the time, in order', async () => {
    const socket = dial(0, 1);
    const arrivals: number[] = [];
    let got = '';
    socket.on('data', (bytes) => {
      for (let i = 0; i < bytes.length; i += 1) arrivals.push(performance.now());
      got += bytes.toString();
    });
    const heal = await inject('stall', { nodes: [nodes[1]!] }, { probability: 0.3, delayMs: 100, direction: 'in' });
    const sent: number[] = [];
    for (let i = 0; i < 100; i += 1) {
      socket.write(String(i % 10));
      sent.push(performance.now());
      await delay(20);
    }
    await heal();
    await until(() => arrivals.length === 100);
    socket.destroy();
    expect(got).toBe('0123456789'.repeat(10));
    const held = sent.filter((at, index) => arrivals[index]! - at > 25).length;
    // The seed decides which of some twenty pieces are held.
    expect(held).toBeGreaterThan(5);
  });

  test('a stall that never happened is said so', async () => {
    const heal = await inject('stall', { nodes: [nodes[1]!] }, { probability: 1e-9 });
    await expect(heal()).rejects.toThrow('no connection was stalled');
  });

  test('faults overlap on one link and are healed in any order', async () => {
    const latency = await inject('latency', { nodes: [nodes[0]!], name: 'slow' }, { delayMs: 50 });
    const partition = await inject('partition', { nodes: [nodes[0]!], name: 'cut' });
    await Promise.all([echo(0, 1), echo(1, 0)]);
    await latency();
    expect(await echo(0, 1)).toBe('silence');
    await partition();
    expect(await reach()).toEqual(ALL);
  });

  test('without proxies a fault of links is not available, and says what to do', async () => {
    const fault = networkFaults('gameday up kv --links', 3).partition;
    expect(fault.available()).toBe('gameday up kv --links');
  });
});

test('a Toxiproxy that ends in the middle of a run ends the run: what is cut off then is no fault of the nodes', async () => {
  const network = loopbackNetwork({ all: [], plan: { links } as never }, {} as never, { child, api });
  network.assertWorking!();
  process.kill(child.pid, 'SIGKILL');
  await until(() => child.status !== undefined);
  expect(() => network.assertWorking!()).toThrow('toxiproxy was ended by SIGKILL during the run');
});
