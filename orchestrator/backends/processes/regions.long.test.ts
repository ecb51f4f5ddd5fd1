// @needs toxiproxy-server nats-server

import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { PROJECT_ROOT } from '../../../basics/installation.ts';
import { until } from '../../../basics/until.ts';
import { obtain } from '../../../tools/obtain.ts';
import { Systems } from '../../inputs/manifest/systems.ts';
/** Between NATS servers of several regions stand proxies. Servers tell each other their addresses unless they are told not to, and would connect past them. */
import type { NodeProcess } from '../../programs/process/adopted.ts';
import { Child } from '../../programs/process/child.ts';
import { ProcessRegistry } from '../../programs/process/registry.ts';
import { startToxiproxy, type ToxiproxyApi } from '../../programs/toxiproxy.ts';
import { ProcessCluster } from './cluster.ts';

let directory: string;
let child: NodeProcess | undefined;
let cluster: ProcessCluster | undefined;
let api: ToxiproxyApi;

beforeAll(async () => {
  const tools = await obtain(['toxiproxy-server', 'nats-server']);
  directory = mkdtempSync(join(tmpdir(), 'gameday-regions-'));
  const file = join(directory, 'processes.json');
  const registry = new ProcessRegistry({ file, runId: 'regions', runDirectory: directory });
  ({ child, api } = await startToxiproxy(tools.get('toxiproxy-server')!.path, directory, (options) =>
    Child.start(options, registry),
  ));
  mkdirSync(join(directory, 'nodes'));
  cluster = await ProcessCluster.start({
    manifest: await (await Systems.project(PROJECT_ROOT)).manifest('counter'),
    count: 1,
    backing: 3,
    registry,
    home: resolve(import.meta.dirname, '../../..'),
    dataDirectory: join(directory, 'nodes'),
    logDirectory: join(directory, 'logs'),
    readyTimeoutMs: 30_000,
    tools: { 'nats-server': tools.get('nats-server')!.path },
    signal: new AbortController().signal,
    onReady: () => {},
    onUnexpectedExit: () => {},
    openLinks: (ways) => api.openLinks(ways),
  });
});

afterAll(async () => {
  await cluster?.stop(5000);
  await child?.stop(2000);
  rmSync(directory, { recursive: true, force: true });
});

interface Route {
  readonly remote_name: string;
  readonly port: number;
}

/** What a server says of its connections to others. */
async function routes(server: number): Promise<Route[]> {
  const { host, ports } = cluster!.backing[server]!.place;
  const answer = await fetch(`http://${host}:${ports.monitor}/routez`);
  return ((await answer.json()) as { routes?: Route[] }).routes ?? [];
}

const others = async (server: number) =>
  [...new Set((await routes(server)).map(({ remote_name }) => remote_name))].sort();

test('servers reach each other through the proxies only, and not at all when those are closed', async () => {
  const proxies = Object.values(await api.proxies());
  const direct = cluster!.backing.map(({ place }) => place.ports.route);
  for (const server of [0, 1, 2]) {
    expect(await others(server)).toEqual(['nats_0', 'nats_1', 'nats_2'].filter((name) => name !== `nats_${server}`));
    // Of a connection that it has dialled this is where it leads.
    for (const { port } of await routes(server)) expect(direct).not.toContain(port);
  }
  const routePort = cluster!.backing[0]!.place.ports.route;
  const around = proxies.filter(
    ({ name, upstream }) => name.startsWith('node_1-') || upstream.endsWith(`:${routePort}`),
  );
  expect(around).toHaveLength(4);
  const set = (enabled: boolean) =>
    Promise.all(
      around.map(({ name }) =>
        fetch(`${api.url}/proxies/${name}`, { method: 'POST', body: JSON.stringify({ enabled }) }),
      ),
    );
  await set(false);
  const isCutOff = async () => (await others(0)).length === 0 && (await others(1)).length === 1;
  await until(isCutOff, { what: 'the servers to notice the closed routes' });
  // Three times as long as a server waits before it dials again.
  for (const end = performance.now() + 3000; performance.now() < end; await delay(100)) {
    expect(await others(0)).toEqual([]);
    expect(await others(1)).toEqual(['nats_2']);
  }
  await set(true);
  await until(async () => (await others(0)).length === 2, { what: 'routes after the heal' });
});
