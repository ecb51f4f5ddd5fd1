// @needs kubernetes

/** What goes wrong in a real cluster: each gets a message that says what to do, and leaves nothing behind. */
import { relative } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { until } from '../../../basics/until.ts';
import { type Gameday, root } from '../../testing/cli.ts';
import { ClusterPlayground, context } from './testing/cluster.ts';

const START_MS = 300_000;
let playground: ClusterPlayground;
beforeEach(() => {
  playground = new ClusterPlayground();
});
afterEach(() => playground.remove());

async function fails(run: Gameday, code: number, message: string | RegExp) {
  const ended = await run.ended;
  expect(`${ended.stderr}${ended.stdout}`).toMatch(message);
  expect(ended.code).toBe(code);
}

const runs = async () =>
  (await playground.kubectl.list(['namespaces', '--selector=gameday/run'])).map(({ metadata }) => metadata.name);

/** The system's folder with a patch of its StatefulSet. */
function overlay(patch: object) {
  const base = relative(playground.directory, `${root}/deploy/kubernetes/systems/kv`);
  playground.file(
    'kustomization.yaml',
    JSON.stringify({
      resources: [base],
      patches: [{ target: { kind: 'StatefulSet' }, patch: JSON.stringify([patch]) }],
    }),
  );
  return playground.directory;
}

test('without --context nothing is deployed, although the current context would work', async () => {
  const before = await runs();
  await fails(
    playground.start('run', 'kv/smoke', '--backend', 'kubernetes'),
    2,
    `never uses the current context. Available contexts:`,
  );
  expect((await runs()).filter((name) => !before.includes(name))).toEqual([]);
});

test('without rights, all that are missing are listed before anything is made', async () => {
  const namespace = await playground.makeNamespace();
  await playground.actAs('view');
  await fails(
    playground.deploy('kv/smoke'),
    4,
    `you may not create, list and delete namespaces in the context ${context}: name an empty namespace`,
  );
  await fails(
    playground.deploy('kv/smoke', '--namespace', namespace),
    4,
    /you are missing permissions in the namespace.*\n +statefulsets.apps: create, .*delete/s,
  );
});

test('the role `admin` in one namespace is enough', async () => {
  const namespace = await playground.makeNamespace();
  await playground.actAs('admin');
  await fails(
    playground.deploy('kv/smoke', '--ci', '--namespace', namespace),
    0,
    'removed everything that the run created',
  );
});

test('an image that cannot be pulled', async () => {
  // The machine's own loopback, where no registry listens.
  await fails(
    playground.deploy('kv/smoke', '--image', '127.0.0.1:1/gameday:none'),
    4,
    'the image 127.0.0.1:1/gameday:none cannot be pulled: check its name',
  );
  expect(await playground.left()).toEqual([]);
});

test('a quota that is too small', async () => {
  const namespace = await playground.makeNamespace({
    apiVersion: 'v1',
    kind: 'ResourceQuota',
    metadata: { name: 'small' },
    spec: { hard: { pods: '2' } },
  });
  await fails(
    playground.deploy('kv/smoke', '--namespace', namespace),
    4,
    /the namespace's quota is too small: raise it.*\n.*limited: pods=2/,
  );
  expect(await playground.left()).toEqual([]);
});

test('machines that are too small', async () => {
  const folder = overlay({
    op: 'replace',
    path: '/spec/template/spec/containers/0/resources/requests/cpu',
    value: 5000,
  });
  await fails(
    playground.deploy('kv/smoke', '--overlay', folder, '--start-timeout', '40s'),
    4,
    /pods are ready after 40 s.*\n *the machines are full.*\n.*Insufficient cpu/,
  );
  expect(await playground.left()).toEqual([]);
});

test('a node that ends at its start', async () => {
  const folder = overlay({
    op: 'add',
    path: '/spec/template/spec/containers/0/env',
    value: [{ name: 'GAMEDAY_SECRET', value: 'short' }],
  });
  await fails(
    playground.deploy('kv/smoke', '--overlay', folder),
    4,
    /exits during startup.*\n.*exited with code 1: error: the Secret gameday needs/,
  );
});

test("a namespace with somebody's service is not touched", async () => {
  const namespace = await playground.makeNamespace({
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name: 'shop' },
    spec: { clusterIP: 'None' },
  });
  await fails(
    playground.deploy('kv/smoke', '--namespace', namespace),
    4,
    `the namespace ${namespace} is in use by service/shop: name an empty one`,
  );
  expect((await playground.kubectl.list(['services,pods,secrets'])).map(({ metadata }) => metadata.name)).toEqual([
    'shop',
  ]);
});

test('an object of the same name is neither changed nor removed', async () => {
  const namespace = await playground.makeNamespace({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'gameday' },
    data: { mine: 'yes' },
  });
  await fails(playground.deploy('kv/smoke', '--namespace', namespace), 4, /is in use.*gameday/);
  expect(await playground.kubectl.get('configmap', 'gameday')).toHaveProperty('data', { mine: 'yes' });
  expect(await playground.kubectl.list(['pods,secrets'])).toEqual([]);
});

test.each(['pods in the namespace', 'running for'])('Ctrl-C after "%s" removes everything', async (moment) => {
  const run = playground.deploy('kv/leader-kill');
  await run.says(moment, START_MS);
  run.signal('SIGINT');
  await fails(
    run,
    130,
    /removed everything that the run created|Kubernetes is still removing .*kubectl --context \S+ delete namespace gameday-/,
  );
  expect(run.said).not.toContain('by force');
  await until(async () => (await playground.left()).length === 0, { withinMs: 120_000, everyMs: 1000 });
});

test.each(['in the namespace', 'running for'])('after `kill -9` at "%s", everything is removed', async (moment) => {
  const run = playground.deploy('kv/smoke', '--ci');
  await run.says(moment, START_MS);
  const left = () => playground.left();
  await until(async () => (await left()).includes('Pod/runner'), { withinMs: START_MS, everyMs: 500 });
  run.signal('SIGKILL');
  await until(async () => (await left()).length === 0, { withinMs: 120_000, everyMs: 1000 });
  expect((await playground.run('down', '--all')).code).toBe(0);
  expect(playground.record().kubernetes!.cleanUp).toBeUndefined();
});
