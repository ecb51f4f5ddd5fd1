import { chmodSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { SystemManifest } from '../../../api/system.ts';
import { inContainers } from './containers.ts';

const PATH = process.env.PATH;
const manifest = { name: 'kv', start: () => ({}) } as unknown as SystemManifest;
let directory: string;

/** Writes down what it is asked; `config` answers with a file, and `ps` with the service's name. */
const DOCKER = `#!/bin/sh
echo "$*" >> "$(dirname "$0")/asked"
case "$*" in
  *config*) cat "$(dirname "$0")/config.json" ;;
  *'ps --all --quiet') cat "$(dirname "$0")/containers" 2>/dev/null || true ;;
  *'--status exited '*) cat "$(dirname "$0")/exited" 2>/dev/null || true ;;
  *' ps '*) for word; do :; done; echo "container-of-$word" ;;
  inspect*) cat "$(dirname "$0")/exit-code" ;;
  *' logs '*) echo 'stress_node: port 8080 is in use' ;;
  *' up '*) ! cat "$(dirname "$0")/refusal" >&2 ;;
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
    .map((line) => line.replace(/^compose --file \S+ --project-name gameday-run --profile kv /, ''));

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

test.each([
  ['0', undefined],
  ['137', 'killed'],
])('a container gets the time of the manifest to stop, and its exit code %s says how it ended', async (code, how) => {
  describe({ 'kv-a': node('0', '8080') });
  writeFileSync(join(directory, 'exit-code'), `${code}\n`);
  const { elsewhere } = await inContainers({ ...manifest, stopWithinSeconds: 45 }, directory);
  expect(await elsewhere!.stop!(0)).toBe(how);
  expect(asked()).toContain('stop -t 45 container-of-kv-a');
});

test('a partition that would cut no network fails', async () => {
  describe({ 'kv-a': { ...node('0', '8080'), networks: { clients: null } } });
  const { elsewhere } = await inContainers(manifest, directory);
  await expect(elsewhere!.disconnect!(0)).rejects.toThrow(/kv-a is on no network with the label/);
});

test('what is missing is said: a system, a port, Docker itself', async () => {
  describe({});
  await expect(inContainers(manifest, directory)).rejects.toThrow(/has no services with the labels/);
  describe({ 'kv-a': node('0') });
  await expect(inContainers(manifest, directory)).rejects.toThrow(/the service kv-a publishes no port/);
  process.env.PATH = join(directory, 'nothing');
  await expect(inContainers(manifest, directory)).rejects.toThrow(/install Docker with Compose/);
});

/** Starts and removes the containers. @param files what Docker answers */
async function upAndDown(files: Record<string, string>): Promise<void> {
  describe({ 'kv-a': node('0', '8080'), nats: {}, grafana: { labels: { 'gameday.observer': 'true' } } });
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  const { elsewhere } = await inContainers(manifest, directory);
  await elsewhere!.up!(new AbortController().signal).finally(() => elsewhere!.down!(directory));
}

test('a run starts no service that loads or watches', async () => {
  await upAndDown({});
  expect(asked()).toEqual(
    expect.arrayContaining([expect.stringMatching(/^up .* kv-a nats$/), 'down --volumes --timeout 0']),
  );
});

test('containers that were there before are not removed', async () => {
  await expect(upAndDown({ containers: 'f00' })).rejects.toThrow(/exist already/);
  expect(asked().filter((line) => /^(up|down) /.test(line))).toEqual([]);
});

test.each<[Record<string, string>, RegExp]>([
  [{ refusal: 'Cannot connect to the Docker daemon at unix:///var/run/docker.sock' }, /^Docker is not running/],
  [{ refusal: 'permission denied while trying to connect to the Docker daemon socket' }, /add it to the group docker/],
  [{ refusal: 'Bind for 127.0.0.1:8080 failed: port is already allocated' }, /is in use.*8080/s],
  [{ refusal: 'container exited (4)', exited: 'kv-a' }, /kv-a ended at its start: .*port 8080 is in use/],
  [{ refusal: 'exec: "nod": executable file not found in $PATH' }, /"nod": executable file not found/],
])('%j', async (files, message) => {
  await expect(upAndDown(files)).rejects.toThrow(message);
});
