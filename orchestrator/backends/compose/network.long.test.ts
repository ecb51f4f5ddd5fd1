// @needs quiet-machine

/**
 * Partitions and latencies between real containers, as the containers themselves measure them. It needs a Docker daemon with
 * Compose on Linux. No registry is asked: the image is empty, and the containers run this machine's Node.
 */
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { until } from '../../../basics/until.ts';
import { obtain } from '../../../tools/obtain.ts';
import { writeRepository } from '../../init/testing/repository.ts';
import type { RunRecord } from '../../model/record.ts';
import { withStoredSeries } from '../../programs/prometheus/stored.ts';
import { Playground } from '../../testing/cli.ts';
import { describeWithDocker, docker, importEmptyImage, SYSTEM_MOUNTS } from './testing/docker.ts';

const IMAGE = `links-${randomBytes(4).toString('hex')}`;
const RUN_MS = 300_000;
const DELAY_MS = 250;
const SHORT_BYTES = 1000;

/** Echoes on a port that the Compose file does not name, and logs its round trips to the hosts in its arguments. */
const PROGRAM = `
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { connect, createServer } from 'node:net';
import { setTimeout as delay } from 'node:timers/promises';

createHttpServer((_, response) => response.end('requests_total{status="200"} ' + Date.now() + '\\n'))
  .on('request', () => console.log('request ' + Date.now()))
  .listen(3000);
createServer((socket) => socket.on('error', () => {}).pipe(socket)).listen(7000);
const echo = createSocket('udp4').on('message', (bytes, from) => echo.send(bytes, from.port, from.address)).bind(7000);

async function measure(to, protocol) {
  const socket = protocol === 'tcp' ? connect(7000, to) : createSocket('udp4');
  if (protocol === 'udp') socket.connect(7000, to);
  const closed = new AbortController();
  socket.on('error', () => closed.abort()).on('close', () => closed.abort());
  await once(socket, 'connect');
  const connectedAt = Date.now();
  for (;;) {
    const sentAt = Date.now();
    if (protocol === 'tcp') socket.write('x');
    else socket.send(Buffer.alloc(4000));
    const signal = protocol === 'tcp' ? closed.signal : AbortSignal.timeout(1500);
    await once(socket, protocol === 'tcp' ? 'data' : 'message', { signal });
    console.log(JSON.stringify({ to, protocol, connectedAt, sentAt, ms: Date.now() - sentAt }));
    await delay(100);
  }
}
async function keepMeasuring(to, protocol) {
  for (;;) await measure(to, protocol).catch(() => delay(200));
}
/** Sends each message on a new connection. */
function sendShort(to) {
  const socket = connect(7000, to).on('error', () => {}).end(Buffer.alloc(${SHORT_BYTES}));
  socket.on('connect', () => console.log('short ' + Date.now())).resume();
}
if (process.env.SHORT_TO) setInterval(sendShort, 200, process.env.SHORT_TO);
for (const to of process.argv.slice(2)) for (const protocol of ['tcp', 'udp']) keepMeasuring(to, protocol);
`;

interface Trip {
  readonly to: string;
  readonly protocol: string;
  readonly connectedAt: number;
  readonly sentAt: number;
  readonly ms: number;
}

function composeFile(): string {
  const service = (networks: string[], ...peers: string[]) => ({
    image: IMAGE,
    command: ['/node', '/app/program.mjs', ...peers],
    volumes: [...SYSTEM_MOUNTS, './app:/app:ro'],
    networks,
    expose: ['3000'],
    sysctls: { 'net.ipv4.conf.all.rp_filter': 1 },
  });
  const services = {
    api: { ...service(['front', 'back'], 'db', 'cache'), deploy: { replicas: 2 }, ports: ['8080:3000'] },
    db: service(['back', 'reports']),
    cache: { ...service(['front', 'reports']), environment: { SHORT_TO: 'db' }, mem_limit: '512m' },
    worker: service(['reports'], 'db'),
  };
  return JSON.stringify({ services, networks: { front: {}, back: { internal: true }, reports: {} } });
}

