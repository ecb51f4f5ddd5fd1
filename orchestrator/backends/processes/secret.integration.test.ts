import { statSync } from 'node:fs';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { System } from '../../../api/system.ts';
import { until } from '../../../basics/until.ts';
import { inData, ShortClusters, server } from './testing/short_cluster.ts';

let clusters: ShortClusters;
beforeEach(() => {
  clusters = new ShortClusters();
});
afterEach(() => clusters.remove());

test('set-up, server and sidecar get one secret, which stays with the data and is closed to other users', async () => {
  const system: Partial<System> = {
    setUp: (node, { secret }) => [{ command: inData(node, 'printf $S >set-up'), environment: { S: secret } }],
    start: ({ ports }, { secret }) => ({ command: server(ports.http), files: { server: secret! } }),
    sidecars: {
      side: (_, { secret }) => ({ command: ['sh', '-c', 'printf $S; sleep 600'], environment: { S: secret } }),
    },
  };
  const first = await clusters.start(system);
  const { secret } = first.plan;
  expect(secret).toMatch(/^\w{40}$/);
  await until(() => clusters.read('logs/node_0.side.log') !== '');
  for (const file of ['nodes/node_0/set-up', 'nodes/node_0/server', 'logs/node_0.side.log'])
    expect(clusters.read(file)).toBe(secret);
  for (const name of ['nodes/.gameday-secret', 'nodes/node_0', 'logs/node_0.log', 'logs/node_0.side.log'])
    expect([name, statSync(clusters.path(name)).mode & 0o077]).toEqual([name, 0]);
  await first.stop(0);
  expect((await clusters.start(system)).plan.secret).toBe(secret);
  expect((await clusters.start({}, { dataDirectory: clusters.path('others') })).plan.secret).not.toBe(secret);
});

test('a command line with the secret is refused', async () => {
  const start: System['start'] = ({ ports }, { secret }) => [...server(ports.http), '--', `--password=${secret}`];
  await expect(clusters.start({ start })).rejects.toThrow('the command line of node 0 has `plan.secret`');
});

test('the error of a node that has logged the secret does not show it', async () => {
  const start: System['start'] = (_, { secret }) => ({
    command: ['sh', '-c', 'echo "error: bad password $S"; exit 1'],
    environment: { S: secret },
  });
  await expect(clusters.start({ start })).rejects.toThrow('bad password REDACTEDXXX');
  expect(statSync(clusters.path('nodes/node_0')).mode & 0o077).toBe(0);
});
