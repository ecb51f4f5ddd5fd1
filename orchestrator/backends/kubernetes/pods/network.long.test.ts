// @needs kubernetes

/** The filter in real pods: one client, and two servers behind a Service. kubectl stands in for the runner's client of the API. */

import type { ChildProcess } from 'node:child_process';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Pod, Service } from 'kubernetes-types/core/v1.d.ts';
import { until } from '../../../../basics/until.ts';
import type { LinkRule, Network } from '../../../members/network.ts';
import type { Named } from '../../../model/kubernetes.ts';
import { obtainFilters } from '../filters.ts';
import { STOCK_IMAGES } from '../stock_images.ts';
import { ClusterPlayground, context } from '../testing/cluster.ts';
import type { Api } from './api.ts';
import { openNetwork } from './network.ts';
import type { PodCopy } from './pod_copy.ts';
import { Watched } from './watched.ts';

const NAMES = ['client', 'first', 'second'];
const [CLIENT, FIRST, SECOND, OPERATED] = [0, 1, 2, 3];
const SERVER = `net.createServer({ allowHalfOpen: true }, (socket) => socket.on('error', () => {}).on('end', () => socket.end(os.hostname())).resume()).listen(80)`;
/** Opens connections at once, sends bytes over each, and prints who has answered after how many milliseconds. */
const CALLER = `const [host, count, bytes, limit] = process.argv.slice(1);
const call = () => new Promise((resolve) => {
  const begun = performance.now();
  setTimeout(resolve, limit, { by: 'nobody' });
  net.connect(80, host).end(Buffer.alloc(+bytes)).on('data', (by) => resolve({ by: String(by), ms: performance.now() - begun }));
});
Promise.all(Array.from({ length: count }, call)).then((answers) => process.stdout.write(JSON.stringify(answers), () => process.exit()));`;

const playground = new ClusterPlayground();
const { kubectl } = playground;
const ended = new AbortController();
const { signal } = ended;
const filters: ChildProcess[] = [];
let network: Network;
let pods: Watched<Pod>;
let service: string;

function pod(name: string) {
  const securityContext = { capabilities: { drop: ['ALL'], add: ['NET_ADMIN', 'NET_RAW'] } };
  const sidecar = { name: 'gameday', image: STOCK_IMAGES.sidecar, args: ['sleep', '999'], restartPolicy: 'Always' };
  const main = {
    name: 'main',
    image: STOCK_IMAGES.node,
    args: ['-e', SERVER],
    ports: [{ name: 'calls', containerPort: 80 }],
  };
  const spec = {
    terminationGracePeriodSeconds: 0,
    initContainers: [{ ...sidecar, securityContext }],
    containers: [{ ...main, readinessProbe: { tcpSocket: { port: 80 }, periodSeconds: 1 } }],
  };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { isServer: String(name === 'first' || name === 'second') } },
    spec,
  };
}

const start = (...words: string[]) =>
  spawn('kubectl', ['--context', context, '--namespace', kubectl.namespace, ...words], { env: process.env, signal }).on(
    'error',
    () => {},
  );
const raw = (path: string) => ['get', '--raw', `/api/v1/namespaces/${kubectl.namespace}/${path}`];
const api = {
  ask: async (path: string) => JSON.parse(await kubectl.run(raw(path))),
  open: async (path: string) => start(...raw(path)).stdout,
  async exec(name: string, container: string, words: string[]) {
    const child = start('exec', '--stdin', name, '--container', container, '--', ...words);
    if (words.length === 1) filters.push(child);
    const { stdin, stdout, stderr } = child;
    return {
      stdin,
      stdout,
      stderr,
      exitCode: once(child, 'close').then(
        ([code]) => code,
        () => undefined,
      ),
    };
  },
} as unknown as Api;

const podOf = (name: string) => pods.all.find(({ metadata }) => metadata.name === name);
const addressOf = (name: string) => podOf(name)!.status!.podIP!;
const untilReady = () => kubectl.run(['wait', 'pods', '--all', '--for=condition=Ready', '--timeout=90s']);

async function call(host: string, { count = 24, bytes = 1, limitMs = 20_000 } = {}) {
  const words = ['node', '-e', CALLER, ...[host, count, bytes, limitMs].map(String)];
  const answers: { by: string; ms: number }[] = JSON.parse(
    await kubectl.run(['exec', 'client', '-c', 'main', '--', ...words]),
  );
  const fastest = (name: string) => Math.min(...answers.filter(({ by }) => by === name).map(({ ms }) => ms));
  return { by: [...new Set(answers.map(({ by }) => by))].sort(), fastest };
}

