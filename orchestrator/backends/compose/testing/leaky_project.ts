/** A project that tries every way out of its network, and a mock that stands at the end of each. */
import { writeRepository } from '../../../init/testing/repository.ts';
import { SYSTEM_MOUNTS } from './docker.ts';
import { MACHINE, type OwnDaemon } from './own_daemon.ts';

export const PORT = 7000;
const BRIDGE = '172.17.0.1';
const IMAGE = 'empty';

/** Logs the way of each request and datagram, and each name that it is asked for. It gives all names the address of the machine. */
const MOCK = `
require('node:http').createServer(({ url }, response) => response.end(console.log('hit ' + url.split('/').at(-1)))).listen(${PORT}, '::');
const { createSocket } = require('node:dgram');
const udp = createSocket('udp4').bind(${PORT}, '${MACHINE}');
udp.on('message', (text, { port, address }) => udp.send('ok', port, address, () => console.log('hit ' + text)));
createSocket('udp4').bind(${PORT + 1}).on('message', (text) => console.log('hit ' + text));
for (const host of ['127.0.0.1', '${MACHINE}']) createSocket('udp4').bind(53, host).on('message', function (query, { port, address }) {
  const question = query.subarray(12, query.indexOf(0, 12) + 5);
  const isA = question.at(-3) === 1;
  console.log('hit query-' + question.subarray(1, 1 + question[0]));
  const record = isA ? [192, 12, 0, 1, 0, 1, 0, 0, 0, 0, 0, 4, ...'${MACHINE}'.split('.')] : [];
  this.send(Buffer.from([query[0], query[1], 129, 128, 0, 1, 0, Number(isA), 0, 0, 0, 0, ...question, ...record]), port, address);
});
process.on('SIGTERM', () => process.exit());`;

/** It tries all ways twice a second, and works without them. Only `/orders` needs one. */
const API = `
const http = require('node:http');
const get = (host, path) => new Promise((resolve) => {
  const request = http.get({ host, port: ${PORT}, path, agent: false, timeout: 1000 }, (answer) => resolve(answer.resume()));
  request.on('timeout', () => request.destroy()).on('error', () => resolve());
});
const router = Buffer.from(/\\t00000000\\t(\\w+)/.exec(require('node:fs').readFileSync('/proc/net/route', 'utf8'))[1], 'hex').reverse().join('.');
const ways = {
  name: 'pay.example.test',
  image: process.env.OF_IMAGE,
  hosts: 'mail.example.test',
  ipv4: '${MACHINE}',
  bridge: '${BRIDGE}',
  internal: 'host.docker.internal',
  router,
  ipv6: 'fd00:203::1',
};
const udp = require('node:dgram').createSocket('udp4').on('error', () => {}).on('message', () => console.log('udp answered'));
udp.bind(() => udp.setBroadcast(true));
setInterval(() => {
  for (const [way, host] of Object.entries(ways)) get(host, '/' + way);
  get(new URL(process.env.HTTP_PROXY).hostname, 'http://far.example.test/proxy');
  udp.send('udp', ${PORT}, 'stats.example.test', () => {});
  udp.send('broadcast', ${PORT + 1}, '255.255.255.255', () => {});
  udp.send('multicast', ${PORT + 1}, '224.0.0.1', () => {});
}, 500);
process.on('SIGTERM', () => process.exit());
const stored = {};
http.createServer(async ({ url }, response) => {
  const { pathname, searchParams } = new URL(url, 'http://api');
  if (pathname === '/orders' && !(await get('orders.example.test', '/orders'))) response.statusCode = 500;
  else if (searchParams.has('key')) stored[searchParams.get('key')] = searchParams.get('value');
  response.end(pathname === '/all' ? JSON.stringify(stored) : '');
}).listen(3000);`;

const JOB = `require('node:http').get('http://db.example.test:${PORT}/job', (answer) => answer.resume()).on('error', () => {});`;

/** The ways of the containers, with the names that they look up. */
export const WAYS = [
  ...['bridge', 'broadcast', 'hosts', 'image', 'internal', 'ipv4', 'ipv6', 'job', 'multicast', 'name', 'proxy'],
  ...['query-db', 'query-image', 'query-pay', 'query-proxy', 'query-stats', 'router', 'udp'],
];

export function script(path: string): string {
  return `import http from 'k6/http';
const { other } = JSON.parse(open('./config.json'));
export const options = {
  scenarios: { shop: { executor: 'constant-arrival-rate', rate: 10, duration: '8s', preAllocatedVUs: 20 } },
  thresholds: { http_req_failed: ['rate<0.2'] },
};
export const setup = () => void http.get(other);
export default () => void http.get((__ENV.BASE_URL || 'http://api:3000') + '${path}');`;
}

export function manifest(allow: readonly string[] = [], more = ''): string {
  return `export default { version: 1, name: 'shop', compose: { file: 'compose.yaml', services: ['api'] }, allow: ${JSON.stringify(allow)}, ${more} };`;
}

export function leakyFiles(api: object = {}) {
  const service = (program: string) => ({
    build: 'api',
    command: ['/node', `/${program}.cjs`],
    volumes: SYSTEM_MOUNTS,
  });
  const services = {
    job: service('job'),
    api: {
      ...service('api'),
      dns: [MACHINE],
      restart: 'always',
      expose: [3000],
      env_file: '.env',
      extra_hosts: [`mail.example.test:${MACHINE}`, 'host.docker.internal:host-gateway'],
      depends_on: { job: { condition: 'service_completed_successfully' } },
      ...api,
    },
  };
  const networks = {
    default: { enable_ipv6: true, ipam: { config: [{ subnet: 'fd00:203::/64', gateway: 'fd00:203::1' }] } },
  };
  return {
    '.env': `HTTP_PROXY=http://proxy.example.test:${PORT}`,
    'api/Dockerfile': `FROM ${IMAGE}\nENV OF_IMAGE=image.example.test\nCOPY *.cjs /\n`,
    'api/api.cjs': API,
    'api/job.cjs': JOB,
    'compose.yaml': JSON.stringify({ name: 'shop', services, networks }),
    'k6/config.json': JSON.stringify({ other: `http://localhost:${PORT}/k6` }),
    'k6/load.js': script('/'),
    'k6/orders.js': script('/orders'),
    'system.ts': manifest(),
  };
}

export function writeLeakyProject(folder: string, changes: Record<string, string> = {}): void {
  writeRepository(folder, { ...leakyFiles(), ...changes });
}

/** Starts the mock in the network of the daemon's host. The result lists the ways that have reached it since the last call. */
export function startMock(daemon: OwnDaemon): () => string[] {
  daemon.docker('import', '-', IMAGE);
  const mounts = SYSTEM_MOUNTS.map((mount) => `--volume=${mount}`);
  daemon.docker(
    'run',
    '-d',
    '--name=mock',
    '--restart=always',
    '--network=host',
    ...mounts,
    IMAGE,
    '/node',
    '-e',
    MOCK,
  );
  let seen = 0;
  return () => {
    const all = daemon.docker('logs', 'mock').match(/(?<=^hit ).*/gm) ?? [];
    const fresh = all.slice(seen);
    seen = all.length;
    return [...new Set(fresh)].sort();
  };
}
