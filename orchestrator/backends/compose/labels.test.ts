/** The form with labels, and what Docker is asked to do for a fault. A script stands in for `docker`. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, jest, test } from '@jest/globals';
import type { SystemManifest } from '../../../api/system.ts';
import { labelledTargets, readLabelledLayout } from '../../inputs/compose/labels.ts';
import { dockerError } from '../../programs/docker.ts';
import { ownPublications } from './addresses.ts';
import { ContainerNode, type ContainerOptions } from './container_node.ts';
import { OutsideNames } from './gateway/names.ts';
import { OwnMounts } from './mounts/own_mounts.ts';
import { withContainers } from './named_services.ts';
import { ownCopy } from './own_copy.ts';

const PATH = process.env.PATH;
const groups = { nats: { takesLoad: false }, node: { takesLoad: true } };
const manifest = { name: 'kv', start: () => ({}), groups } as unknown as SystemManifest;
let directory: string;

/** Writes down what it is asked, and answers with the file that has the name of its first word. */
const DOCKER = `#!/bin/sh
[ "$1" = events ] || echo "$*" >> "$(dirname "$0")/asked"
cat "$(dirname "$0")/$1" 2>/dev/null || true
`;

const answer = (word: string, text: string) => writeFileSync(join(directory, word), text);
const asked = () => readFileSync(join(directory, 'asked'), 'utf8').trim().split('\n');

const labelled = (label: string, number: string, published?: string) => ({
  labels: { 'gameday.system': 'kv', [`gameday.${label}`]: number },
  ports: [{ target: 8080, ...(published === undefined ? {} : { published, host_ip: '127.0.0.1' }) }],
  networks: { clients: null, peers: { aliases: [`kv-${number}.peer`], ipv4_address: `10.9.0.1${number}` } },
});

function describe(services: object): void {
  const peers = {
    name: 'loom',
    ipam: { config: [{ subnet: '10.9.0.0/24' }] },
  };
  answer('compose', JSON.stringify({ name: 'x', services, networks: { clients: { name: 'x_clients' }, peers } }));
}

async function copyOf(services: object) {
  describe(services);
  const layout = await readLabelledLayout(manifest, directory);
  return ownCopy({ name: 'copy', layout, names: new OutsideNames(), mounts: new OwnMounts(layout, directory) });
}

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'gameday-compose-'));
  writeFileSync(join(directory, 'docker'), DOCKER, { mode: 0o755 });
  jest.replaceProperty(process.env, 'PATH', `${directory}:${PATH}`);
});
afterEach(() => {
  jest.restoreAllMocks();
  rmSync(directory, { recursive: true });
});

test('the labels give the nodes and then the backing servers, by their numbers', async () => {
  describe({
    other: {},
    bus: labelled('backing', '0', '8222'),
    'kv-b': labelled('node', '1', '8081'),
    'kv-a': labelled('node', '0', '8080'),
  });
  const { start, elsewhere, containers } = await withContainers(manifest, directory);
  expect([start, elsewhere, containers!.nodes]).toEqual([undefined, undefined, 2]);
  expect(labelledTargets(await readLabelledLayout(manifest, directory))).toEqual({
    targets: ['http://127.0.0.1:8080', 'http://127.0.0.1:8081'],
    backing: ['http://127.0.0.1:8222'],
  });
  expect(containers!.members.map(({ service }) => service)).toEqual(['kv-a', 'kv-b', 'bus', 'other']);
});

test('the copy keeps ports and addresses, and has an observer only if a node needs it', async () => {
  const observer = { labels: { 'gameday.observer': 'true' } };
  const node = { ...labelled('node', '0', '8080'), depends_on: { image: {} } };
  const { services, networks } = await copyOf({ 'kv-a': node, image: observer, grafana: observer });
  expect(Object.keys(services)).toEqual(['kv-a', 'image']);
  expect(services['kv-a']).toMatchObject({ networks: { peers: { ipv4_address: '10.9.0.10' } } });
  expect(ownPublications(await readLabelledLayout(manifest, directory))).toEqual([
    { service: 'kv-a', replica: 0, port: 8080, published: 8080, host: '127.0.0.1' },
  ]);
  expect(networks.peers).toEqual({ driver_opts: expect.anything(), ipam: { config: [{ subnet: '10.9.0.0/24' }] } });
});

test('what is missing is said: a system, a port, Docker itself', async () => {
  describe({});
  await expect(withContainers(manifest, directory)).rejects.toThrow(/has no services with the labels/);
  describe({ 'kv-a': labelled('node', '0') });
  await expect(withContainers(manifest, directory)).rejects.toThrow(/the service kv-a publishes no port/);
  jest.replaceProperty(process.env, 'PATH', join(directory, 'nothing'));
  await expect(withContainers(manifest, directory)).rejects.toThrow(/install Docker with Compose/);
});

function container(): ContainerNode {
  const given = { name: 'db', container: {}, inspected: () => ({ id: 'a' }), signal: new AbortController().signal };
  return new ContainerNode({ ...(given as ContainerOptions), runHooks: async () => {} });
}

test.each([
  ['0', 'in order'],
  ['137', 'killed'],
])('a container gets the time of the manifest to stop, and its exit code %s says how it ended', async (code, how) => {
  answer('inspect', `${code}\n`);
  expect(await container().terminate(45_000)).toBe(how);
  expect(asked()).toContain('stop -t 45 a');
});

test('a fault that Docker does not show in force is an error, at its start and at its heal', async () => {
  const node = container();
  await node.kill();
  answer('inspect', 'running\n');
  await expect(node.verifyDown()).rejects.toThrow('Docker says that db is running');
  await expect(node.start()).rejects.toThrow('db is running before the heal');
});

test.each([
  ['Cannot connect to the Docker daemon at unix:///var/run/docker.sock', /^Docker is not running/],
  ['permission denied while trying to connect to the Docker daemon socket', /add it to the group docker/],
  ['Bind for 127.0.0.1:8080 failed: port is already allocated', /is already in use.*8080/s],
  ['exec: "nod": executable file not found in $PATH', /"nod": executable file not found/],
])('Docker says: %s', (output, message) => {
  expect(dockerError('`docker compose up`', output).message).toMatch(message);
});
