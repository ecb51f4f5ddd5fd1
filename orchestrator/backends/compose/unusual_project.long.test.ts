// @needs quiet-machine

/** A project with unusual names and settings, which works with `docker compose up`, on real containers. */
import { randomBytes } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Playground } from '../../testing/cli.ts';
import { describeWithDocker, docker, importEmptyImage, SYSTEM_MOUNTS } from './testing/docker.ts';

const IMAGE = `unusual-${randomBytes(4).toString('hex')}`;
const SERVER = `console.log(fs.readFileSync('/proc/self/limits', 'utf8'));
  process.on('SIGTERM', () => process.exit());
  http.createServer((_, response) => response.end()).listen(3000)`;

describeWithDocker('a project with unusual names and settings', () => {
  const playground = new Playground();
  beforeAll(() => importEmptyImage(IMAGE));
  afterAll(async () => {
    await playground.remove();
    docker(['image', 'rm', IMAGE]);
  });

  test('is built for one platform, and runs with its limits and a fault', async () => {
    const shop = join(playground.directory, 'shop');
    const server = { command: ['/node', '--eval', SERVER], volumes: SYSTEM_MOUNTS, expose: [3000] };
    const build = { context: '.', platforms: ['linux/amd64', 'linux/arm64'] };
    const services = {
      constructor: { ...server, build, ulimits: { core: 0 }, networks: ['valueOf'] },
      ['__proto__']: { ...server, image: IMAGE, volumes: [...SYSTEM_MOUNTS, 'toString:/data'] },
    };
    const files = {
      'compose.yaml': JSON.stringify({ services, networks: { valueOf: {} }, volumes: { toString: {} } }),
      Dockerfile: `FROM ${IMAGE}\nENV BUILT=1`,
      'system.ts': `export default { version: 1, name: 'shop', compose: { file: 'compose.yaml', services: ['constructor'], tested: ['constructor'] } };`,
      'load.js': `import http from 'k6/http';
        export const options = {
          scenarios: { shop: { executor: 'constant-arrival-rate', rate: 10, duration: '6s', preAllocatedVUs: 10 } },
          thresholds: { http_req_failed: ['rate<0.05'] },
        };
        export default () => void http.get(__ENV.BASE_URL);`,
      'kill.yaml': `{ version: 2, id: kill, title: Kill, system: shop, load: { script: load.js },
        faults: [{ name: down, kill: __proto__, at: 1s, heal_after: 1s }] }`,
    };
    mkdirSync(shop);
    for (const [name, text] of Object.entries(files)) writeFileSync(join(shop, name), text);
    const ended = await playground.runScenario(join(shop, 'kill.yaml'), '--system', join(shop, 'system.ts'));
    expect(ended.code === 0 ? '' : ended.stdout + ended.stderr).toBe('');
    const log = readFileSync(join(playground.runDirectory, 'logs/container-constructor.log'), 'utf8');
    expect(log).toMatch(/Max core file size +0 +0 /);
  }, 280_000);
});