/** Strikes what the client sends to the servers. */
function strike(kind: LinkRule['kind'], servers: readonly number[], parameters: LinkRule['parameters'] = {}) {
  const links = servers.map((to) => ({ from: CLIENT, to }));
  return network.set({ name: `${kind}-${servers.length}`, kind, links, parameters, cutOff: [], seed: 0, signal });
}

beforeAll(async () => {
  const spec = { selector: { isServer: 'true' }, ports: [{ port: 80, targetPort: 'calls' }] };
  await kubectl.run(['create', 'namespace', kubectl.namespace]);
  await kubectl.create([{ apiVersion: 'v1', kind: 'Service', metadata: { name: 'servers' }, spec } as Named<Service>]);
  await until(() => kubectl.get('serviceaccount', 'default'), { what: 'the service account' });
  await kubectl.create(NAMES.map(pod));
  await untilReady();
  service = await kubectl.run(['get', 'service/servers', '--output=jsonpath={.spec.clusterIP}']);
  pods = await Watched.open<Pod>(api, 'pods', signal);
  const members = [...NAMES, 'operated'].map((label) =>
    Object.defineProperty({ label, workload: label }, 'pod', { get: () => podOf(label) }),
  );
  const order = { filters: await obtainFilters(kubectl, { signal, emit: () => {} }) };
  network = (await openNetwork({ api, pods, members, order, signal } as unknown as PodCopy))!;
}, 240_000);

afterAll(() => {
  ended.abort();
  return playground.remove();
});

describe.each([
  ['one server', [FIRST]],
  ['both servers', [FIRST, SECOND]],
])('towards %s', (_, servers) => {
  const spared = servers.includes(SECOND) ? [] : ['second'];

  test('a latency holds each packet once, by either address', async () => {
    const lift = await strike('latency', servers, { delayMs: 500 });
    const [direct, shared] = [await call(addressOf('first')), await call(service)];
    await lift();
    // The client sends twice before it has the answer.
    for (const { fastest } of [direct, shared]) expect(Math.floor(fastest('first') / 1000)).toBe(1);
    expect(Math.floor(shared.fastest('second') / 1000)).toBe(spared.length > 0 ? 0 : 1);
  });

  test.each([
    ['partition', {}],
    ['packet_loss', { probability: 1 }],
  ] as const)('a %s drops by either address, and heals', async (kind, parameters) => {
    const lift = await strike(kind, servers, parameters);
    expect((await call(addressOf('first'), { limitMs: 900 })).by).toEqual(['nobody']);
    expect((await call(service, { limitMs: 900 })).by).toEqual(['nobody', ...spared]);
    expect(await lift()).toEqual({ packets: expect.any(Number), gaps: [] });
    expect((await call(service)).by).toEqual(['first', 'second']);
  });

  test('a bandwidth limit lets all through, at its rate', async () => {
    const lift = await strike('bandwidth', servers, { bytesPerSecond: 200_000 });
    const { by, fastest } = await call(addressOf('first'), { count: 1, bytes: 600_000 });
    await lift();
    expect(by).toEqual(['first']);
    expect(fastest('first')).toBeGreaterThan(2000);
  });
});

test('a new pod gets the rules, and a partition that it has escaped is no evidence', async () => {
  const lift = await strike('partition', [FIRST]);
  await kubectl.run(['delete', 'pod/first']);
  await kubectl.create([pod('first')]);
  await untilReady();
  await (await strike('latency', [], {}))();
  expect((await call(service, { limitMs: 900 })).by).not.toContain('first');
  await expect(lift()).rejects.toThrow('first restarted and was briefly not cut off');
});

test('a fault is refused if it needs the filter of a pod without a sidecar', async () => {
  const { spec, ...rest } = pod('operated');
  await kubectl.create([{ ...rest, spec: { ...spec, initContainers: [] } } as Named<Pod>]);
  await until(() => podOf('operated'), { what: 'the pod' });
  await expect(strike('latency', [OPERATED], { delayMs: 1 })).rejects.toThrow("operated is an operator's pod");
  await (await strike('partition', [OPERATED]))();
  await kubectl.run(['delete', 'pod/operated']);
});

test('all faults heal when the runner dies', async () => {
  await strike('partition', [FIRST, SECOND]);
  await strike('packet_loss', [FIRST], { probability: 1 });
  for (const filter of filters) filter.kill('SIGKILL');
  expect((await call(service)).by).toEqual(['first', 'second']);
});
