// @needs quiet-machine

/** Whole runs that set the load of a plain k6 script: `--capacity`, a rate, and a spike. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { Playground } from '../../orchestrator/testing/cli.ts';

/** Two connections, each held for 125 ms: 16 requests a second. */
const SERVER = `import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
let active = 0;
const waiting = [];
createServer(async (request, response) => {
  if (request.url === '/metrics') return response.end('db_pool_active ' + active + '\\ndb_pool_pending ' + waiting.length + '\\n');
  console.log(request.method, request.url, request.headers.authorization);
  if (request.method !== 'GET') return response.end('token-' + process.pid);
  if (active < 2) active++;
  else await new Promise((resolve) => waiting.push(resolve));
  await sleep(124);
  if (waiting.length > 0) waiting.shift()();
  else active--;
  response.end('ok');
}).listen(process.env.PORT, '127.0.0.1');
`;

/** By itself it browses three times as often as it buys. */
const SCRIPT = `import { sleep } from 'k6';
import http from 'k6/http';
export const options = {
  scenarios: {
    browse: { executor: 'constant-vus', vus: 3, duration: '24s', exec: 'browse' },
    buy: { executor: 'constant-arrival-rate', rate: 1, duration: '24s', preAllocatedVUs: 5, exec: 'buy' },
  },
  thresholds: { http_req_duration: ['p(95)<3000'] },
};
export const setup = () => ({ token: http.post(__ENV.BASE_URL + '/login').body });
export const teardown = () => void http.post(__ENV.BASE_URL + '/logout');
const get = (path, { token }) => http.get(__ENV.BASE_URL + path, { headers: { Authorization: token } });
export function browse(data) {
  get('/items', data);
  sleep(0.875);
}
export const buy = (data) => void get('/cart', data);
`;

const MANIFEST = `export default {
  version: 1,
  name: 'shop',
  nodes: 1,
  ports: ['http'],
  start: (node) => ({ command: [process.execPath, 'server.mjs'], environment: { PORT: String(node.ports.http) } }),
  metrics: { path: '/metrics' },
};
`;

let playground: Playground;
beforeEach(() => {
  playground = new Playground();
});
afterEach(() => playground.remove());

function run(lines: string, ...words: string[]) {
  const home = join(playground.directory, 'home');
  mkdirSync(join(home, 'scenarios'), { recursive: true });
  const scenario = `version: 2\nid: load\ntitle: A shop\nsystem: shop\nsettle: 2s\n${lines}\n`;
  const files = { 'server.mjs': SERVER, 'load.js': SCRIPT, 'system.mjs': MANIFEST, 'scenarios/load.yaml': scenario };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(home, name), text);
  return playground.runScenario('load', '--system', join(home, 'system.mjs'), ...words);
}

const served = (pattern: RegExp) =>
  readFileSync(join(playground.runDirectory, 'logs/node_0.log'), 'utf8').match(new RegExp(pattern, 'g'))?.length ?? 0;

test('--capacity finds the limit and its cause, keeps the mix, sets up once, and fails below the objective', async () => {
  const { code, stdout } = await run(
    'load: { script: load.js }\nobjectives: { capacity: 30/s }',
    '--capacity',
    '--json',
  );
  const { capacity } = JSON.parse(stdout);
  expect(Math.abs(capacity.requestsPerSecond / 16 - 1)).toBeLessThan(0.1);
  expect(capacity).toMatchObject({ isAtLeast: false, limit: { kind: 'pool', member: 'node 0' } });
  expect(capacity.limit.text).toMatch('db_pool_active stays at 2, and db_pool_pending grows');
  expect(Math.abs(capacity.beyond.servedPerSecond / 16 - 1)).toBeLessThan(0.2);
  expect([code, playground.record().verdict!.reasons]).toEqual([1, [expect.stringMatching(/objective is 30\/s$/)]]);
  expect([served(/POST \/login/), served(/POST \/logout/), served(/GET \S+ undefined/)]).toEqual([1, 1, 0]);
  expect(served(/\/items/) / served(/\/cart/)).toBeCloseTo(3, 0);
  expect(readFileSync(join(playground.runDirectory, 'report.html'), 'utf8')).toContain('by offered load');
}, 400_000);

test('a rate drives a script with users, and a spike multiplies it', async () => {
  const fault = 'faults: [{ name: rush, at: 6s, spike: 3x, heal_after: 4s }]';
  const { code } = await run(`load: { script: load.js, rate: 8/s, duration: 24s }\n${fault}`);
  const { verdict, faults, incidents } = playground.record();
  expect([verdict!.reasons, code]).toEqual([[], 0]);
  expect(Math.abs(served(/GET/) / (20 * 8 + 4 * 24) - 1)).toBeLessThan(0.05);
  expect(faults[0]!.effect).toMatch(/^k6 started 2\d iterations a second/);
  expect(incidents).toMatchObject([{ cause: 'fault', fault: 'rush', symptoms: ['slowness'] }]);
});
