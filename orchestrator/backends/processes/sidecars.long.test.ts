/** Sidecars, with real processes. */

import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { System } from '../../../api/system.ts';
import { until } from '../../../basics/until.ts';
import { endLeftovers, findLeftovers } from '../../programs/process/leftovers.ts';
import { freePort } from '../../programs/process/ports.ts';
import { isStopped, readProcess } from '../../programs/process/process_table.ts';
import { identify } from '../../programs/process/process_tree.ts';
import type { RegisteredProcess } from '../../programs/process/registry.ts';
import { StandingClusters } from '../../standing/clusters.ts';
import { ShortClusters } from './testing/short_cluster.ts';

const WATCHED: Partial<System> = { sidecars: { watch: () => ['sh', '-c', 'echo watching; exec sleep 600'] } };

let clusters: ShortClusters;
beforeEach(() => {
  clusters = new ShortClusters();
});
afterEach(() => clusters.remove());

function sidecarIn(processes: readonly RegisteredProcess[] = clusters.registry.processes): number {
  const found = processes.filter(({ name }) => name === 'watch of node 0');
  expect(found).toHaveLength(1);
  return found[0]!.pid;
}

test('a sidecar has its own log, and is paused, killed, started and stopped with its node', async () => {
  const ended: string[] = [];
  const cluster = await clusters.start(WATCHED, { onUnexpectedExit: ({ name }) => ended.push(name) });
  const node = cluster.nodes[0]!;
  const first = sidecarIn();
  await until(() => clusters.read('logs/node_0.watch.log') === 'watching\n');
  await node.pause();
  expect(isStopped(readProcess(first)!)).toBe(true);
  await node.resume();
  expect(isStopped(readProcess(first)!)).toBe(false);
  await node.kill();
  expect([identify(first), node.member.affected]).toEqual([undefined, 2]);
  await node.start();
  const second = sidecarIn();
  await cluster.stop(60_000);
  expect([identify(second), clusters.registry.processes, ended]).toEqual([undefined, [], []]);
});

test('one that dies is reported and makes its node not ready; one whose node dies goes on', async () => {
  const ended: string[] = [];
  const { nodes } = await clusters.start(WATCHED, { count: 2, onUnexpectedExit: ({ name }) => ended.push(name) });
  process.kill(sidecarIn(), 'SIGKILL');
  await until(() => ended.length === 1);
  expect(await nodes[0]!.isReady()).toBe(false);
  expect(await nodes[0]!.readiness()).toBe('its sidecar watch was ended by SIGKILL');
  process.kill(nodes[1]!.pid, 'SIGKILL');
  await until(() => ended.length === 2);
  expect(ended).toEqual(['watch of node 0', 'node 1']);
  const [survivor] = nodes[1]!.processIds();
  expect(identify(survivor!)).toBeDefined();
  await nodes[1]!.start();
  expect(identify(survivor!)).toBeUndefined();
});

test.each([
  [
    ['sh', '-c', 'echo invalid option; exit 2'],
    /^watch of node 0 exited with code 2 .*: invalid option\n.*node_0\.watch\.log$/,
  ],
  [['no-such-exporter'], /^cannot start watch of node 0: "no-such-exporter" was not found/],
])('%j fails the start, and nothing is left', async (command, message) => {
  const start = clusters.start({ start: () => ['sleep', 600], sidecars: { watch: () => command } });
  await expect(start).rejects.toThrow(message);
  expect(clusters.registry.processes).toEqual([]);
});

test('a later command finds the sidecars that `up` left running', async () => {
  const standing = new StandingClusters(clusters.directory);
  const manifest = clusters.manifest(WATCHED);
  const home = clusters.directory;
  const { signal } = new AbortController();
  await standing.up({ manifest, home, count: 1, firstPort: await freePort(), signal, onReady: () => undefined });
  const attached = () => standing.attach(manifest, home)!.cluster.nodes[0]!;
  const first = sidecarIn(standing.running('short'));
  await attached().pause();
  expect(isStopped(readProcess(first)!)).toBe(true);
  await attached().resume();
  const node = attached();
  await node.kill();
  expect(identify(first)).toBeUndefined();
  await node.start();
  const second = sidecarIn(standing.running('short'));
  await endLeftovers(findLeftovers(home).leftovers, 0);
  expect(identify(second)).toBeUndefined();
});
