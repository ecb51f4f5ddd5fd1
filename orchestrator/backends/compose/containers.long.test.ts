// @needs quiet-machine

import { randomBytes } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test } from '@jest/globals';
import { readLogMarks } from '../../files/log_marks.ts';
import { type Files, writeRepository } from '../../init/testing/repository.ts';
import { freePort } from '../../programs/process/ports.ts';
import { Playground } from '../../testing/cli.ts';
import { describeWithDocker, docker, importEmptyImage, SYSTEM_MOUNTS } from './testing/docker.ts';

const IMAGE = `containers-${randomBytes(4).toString('hex')}`;
const RUN_MS = 300_000;

/** The first argument chooses what the container does. */
const PROGRAM = `
const net = require('node:net');
const [role, peer, retry, other] = process.argv.slice(2);
console.log('started at ' + Date.now());
process.on('SIGTERM', () => process.exit(0));
const listen = () => net.createServer((socket) => socket.on('error', () => {})).listen(6379);
function follow(onLost) {
  let wasUp = false;
  const socket = net.connect(6379, peer, () => (wasUp = true)).on('error', () => {}).resume();
  socket.on('close', () => (wasUp ? onLost() : setTimeout(() => follow(onLost), 200)));
  follow.isUp = () => socket.readyState === 'open';
}
const ROLES = {
  cache: listen,
  job: () => {},
  broken: () => { throw new Error('QUEUE_URL is not set'); },
  crashes: () => follow(() => { throw new TypeError('lost the cache'); }),
  quits: () => follow(() => process.exit(0)),
  swells: () => follow(() => { for (const kept = []; ; ) kept.push(Buffer.alloc(1e7, 1)); }),
  gossips() {
    setInterval(() => net.connect(6379, other).on('error', () => {}).end(), 300);
    ROLES.api();
  },
  api() {
    const onLost = () => retry !== 'never' && setTimeout(() => follow(onLost), Number(retry));
    follow(onLost);
    listen();
    require('node:http').createServer((request, response) => {
      response.writeHead(request.url === '/health' || follow.isUp() ? 200 : 503).end();
    }).listen(3000);
  },
};
ROLES[role]();`;

const SCRIPT = `import http from 'k6/http';
export const options = {
  scenarios: { shop: { executor: 'constant-arrival-rate', rate: 10, duration: '30s', preAllocatedVUs: 10 } },
  thresholds: { http_req_failed: ['rate<0.99'] },
};
export default () => void http.get((__ENV.BASE_URL || 'http://localhost:8080') + '/items');
`;

function service(words: string, more: object = {}): object {
  const volumes = [...SYSTEM_MOUNTS, './program.cjs:/program.cjs:ro'];
  return { image: IMAGE, command: ['/node', '/program.cjs', ...words.split(' ')], volumes, ...more };
}

const cache = () =>
  service('cache', {
    restart: 'always',
    healthcheck: { test: ['CMD', '/node', '-e', 'require("net").connect(6379).end().unref()'], interval: '5s' },
  });

