// @needs quiet-machine

/** A failover between real containers, as its clients see it. The image is empty, and the containers run this machine's Node. */
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { writeRepository } from '../../init/testing/repository.ts';
import type { FaultRecord } from '../../model/record.ts';
import { Playground } from '../../testing/cli.ts';
import { describeWithDocker, docker, importEmptyImage, SYSTEM_MOUNTS } from './testing/docker.ts';

const IMAGE = `moves-${randomBytes(4).toString('hex')}`;

/** Answers each byte with the number of its starts. With a name as its argument, it logs what three kinds of clients see. */
const PROGRAM = `
import { lookup } from 'node:dns/promises';
import { appendFileSync, readFileSync } from 'node:fs';
import { createServer as createHttpServer } from 'node:http';
import { connect, createServer } from 'node:net';

process.on('SIGTERM', () => process.exit());
appendFileSync('/starts', 'x');
createHttpServer((_, response) => response.end('requests_total{status="200"} ' + Date.now() + '\\n')).listen(3000);
const starts = String(readFileSync('/starts').length);
createServer((socket) => socket.on('error', () => {}).on('data', () => socket.write(starts))).listen(7000);

function talk(client, host) {
  const socket = connect({ host, port: 7000, family: 4 });
  const log = (saw) => console.log(JSON.stringify({ client, saw, at: Date.now(), address: socket.remoteAddress }));
  socket.on('data', (data) => log('start ' + String(data)[0])).on('end', () => log('end'));
  socket.on('error', ({ code }) => log(code)).write('x');
  return socket;
}
async function watch(name) {
  const { address } = await lookup(name);
  await new Promise((resolve, reject) => connect(7000, address, resolve).on('error', reject));
  const kept = talk('keeps its connection', address);
  setInterval(() => {
    kept.write('x');
    for (const socket of [talk('keeps the address', address), talk('looks the name up', name)])
      setTimeout(() => socket.destroy(), 5000);
  }, 300);
}
const keepTrying = (name) => watch(name).catch(() => setTimeout(keepTrying, 200, name));
if (process.argv[2]) keepTrying(process.argv[2]);
`;

function composeFile(): string {
  const service = (networks: object, ...words: string[]) => ({
    image: IMAGE,
    command: ['/node', '/app/program.mjs', ...words],
    volumes: [...SYSTEM_MOUNTS, './app:/app:ro'],
    dns: ['127.0.0.1'],
    networks,
    expose: ['3000'],
  });
  // The job ends after the others have started, and so leaves a free address below theirs.
  const migrate = { ...service(['front', 'back']), command: ['/usr/bin/sleep', '4'], expose: [] };
  const services = {
    migrate,
    db: { ...service({ front: {}, back: { aliases: ['primary'] } }), depends_on: ['migrate'], ports: ['7000:7000'] },
    api: { ...service(['front'], 'db'), depends_on: ['db'], ports: ['8080:3000'] },
    worker: { ...service(['back'], 'primary'), depends_on: ['db'] },
    cache: { ...service(['front']), depends_on: ['db'], deploy: { replicas: 2 } },
    proxy: service(['front']),
    sidecar: {
      ...service([]),
      command: ['/usr/bin/sleep', '999'],
      networks: undefined,
      dns: undefined,
      expose: [],
      network_mode: 'service:proxy',
    },
  };
  return JSON.stringify({ services, networks: { front: {}, back: { internal: true } } });
}

const scenario = (...faults: string[]) => `version: 2
id: shop-moves
title: Failovers
system: shop
load: { script: k6/load.js, duration: 16s }
criteria: [{ alert: others, not_judged: the containers say what they saw }]
faults: [${faults.map((fault) => `{ ${fault} }`).join(', ')}]
`;

describeWithDocker('a failover', () => {
  const playground = new Playground();
  const shop = join(playground.directory, 'shop');
  const system = ['--system', join(shop, 'system.ts')];
  let faults: readonly FaultRecord[];
  let said: string;

  function seenBy(service: string, client: string) {
    const lines = readFileSync(join(playground.runDirectory, `logs/container-${service}.log`), 'utf8').split('\n');
    const all = lines.filter((line) => line.includes(client));
    return all.map((line) => JSON.parse(line) as { saw: string; at: number; address?: string });
  }

  beforeAll(async () => {
    importEmptyImage(IMAGE);
    writeRepository(shop, { 'compose.yaml': composeFile(), 'app/program.mjs': PROGRAM });
    expect(await playground.run('init', shop)).toMatchObject({ code: 0 });
    const both = ['db', 'cache'].map((name) => `name: ${name}, at: 2s, failover: ${name}, heal_after: 4s`);
    writeRepository(shop, { 'compose.yaml': undefined, 'scenarios/load.yaml': scenario(...both) });
    const { code, stdout, stderr } = await playground.run('run', ...system);
    if (code === 2 || code === 4) throw new Error(stderr);
    said = stdout + stderr;
    faults = playground.record().faults;
  }, 300_000);

  afterAll(async () => {
    docker(['rmi', IMAGE]);
    await playground.remove();
  });

  test.each(['api', 'worker'])('leaves the old connection and the old address of %s without any answer', (service) => {
    for (const client of ['keeps its connection', 'keeps the address'])
      expect(new Set(seenBy(service, client).map(({ saw }) => saw))).toEqual(new Set(['start 1']));
  });

  test.each(['api', 'worker'])('points the name that %s uses to a new address, with the old data', (service) => {
    const answers = seenBy(service, 'looks the name up').filter(({ saw }) => saw.startsWith('start'));
    const [first, last] = [answers[0]!, answers.at(-1)!];
    expect([first.saw, last.saw]).toEqual(['start 1', 'start 2']);
    expect(last.address).not.toBe(first.address);
    expect(faults[0]!.effect).toMatch(new RegExp(`from .*${first.address}.* to .*${last.address}.* [1-9]\\d* packets`));
  });

  test('moves all replicas, and leaves nothing behind', () => {
    expect(faults.map(({ error, recoveredAt }) => [error, typeof recoveredAt])).toEqual(
      Array(2).fill([undefined, 'number']),
    );
    expect(new Set(faults[1]!.effect!.match(/(\d+\.){3}\d+/g)).size).toBe(4);
    const [copy] = /gameday-[0-9a-f]{12}/.exec(said)!;
    expect([['ps', '--all'], ['network', 'ls'], ['images']].map((words) => docker(words)).join()).not.toContain(copy);
  });

  test.each([
    ['sidecar', 'it has `network_mode: service:proxy`'],
    ['proxy', 'sidecar shares its network'],
  ])('is refused for %s', async (service, reason) => {
    const text = scenario(`name: move, at: 2s, failover: ${service}, heal_after: 4s`);
    writeRepository(shop, { 'compose.yaml': undefined, 'scenarios/load.yaml': text });
    const { code, stderr } = await playground.run('run', ...system);
    expect([code, stderr]).toEqual([2, expect.stringContaining(`${service} cannot fail over, since ${reason}`)]);
  });
});
