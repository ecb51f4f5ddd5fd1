import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { SystemManifest } from '../../kit/system.ts';
import { inContainers } from './compose.ts';

const PATH = process.env.PATH;
const manifest = { name: 'kv', start: () => ({}) } as unknown as SystemManifest;
let directory: string;

/** Writes down what it is asked; `config` answers with a file, and `ps` with the service's name. */
const DOCKER = `#!/bin/sh
echo "$*" >> "$(dirname "$0")/asked"
case "$*" in
  *config*) cat "$(dirname "$0")/config.json" ;;
  *ps*) for word; do :; done; echo "container-of-$word" ;;
  *up*) echo 'Cannot connect to the Docker daemon' >&2; exit 1 ;;
esac
`;

const node = (number: string, published?: string) => ({
  labels: { 'gameday.system': 'kv', 'gameday.node': number },
  ports: [{ target: 8080, ...(published === undefined ? {} : { published, host_ip: '127.0.0.1' }) }],
  networks: { clients: null, peers: { aliases: [`kv-${number}.peer`] } },
});

function describe(services: object): void {
  const networks = {
    clients: { name: 'gameday_clients' },
    peers: { name: 'loom', labels: { 'gameday.partition': 'true' } },
  };
  writeFileSync(join(directory, 'config.json'), JSON.stringify({ services, networks }));
}

/** Without the options that every command of Compose has. */
const asked = () =>
  readFileSync(join(directory, 'asked'), 'utf8')
    .trim()
    .split('\n')
    .map((line) => line.replace(/^compose --file \S+ --profile kv /, ''));

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'gameday-compose-'));
  writeFileSync(join(directory, 'docker'), DOCKER);
  chmodSync(join(directory, 'docker'), 0o755);
  process.env.PATH = `${directory}:${PATH}`;
});
afterEach(() => {
  process.env.PATH = PATH;
  rmSync(directory, { recursive: true });
});

test('nodes are the services with the labels, by their numbers; the others are none', async () => {
  describe({ 'kv-b': node('1', '8081'), 'kv-a': node('0', '8080'), prometheus: { ports: [] } });
  const { start, elsewhere } = await inContainers(manifest, directory);
  expect(start).toBeUndefined();
  expect(elsewhere).toMatchObject({ targets: ['http://127.0.0.1:8080', 'http://127.0.0.1:8081'], backing: [] });
});

test('Docker does what a fault asks for; a partition leaves the clients their network', async () => {
  describe({ 'kv-a': node('0', '8080'), 'kv-b': node('1', '8081') });
  const { elsewhere } = await inContainers(manifest, directory);
  for (const hook of ['kill', 'pause', 'disconnect', 'connect'] as const) await elsewhere![hook]!(1);
  expect(asked().filter((line) => !/config|ps/.test(line))).toEqual([
    'kill container-of-kv-b',
    'pause container-of-kv-b',
    'network disconnect loom container-of-kv-b',
    'network connect --alias kv-1.peer loom container-of-kv-b',
  ]);
});

test('a partition that would cut no network fails', async () => {
  describe({ 'kv-a': { ...node('0', '8080'), networks: { clients: null } } });
  const { elsewhere } = await inContainers(manifest, directory);
  await expect(elsewhere!.disconnect!(0)).rejects.toThrow(/kv-a is on no network with the label/);
});

test('what is missing is said: a system, a port, the daemon, Docker itself', async () => {
  describe({});
  await expect(inContainers(manifest, directory)).rejects.toThrow(/has no services with the labels/);
  describe({ 'kv-a': node('0') });
  await expect(inContainers(manifest, directory)).rejects.toThrow(/the service kv-a publishes no port/);
  describe({ 'kv-a': node('0', '8080') });
  const { elsewhere } = await inContainers(manifest, directory);
  await expect(elsewhere!.up!(new AbortController().signal)).rejects.toThrow(/Cannot connect to the Docker daemon/);
  process.env.PATH = join(directory, 'nothing');
  await expect(inContainers(manifest, directory)).rejects.toThrow(/install Docker with Compose/);
});