describeWithDocker('containers', () => {
  let playground: Playground;
  beforeAll(() => {
    importEmptyImage(IMAGE);
  });
  afterAll(() => void docker(['rmi', IMAGE]));
  beforeEach(() => {
    playground = new Playground();
  });
  afterEach(() => playground.remove());

  function run(files: Files, manifest: object, scenario: object, ...words: string[]) {
    const home = join(playground.directory, 'shop');
    const common = { version: 2, id: 'x', title: 'x', system: 'shop', load: { script: 'k6/load.js' }, settle: '4s' };
    const system = { version: 1, name: 'shop', paths: { ready: '/health' }, ...manifest };
    writeRepository(home, {
      'program.cjs': PROGRAM,
      'k6/load.js': SCRIPT,
      'system.ts': `export default ${JSON.stringify(system)};`,
      'scenarios/x.yaml': JSON.stringify({ ...common, ...scenario }),
      ...files,
    });
    return playground.runScenario('x', '--system', join(home, 'system.ts'), ...words);
  }

  const runServices = (services: object, scenario: object) =>
    run(
      { 'compose.yaml': JSON.stringify({ services }) },
      { compose: { file: 'compose.yaml', services: ['api:3000'] } },
      scenario,
    );

  function starts(name: string): number[] {
    const log = readFileSync(join(playground.runDirectory, `logs/container-${name}.log`), 'utf8');
    return [...log.matchAll(/started at (\d+)/g)].map(([, time]) => Number(time));
  }

  test(
    'each service is a target, and the recovery lasts until the clients are served again',
    async () => {
      const { code, stdout } = await runServices(
        {
          api: service('api cache 5000', { depends_on: { tables: { condition: 'service_completed_successfully' } } }),
          cache: cache(),
          tables: service('job'),
          all: service('cache'),
          'mail_worker.v2': service('cache', { deploy: { replicas: 2 } }),
          flaky: service('crashes cache'),
        },
        {
          may_exit: ['flaky'],
          faults: [
            { name: 'freezes', at: '3s', pause: 'mail_worker.v2:1', heal_after: '2s' },
            { name: 'stops', at: '3s', restart: 'service:all', heal_after: '2s' },
            { name: 'dies', at: '9s', kill: 'cache', heal_after: '3s' },
          ],
        },
      );
      expect(stdout).toContain('✔ PASS');
      expect(code).toBe(0);
      const { faults, exits, members } = playground.record();
      expect(faults.map(({ effect }) => effect)).toEqual([
        'its container stayed stopped',
        'its container exited after SIGTERM',
        'its container received SIGKILL',
      ]);
      const { injectedAt, healedAt, clientsServedAt, recoveredAt } = faults[2]!;
      // Docker has left the cache dead in spite of `restart: always`.
      expect(starts('cache')).toHaveLength(2);
      expect(starts('cache')[1]).toBeGreaterThan(healedAt!);
      const marks = readLogMarks(join(playground.runDirectory, 'logs')).get('container-cache.log')!;
      expect(marks[0]![0]).toBeLessThan(injectedAt!);
      expect(marks.at(-1)![0]).toBeGreaterThan(healedAt!);
      const { log, states } = members!.find(({ name }) => name === 'cache')!;
      expect(log).toBe('logs/container-cache.log');
      const lane = states.map(({ state, isUnready }) => (isUnready ? 'unready' : state));
      expect(lane.join(' ')).toMatch(/^running (unready )?stopped (unready )?running$/);
      expect(starts('all')).toHaveLength(2);
      expect(starts('api')).toHaveLength(1);
      expect(clientsServedAt).toBeGreaterThan(injectedAt! + 4000);
      expect(recoveredAt).toBeGreaterThanOrEqual(clientsServedAt!);
      expect(exits).toMatchObject([{ name: 'flaky', isAllowed: true }]);
    },
    RUN_MS,
  );

  test(
    'an api that never reconnects fails the run, and so does each container that ends',
    async () => {
      const { code } = await runServices(
        {
          api: service('api cache never'),
          cache: cache(),
          seed: service('job'),
          broken: service('broken'),
          crashes: service('crashes cache', { restart: 'always' }),
          quits: service('quits cache', { expose: ['1'] }),
          swells: service('swells cache', { mem_limit: '100m', memswap_limit: '100m' }),
        },
        { faults: [{ name: 'dies', at: '4s', kill: 'cache', heal_after: '3s' }] },
      );
      expect(code).toBe(1);
      const failures = () => {
        const { reasons, failures: count } = playground.record().verdict!;
        return reasons.slice(0, count).toSorted();
      };
      const expected = [
        /^broken exited with code 1 before the load; its log says: .*QUEUE_URL is not set/,
        /^crashes exited with code 1 \d+s after the load began, .* fault "dies".*its supervisor restarted it.*lost the cache/,
        /^quits exited with code 0 /,
        /^swells ran out of memory and exited with code 137 /,
        /^the service did not come back after the fault "dies" \(kill cache\)/,
      ].map((pattern) => expect.stringMatching(pattern));
      expect(failures()).toEqual(expected);
      const again = await playground.run('recheck', playground.runDirectory);
      expect(again.stdout).toContain('QUEUE_URL is not set');
      expect(again.stdout).toContain('the service did not come back');
      expect(again.code).toBe(1);
    },
    RUN_MS,
  );

  test(
    'labels mark the nodes, and a partition leaves the clients their network',
    async () => {
      const ports = [await freePort(), await freePort()];
      const node = (number: number) =>
        service(`gossips localhost 200 node-${1 - number}.peer`, {
          profiles: ['shop'],
          labels: { 'gameday.system': 'shop', 'gameday.node': String(number) },
          ports: [`127.0.0.1:${ports[number]}:3000`],
          networks: { clients: null, peers: { aliases: [`node-${number}.peer`] } },
        });
      const file = {
        services: {
          second: node(1),
          first: node(0),
          watcher: service('broken', { labels: { 'gameday.observer': 'true' } }),
        },
        networks: { clients: null, peers: { name: `${IMAGE}-peers`, labels: { 'gameday.partition': 'true' } } },
      };
      const { code, stdout } = await run(
        { 'docker-compose.scale-test.yml': JSON.stringify(file) },
        { faults: ['kill'] },
        {
          load: { script: 'k6/load.js', duration: '15s' },
          faults: [
            { name: 'cut', at: '2s', partition: 'node:0', heal_after: '3s' },
            { name: 'dies', at: '8s', kill: 'second', heal_after: '1s' },
          ],
        },
        '--backend',
        'compose',
      );
      expect(stdout).toContain('✔ PASS');
      expect(code).toBe(0);
      const { nodes, faults } = playground.record();
      expect(nodes.map(({ url }) => url)).toEqual(ports.map((port) => `http://127.0.0.1:${port}`));
      expect(faults).toMatchObject([{ node: 0, effect: expect.stringContaining('packets were dropped') }, { node: 1 }]);
      expect(starts('second')).toHaveLength(2);
      expect(existsSync(join(playground.runDirectory, 'compose'))).toBe(false);
    },
    RUN_MS,
  );
});
