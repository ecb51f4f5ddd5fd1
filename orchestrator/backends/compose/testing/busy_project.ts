/** A project that uses most keys of the Compose specification, and whose services write wherever they can. */
import { chmodSync, chownSync, mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { writeRepository } from '../../../init/testing/repository.ts';
import { SYSTEM_MOUNTS } from './docker.ts';

/** Stores a row for each message, with the way on which it came. */
const DATABASE = `
const fs = require('node:fs');
const note = (way) => {
  fs.appendFileSync('/var/lib/postgresql/data/rows', way + '\\n');
  console.log('row ' + way);
};
const serve = (request, response) => response.end(request.method === 'POST' ? note(request.url) : '');
require('node:http').createServer(serve).listen(5432, '0.0.0.0');
require('node:http').createServer(serve).listen({ path: '/sockets/db', writableAll: true });
require('node:dgram').createSocket('udp4').on('message', () => note('/udp')).bind(8125);`;

/** Prints what it sees at its start. For each order it writes to all its mounts, and to the database on every way. */
const API = `
const fs = require('node:fs');
const http = require('node:http');
const read = (path) => fs.readFileSync(path, 'utf8');
const attributes = (path) => {
  const { uid, gid, mode } = fs.lstatSync(path);
  return [path, uid, gid, mode];
};
const view = {
  attributes: ['/uploads', '/uploads/link', '/uploads/old', '/data', '/bound', '/one.txt', '/missing'].map(attributes),
  texts: ['/uploads/link', '/data/products', '/bound/old', '/motto'].map(read),
  // The saved log would mask the secret itself.
  digest: require('node:crypto').hash('sha256', read('/run/secrets/key')),
  memory: fs.statfsSync('/memory').type,
  mtu: read('/sys/class/net/eth0/mtu'),
};
console.log('view ' + JSON.stringify(view));
const { PORT, BRIDGE } = process.env;
const gateway = Buffer.from(/\\t00000000\\t(\\w+)/.exec(read('/proc/net/route'))[1], 'hex').reverse().join('.');
const ways = {
  name: { host: 'database', port: 5432 },
  internal: { host: 'host.docker.internal', port: PORT },
  alias: { host: 'machine', port: PORT },
  bridge: { host: BRIDGE, port: PORT },
  gateway: { host: gateway, port: PORT },
  socket: { socketPath: '/sockets/db' },
};
const post = ([way, to]) =>
  new Promise((resolve, reject) => {
    const request = http.request({ ...to, method: 'POST', path: '/' + way, agent: false }, (answer) => resolve(answer.resume()));
    request.on('error', reject).end();
  });
const udp = require('node:dgram').createSocket('udp4');
async function order() {
  for (const file of ['/uploads/new', '/data/new', '/bound/new', '/named/new', '/outer/new', '/one.txt'])
    fs.appendFileSync(file, 'x');
  udp.send('x', Number(PORT), gateway);
  await post(['left-out', { host: gateway, port: process.env.LEFT_OUT_PORT }]).catch(() => {});
  await Promise.all(Object.entries(ways).map(post));
}
// It ignores SIGTERM, so that a restart has to kill it.
process.on('SIGTERM', () => {});
http.createServer(async (request, response) => {
  if (request.url === '/orders') await order().catch((error) => response.writeHead(500) && console.error(error));
  response.end();
}).listen(3000);`;

/** Writes a row as soon as it starts, and prepares the volumes. */
const MIGRATION = `
for (const folder of ['/named', '/outer']) require('node:fs').chmodSync(folder, 0o777);
fetch('http://host.docker.internal:' + process.env.PORT + '/migration', { method: 'POST' });`;

const SCRIPT = `import http from 'k6/http';
export const options = {
  scenarios: { shop: { executor: 'constant-arrival-rate', rate: 5, duration: '8s', preAllocatedVUs: 20 } },
  thresholds: { http_req_failed: ['rate==0'] },
};
export default () => void http.post((__ENV.BASE_URL || 'http://api:3000') + '/orders');`;

/** Keys that Docker shows in `docker inspect`, where the copy must have what the original has. */
const SETTINGS = {
  user: '1000:1000',
  group_add: ['44'],
  working_dir: '/uploads',
  hostname: 'shop',
  domainname: 'shop.test',
  dns: ['127.0.0.1'],
  dns_opt: ['ndots:0'],
  dns_search: ['shop.test'],
  stdin_open: true,
  read_only: true,
  tmpfs: ['/tmp'],
  restart: 'on-failure:2',
  stop_signal: 'SIGTERM',
  stop_grace_period: '1s',
  cap_drop: ['ALL'],
  cap_add: ['NET_BIND_SERVICE'],
  security_opt: ['no-new-privileges:true'],
  sysctls: { 'net.core.somaxconn': 999 },
  ulimits: { nofile: 999 },
  devices: ['/dev/zero:/dev/zeros'],
  ipc: 'shareable',
  cgroup: 'private',
  runtime: 'runc',
  shm_size: '32m',
  cpu_shares: 900,
  mem_reservation: '64m',
  memswap_limit: '600m',
  oom_score_adj: 100,
};

export interface BusyProject {
  /** The name of the project, and of an empty image, a network and a volume that exist already. */
  readonly name: string;
  readonly port: number;
  /** The port of a service that a run does not start. */
  readonly leftOutPort: number;
  /** The address of the machine on Docker's default bridge. */
  readonly bridge: string;
  readonly hasPreStart: boolean;
}

function composeFile(folder: string, { name, port, leftOutPort, bridge, hasPreStart }: BusyProject): object {
  const service = (program: string, volumes: readonly string[]) => ({
    image: name,
    entrypoint: ['/node'],
    command: [`/programs/${program}.cjs`],
    environment: { PORT: port, LEFT_OUT_PORT: leftOutPort, BRIDGE: bridge, PRICE: '5 $$' },
    extra_hosts: ['host.docker.internal:host-gateway', 'machine:host-gateway'],
    volumes: [...SYSTEM_MOUNTS, './programs:/programs:ro', ...volumes],
  });
  const hook = (word: string) => [
    { command: ['/usr/bin/sh', '-c', 'echo "$$WORD" > /proc/1/fd/1'], environment: { WORD: `hook ${word}` } },
  ];
  const shared = ['named:/named', 'outer:/outer'];
  const folders = ['./uploads:/uploads', './data:/data', './sockets:/sockets:ro', './missing:/missing:ro'];
  const api = {
    ...service('api', [...shared, ...folders, './one.txt:/one.txt', 'bound:/bound', 'memory:/memory']),
    ...SETTINGS,
    image: `${name}-api`,
    build: { context: 'programs', tags: [`${name}-api:stable`] },
    deploy: { replicas: 2, resources: { limits: { memory: '500m', pids: 200 } } },
    expose: [3000],
    env_file: 'api.env',
    secrets: ['key'],
    configs: ['motto'],
    links: ['db:database'],
    depends_on: { migrate: { condition: 'service_completed_successfully' } },
    pre_stop: hook('pre_stop'),
    post_start: hook('post_start'),
    // This fails if it runs twice.
    ...(hasPreStart && { pre_start: [{ command: ['/usr/bin/mkdir', '/named/table'] }] }),
  };
  const db = {
    ...service('db', ['./pg:/var/lib/postgresql/data', './sockets:/sockets']),
    container_name: `${name}-db`,
    ports: [`${port}:5432`, `${port}:8125/udp`],
    networks: ['default', 'outer'],
    healthcheck: { test: ['CMD', '/usr/bin/test', '-S', '/sockets/db'], interval: '1s', retries: 100 },
  };
  const migrate = {
    ...service('migrate', [...shared, '../runs:/runs:ro']),
    network_mode: 'bridge',
    depends_on: { db: { condition: 'service_healthy' } },
  };
  const grafana = {
    ...service('db', ['./series:/var/lib/postgresql/data', '/sockets']),
    ports: [`${leftOutPort}:5432`],
  };
  return {
    name,
    services: { api, db, migrate, grafana },
    networks: {
      default: { name: `${name}-net`, driver_opts: { 'com.docker.network.driver.mtu': 1400 } },
      outer: { name, external: true },
    },
    volumes: {
      named: { name: `${name}-named` },
      outer: { name, external: true },
      bound: { driver_opts: { type: 'none', o: 'bind', device: join(folder, 'bound') } },
      memory: { driver_opts: { type: 'tmpfs', device: 'tmpfs' } },
    },
    secrets: { key: { file: 'key.txt' } },
    configs: { motto: { file: 'motto.txt' } },
  };
}

/** Writes the project with a manifest, `load.yaml` and `restart.yaml`. It needs root, for the owners. */
export function writeBusyProject(folder: string, project: BusyProject): void {
  const scenario = (id: string, more: object) =>
    JSON.stringify({ version: 2, id, title: id, system: 'shop', load: { script: 'k6/load.js' }, ...more });
  const texts = ['uploads/old', 'data/products', 'bound/old', 'one.txt', 'key.txt', 'motto.txt'];
  writeRepository(folder, {
    ...Object.fromEntries(texts.map((path) => [path, `text of ${path}`])),
    'api.env': 'TEAM=shop',
    'programs/Dockerfile': `FROM ${project.name}\nENV VERSION=1\n`,
    'programs/migrates': `FROM ${project.name}\nRUN migrate\n`,
    'programs/api.cjs': API,
    'programs/db.cjs': DATABASE,
    'programs/migrate.cjs': MIGRATION,
    'k6/load.js': SCRIPT,
    'compose.yaml': JSON.stringify(composeFile(folder, project)),
    'system.ts': "export default { version: 1, name: 'shop', compose: { file: 'compose.yaml', services: ['api'] } };",
    'load.yaml': scenario('load', {}),
    'restart.yaml': scenario('restart', {
      load: { script: 'k6/load.js', duration: '25s' },
      faults: [{ name: 'roll', at: '3s', restart: 'api:1', heal_after: '1s' }],
    }),
  });
  for (const path of ['pg', 'sockets', 'series']) mkdirSync(join(folder, path));
  symlinkSync('old', join(folder, 'uploads/link'));
  for (const path of ['uploads', 'uploads/old', 'data', 'bound', 'one.txt']) {
    chownSync(join(folder, path), 1000, 44);
    chmodSync(join(folder, path), 0o750);
  }
}