const SCENARIO = `version: 2
id: shop-links
title: Faults between services
system: shop
load: { script: k6/load.js, duration: 60s }
objectives: { availability: 95% }
criteria: [{ alert: InstanceDown, expect: silent, stretch: auto }, { alert: others, not_judged: no errors are counted }]
faults:
  - { name: pair, at: 3s, latency: [api, db], delay: ${DELAY_MS}ms, heal_after: 4s }
  - { name: idle, at: 3s, partition: [worker, cache], heal_after: 4s }
  - { name: answers, at: 10s, latency: db, direction: out, delay: ${DELAY_MS}ms, heal_after: 4s }
  - { name: cut, at: 17s, partition: [api:1, db], heal_after: 4s }
  - { name: lasting, at: 27s, latency: [db, api], delay: ${DELAY_MS}ms, heal_after: 16s }
  - { name: db-dies, after: lasting, wait: 1s, kill: db, heal_after: 1s }
  - { name: mute, at: 44s, partition: [worker, db], direction: out, heal_after: 12s }
  - { name: worker-dies, after: mute, wait: 1s, kill: worker, heal_after: 1s }
  - { name: lossy, at: 45s, packet_loss: cache, probability: 100%, heal_after: 4s }
  - { name: alone, at: 51s, partition: node:0, heal_after: 4s }
`;

