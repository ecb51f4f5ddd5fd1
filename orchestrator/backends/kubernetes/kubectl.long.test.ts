// @needs quiet-machine kubectl

/** What needs kubectl, and no cluster. */
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { obtain } from '../../../tools/obtain.ts';
import { Playground } from '../../testing/cli.ts';

const playground = new Playground();
const requests: string[] = [];
// `/old` and `/locked` stand for two clusters.
const server = createServer(({ url = '' }, response) => {
  requests.push(url);
  response.writeHead(url.startsWith('/locked') ? 401 : 200).end('{"gitVersion":"v1.27.3-eks-1"}');
});

beforeAll(async () => {
  await obtain(['kubectl']);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const here = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const servers = Object.entries({
    production: `${here}/production`,
    old: `${here}/old`,
    locked: `${here}/locked`,
    gone: 'http://127.0.0.1:1',
  });
  const config = {
    apiVersion: 'v1',
    kind: 'Config',
    'current-context': 'production',
    clusters: servers.map(([name, server]) => ({ name, cluster: { server } })),
    contexts: servers.map(([name]) => ({ name, context: { cluster: name } })),
  };
  playground.environment.KUBECONFIG = join(playground.directory, 'kubeconfig');
  writeFileSync(playground.environment.KUBECONFIG, JSON.stringify(config));
});

afterAll(async () => {
  server.close();
  await playground.remove();
});

test.each([
  [
    [],
    2,
    'name the cluster with --context: Gameday never uses the current context. Available contexts: gone, locked, old, production',
  ],
  [['--context', ''], 2, 'unknown context ""'],
  [['--context', 'productio'], 2, 'unknown context "productio"'],
  [['--context', 'gone'], 4, 'the cluster of the context gone does not answer: check that it is running'],
  [['--context', 'locked'], 4, 'did not accept your credentials: log in again'],
  [['--context', 'old'], 4, 'the cluster runs Kubernetes v1.27.3-eks-1: Gameday needs 1.30 or later'],
])('%j sends nothing to the current context', async (words, code, message) => {
  const ended = await playground.run('run', 'kv/smoke', '--backend', 'kubernetes', '--image', 'g', ...words);
  expect(ended).toMatchObject({ code, stderr: expect.stringContaining(message) });
  expect(requests.filter((url) => url.startsWith('/production'))).toEqual([]);
});

test('without a kubeconfig it says how to get a cluster', async () => {
  const bare = new Playground();
  bare.environment.KUBECONFIG = join(bare.directory, 'none');
  const { code, stderr } = await bare
    .run('run', 'kv/smoke', '--backend', 'kubernetes', '--context', 'a')
    .finally(() => bare.remove());
  expect({ code, stderr }).toEqual({ code: 2, stderr: expect.stringContaining('kubectl has no cluster configured') });
});

test.each([
  ['systems/kv', 0, /^$/],
  ['systems/graph', 2, /it has no StatefulSet kv/],
  ['none', 2, /expected a chart, a kustomization or manifests, or one of 10k/],
])('check builds the overlay %s, without a cluster', async (name, code, output) => {
  const overlay = join(import.meta.dirname, '../../../deploy/kubernetes', name);
  requests.length = 0;
  const ended = await playground.run('check', 'kv/smoke', '--backend', 'kubernetes', '--overlay', overlay);
  expect({ ...ended, requests }).toMatchObject({ code, stdout: expect.stringMatching(output), requests: [] });
});