describeWithDocker('faults between services', () => {
  const playground = new Playground();
  const shop = join(playground.directory, 'shop');
  const run = ['run', '--system', join(shop, 'system.ts')];
  const REPLICAS = ['api', 'api-replica-2'];
  let record: RunRecord;
  let ended: Awaited<ReturnType<Playground['run']>>;
  let logs: string;

  const fault = (name: string) => record.faults.find((each) => each.name === name)!;

  function trips(from: string, to: string, protocol = 'tcp'): Trip[] {
    const lines = readFileSync(join(logs, `container-${from}.log`), 'utf8').split('\n');
    const all = lines.filter((line) => line.startsWith('{')).map((line) => JSON.parse(line) as Trip);
    return all.filter((trip) => trip.to === to && trip.protocol === protocol);
  }

  /** The round trips that were complete in the second half of a fault. In the first, it may still be injected. */
  function during(name: string, all: readonly Trip[]): Trip[] {
    const { injectedAt = 0, healedAt = 0 } = fault(name);
    return all.filter(({ sentAt, ms }) => sentAt > (injectedAt + healedAt) / 2 && sentAt + ms < healedAt);
  }

  /** The number of delays in the quickest round trip. A busy machine only makes round trips slower. */
  const delays = (some: readonly Trip[]) => Math.floor(Math.min(...some.map(({ ms }) => ms + 1)) / DELAY_MS);

  function leftBy(said: string): string {
    const [copy] = /gameday-[0-9a-f]{12}/.exec(said)!;
    const listings = [['ps', '--all', '--no-trunc'], ['network', 'ls'], ['images']];
    const lines = listings.flatMap((words) => docker(words).split('\n'));
    return lines.filter((line) => line.includes(copy)).join('\n');
  }

  beforeAll(async () => {
    importEmptyImage(IMAGE);
    writeRepository(shop, { 'compose.yaml': composeFile(), 'app/program.mjs': PROGRAM });
    expect(await playground.run('init', shop)).toMatchObject({ code: 0 });
    writeRepository(shop, { 'compose.yaml': undefined, 'scenarios/load.yaml': SCENARIO });
    ended = await playground.run(...run);
    if (ended.code === 2 || ended.code === 4) throw new Error(ended.stderr);
    record = playground.record();
    logs = join(playground.runDirectory, 'logs');
  }, RUN_MS);

  afterAll(async () => {
    docker(['rmi', IMAGE]);
    await playground.remove();
  });

  test.each(REPLICAS)('a latency delays the open connection of %s both ways, and ends with its heal', (api) => {
    const { injectedAt = 0, healedAt = 0, effect } = fault('pair');
    const all = trips(api, 'db').filter(({ sentAt }) => sentAt < fault('answers').injectedAt!);
    expect(delays(all.filter(({ sentAt }) => sentAt < injectedAt))).toBe(0);
    expect(delays(during('pair', all))).toBe(2);
    expect(delays(all.filter(({ sentAt }) => sentAt > healedAt))).toBe(0);
    expect(during('pair', all)[0]!.connectedAt).toBeLessThan(injectedAt);
    expect(all.at(-1)!.connectedAt).toBeLessThan(injectedAt);
    expect(delays(during('pair', trips(api, 'db', 'udp')))).toBe(2);
    expect(effect).toMatch(/^\d+ packets were delayed$/);
  });

  test('a pair keeps its links to all others, and k6 reaches it', () => {
    expect(delays(during('pair', trips('api', 'cache')))).toBe(0);
    expect(delays(during('pair', trips('worker', 'db')))).toBe(0);
    expect(ended.stdout).toMatch(/requests to .*: all served/);
  });

  test('a single service is slow for all others, on each of its networks, and only in the direction given', () => {
    for (const from of [...REPLICAS, 'worker']) expect(delays(during('answers', trips(from, 'db')))).toBe(1);
    expect(delays(during('answers', trips('api', 'cache')))).toBe(0);
  });

  test('a partition cuts only the replica that it names, and its connection goes on after the heal', () => {
    const { injectedAt = 0, healedAt = 0, effect } = fault('cut');
    const all = trips('api-replica-2', 'db');
    expect(during('cut', all)).toEqual([]);
    expect(during('cut', trips('api-replica-2', 'db', 'udp'))).toEqual([]);
    expect(all.find(({ sentAt, ms }) => sentAt + ms > healedAt)!.connectedAt).toBeLessThan(injectedAt);
    expect(delays(during('cut', trips('api', 'db')))).toBe(0);
    expect(delays(during('cut', trips('api-replica-2', 'cache')))).toBe(0);
    expect(effect).toMatch(/^\d+ packets were dropped$/);
  });

  test('a fault holds for a container that another fault has started again', () => {
    const last = during('lasting', trips('api', 'db')).slice(-3);
    expect(last[0]!.connectedAt).toBeGreaterThan(fault('db-dies').healedAt!);
    expect(delays(last)).toBe(2);
    expect(fault('lasting').effect).toContain('db restarted');
  });

  test('a one-way cut holds from the first packet of a sender that has started again', () => {
    const { inForceAt = 0, healedAt = 0, effect } = fault('mute');
    const all = [...trips('worker', 'db'), ...trips('worker', 'db', 'udp')];
    expect(all.filter(({ sentAt, ms }) => sentAt > inForceAt && sentAt + ms < healedAt)).toEqual([]);
    expect(all.some(({ sentAt }) => sentAt > healedAt)).toBe(true);
    expect(effect).toMatch(/^\d+ packets were dropped$/);
  });

  test('a loss drops what is sent to its target', () => {
    expect(during('lossy', trips('api', 'cache', 'udp'))).toEqual([]);
    expect(delays(during('lossy', trips('api', 'db')))).toBe(0);
  });

  test('a node that is cut off reaches no other container', () => {
    expect(during('alone', [...trips('api', 'db'), ...trips('api', 'cache', 'udp')])).toEqual([]);
    expect(delays(during('alone', trips('api-replica-2', 'db')))).toBe(0);
  });

  test('the run has stored what each container uses and sends, also over restarts', async () => {
    const binary = (await obtain(['prometheus'])).get('prometheus')!.path;
    const { from, to = 0 } = record.load!;
    await withStoredSeries({ binary, runDirectory: playground.runDirectory, name: 'test' }, async (api) => {
      const value = async (query: string, at = to) => (await api.query(query, at))[0]?.value;
      const link = (member: string, peer: string) => `gameday_link_bytes_total{member="${member}",peer="${peer}"}`;
      const pairs = await api.query('count by (group, peer_group) (gameday_link_bytes_total)', to);
      const talkers = ['api>cache', 'api>db', 'cache>api', 'cache>db', 'db>api', 'db>cache', 'db>worker', 'worker>db'];
      expect(pairs.map(({ labels }) => `${labels.group}>${labels.peer_group}`).sort()).toEqual(talkers);

      const log = readFileSync(join(logs, 'container-cache.log'), 'utf8');
      const connectedAt = [...log.matchAll(/^short (\d+)/gm)].map(([, at]) => Number(at));
      const messages = (await value(link('cache', 'db')))! / SHORT_BYTES;
      expect(messages % 1).toBe(0);
      expect(messages).toBeGreaterThanOrEqual(connectedAt.filter((at) => at > from && at < to - 20_000).length);
      expect(messages).toBeLessThanOrEqual(connectedAt.length);

      const sinceRestart = fault('mute').injectedAt!;
      expect(await value(link('db', 'api:0'))).toBeGreaterThan((await value(link('db', 'api:0'), sinceRestart))!);
      expect(await value('sum(resets(gameday_member_cpu_seconds_total[1h]))')).toBe(0);
      expect(await value('sum(resets(gameday_link_bytes_total[1h]))')).toBe(0);
      expect(await value('max_over_time(gameday_link_connections{member="api:0",peer="cache"}[1h])')).toBe(1);
      expect(await value('gameday_member_memory_limit_bytes{member="cache"}')).toBe(512 * 2 ** 20);
      for (const name of ['memory_bytes', 'open_fds', 'threads', 'connections', 'network_bytes_total'])
        expect([name, await value(`count(max_over_time(gameday_member_${name}[20s]) > 0)`)]).toEqual([name, 5]);
    });
  });

  test('a fault that no packet met makes the run inconclusive', () => {
    const objections = record.faults.filter(({ noEffect, error }) => noEffect ?? error);
    expect(objections).toMatchObject([{ name: 'idle', noEffect: expect.stringContaining('it affected no packets') }]);
    expect(ended.code).toBe(3);
    expect(leftBy(ended.stderr)).toBe('');
  });

  test('a cut holds when both its ends start again, and takes the clients only if it says so', async () => {
    const faults = `faults:
  - { name: cut, at: 1s, partition: [worker, db], heal_after: 12s }
  - { name: db-dies, after: cut, kill: db, heal_after: 1s }
  - { name: worker-dies, after: cut, kill: worker, heal_after: 1s }
  - { name: gone, at: 15s, partition: api, clients: true, heal_after: 4s }
`;
    writeFileSync(join(shop, 'both.yaml'), SCENARIO.replace('60s', '27s').replace(/faults:.*/s, faults));
    await playground.run(...run, join(shop, 'both.yaml'));
    record = playground.record();
    logs = join(playground.runDirectory, 'logs');
    const { inForceAt = 0, healedAt = 0, effect } = fault('cut');
    const all = [...trips('worker', 'db'), ...trips('worker', 'db', 'udp')];
    expect(all.filter(({ sentAt, ms }) => sentAt > inForceAt && sentAt + ms < healedAt)).toEqual([]);
    expect(all.some(({ sentAt }) => sentAt > healedAt)).toBe(true);
    expect(effect).toMatch(/^\d+ packets were dropped$/);
    const log = readFileSync(join(logs, 'container-api.log'), 'utf8');
    const requests = [...log.matchAll(/^request (\d+)/gm)].map(([, at]) => ({ sentAt: Number(at), ms: 0 }) as Trip);
    expect(during('cut', requests)).not.toEqual([]);
    expect(during('gone', requests)).toEqual([]);
    expect(requests.at(-1)!.sentAt).toBeGreaterThan(fault('gone').healedAt!);
  });

  test('Ctrl-C during a fault leaves no filter', async () => {
    const interrupted = playground.start(...run);
    await interrupted.says('pair: ', RUN_MS);
    interrupted.signal('SIGINT');
    expect((await interrupted.ended).code).toBe(130);
    // On a busy machine, the removal goes on after the command has ended.
    await until(() => leftBy(interrupted.said) === '', { what: 'the removal of the copy', everyMs: 500 });
    expect(playground.processes()).toEqual([]);
  });

  test('a Docker that gives the filters no NET_ADMIN ends the run before the load', async () => {
    const real = execFileSync('sh', ['-c', 'command -v docker'], { env: process.env, encoding: 'utf8' }).trim();
    const withoutCapability = `#!/bin/sh
case "$*" in *gateway) exec '${real}' "$@" ;; esac
for word; do shift; case $word in NET_ADMIN) set -- "$@" NET_RAW ;; *) set -- "$@" "$word" ;; esac; done
exec '${real}' "$@"
`;
    const folder = join(playground.directory, 'bin');
    mkdirSync(folder);
    writeFileSync(join(folder, 'docker'), withoutCapability, { mode: 0o755 });
    playground.environment.PATH = folder + delimiter + process.env.PATH;
    const { code, stdout, stderr } = await playground.run(...run);
    expect(stdout + stderr).toMatch(
      /the fault "pair" \(latency\) needs packet filters .* veth device: operation not permitted/,
    );
    expect(stdout + stderr).toContain('use `pause` or `kill`');
    expect(code).toBe(4);
    expect(playground.record().load).toBeNull();
    expect(leftBy(stderr)).toBe('');
  });
});
