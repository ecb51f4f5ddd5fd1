// @needs quiet-machine

/**
 * A script with its own URLs, on real containers: a proxy with TLS and virtual hosts, and a service without metrics behind it.
 * It needs a Docker daemon with Compose on Linux, and `openssl`. The image is empty, and the containers run this machine's Node.
 */
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Playground } from '../../testing/cli.ts';
import { describeWithDocker, importEmptyImage, SYSTEM_MOUNTS, works } from './testing/docker.ts';

const IMAGE = `front-${randomBytes(4).toString('hex')}`;

const API = `
const { createHash } = require('node:crypto');
require('node:http').createServer((request, response) => response.end('items')).on('upgrade', ({ headers }, socket) => {
  const accept = createHash('sha1').update(headers['sec-websocket-key'] + '258EAFA5-E914-47DA-95CA-C5AB0DC85B11').digest('base64');
  socket.on('error', () => {}).on('data', () => socket.end());
  socket.write('HTTP/1.1 101 OK\\r\\nUpgrade: websocket\\r\\nConnection: Upgrade\\r\\nSec-WebSocket-Accept: ' + accept + '\\r\\n\\r\\n');
}).listen(3000);`;

/** Sends plain HTTP to its public name, wants its cookie back, serves a page itself, and checks the service's health. */
const PROXY = `
const { readFileSync } = require('node:fs');
const { createServer, get } = require('node:http');
const site = process.env.SITE;
createServer((request, response) =>
  response.writeHead(302, { location: 'https://' + site + request.url, 'set-cookie': 'seen=1; Domain=shop.test; Path=/' }).end()).listen(80);
require('node:https').createServer({ key: readFileSync('/app/key.pem'), cert: readFileSync('/app/site.pem') }, (request, response) => {
  const { headers: { host, cookie }, socket: { servername }, url } = request;
  if (host !== site || servername !== 'www.shop.test' || cookie !== 'seen=1') return response.writeHead(421).end();
  if (url === '/page' || process.env.CACHES === 'all') return response.end('items');
  get('http://api:3000' + url, (answer) => answer.pipe(response)).on('error', () => response.writeHead(502).end());
}).listen(443);
setInterval(() => get('http://api:3000/health', (answer) => answer.resume()).on('error', () => {}), 2000);`;

const scriptFor = (plain: number, feed: number) => `
import http from 'k6/http';
import ws from 'k6/ws';
const base = __ENV.BASE_URL || 'http://shop.test:${plain}';
export const options = {
  hosts: { 'feed.shop.test': '127.0.0.1:${feed}' },
  scenarios: { shop: { executor: 'constant-arrival-rate', rate: 4, duration: '8s', preAllocatedVUs: 20 } },
  thresholds: { http_req_failed: ['rate==0'] },
};
export default function () {
  http.get(base + '/page');
  http.get(base + '/items');
  ws.connect('ws://feed.shop.test/', (socket) => socket.on('open', () => socket.close()));
}`;

describeWithDocker('a script', () => {
  const playground = new Playground();
  const shop = join(playground.directory, 'shop');
  const run = () => playground.runScenario(join(shop, 'load.js'), '--system', join(shop, 'system.ts'));
  /** These stand for the team's running stack on its three published ports, and for the shell's proxy. */
  const bystanders = Array.from({ length: 4 }, () =>
    createServer((socket) => {
      strays += 1;
      socket.destroy();
    }),
  );
  const portOf = (place: number) => (bystanders[place]!.address() as AddressInfo).port;
  let strays = 0;

  beforeAll(async () => {
    await Promise.all(bystanders.map((server) => once(server.listen(0, '127.0.0.1'), 'listening')));
    importEmptyImage(IMAGE);
    mkdirSync(shop);
    const request = 'req -x509 -newkey rsa:2048 -nodes -subj /CN=shop -addext subjectAltName=DNS:www.shop.test';
    execFileSync('openssl', `${request} -keyout key.pem -out site.pem`.split(' '), { cwd: shop, stdio: 'ignore' });
    const volumes = [...SYSTEM_MOUNTS, '.:/app:ro'];
    const service = (file: string) => ({ image: IMAGE, volumes, command: ['/node', `/app/${file}`] });
    const services = {
      api: { ...service('api.cjs'), expose: ['3000'] },
      feed: { ...service('api.cjs'), ports: [`${portOf(2)}:3000`] },
      front: {
        ...service('proxy.cjs'),
        ports: [`${portOf(1)}:443`, `${portOf(0)}:80`],
        environment: { SITE: `www.shop.test:${portOf(1)}`, CACHES: '$CACHES' },
      },
    };
    const manifest = { version: 1, name: 'shop', compose: { file: 'compose.yaml', services: ['api'], entry: 'front' } };
    const files = {
      'api.cjs': API,
      'proxy.cjs': PROXY,
      'load.js': scriptFor(portOf(0), portOf(2)),
      'compose.yaml': JSON.stringify({ services }),
      'system.ts': `export default ${JSON.stringify(manifest)};`,
    };
    for (const [name, text] of Object.entries(files)) writeFileSync(join(shop, name), text);
    const proxy = `http://127.0.0.1:${portOf(3)}`;
    const trusted = join(shop, 'site.pem');
    Object.assign(playground.environment, { HTTP_PROXY: proxy, HTTPS_PROXY: proxy, NODE_EXTRA_CA_CERTS: trusted });
  });

  afterAll(async () => {
    for (const server of bystanders) server.close();
    await playground.remove();
    works('rmi', IMAGE);
  });

  test("keeps its URLs for every service, and nothing reaches the team's own stack", async () => {
    playground.environment.CACHES = 'none';
    const { code, stdout } = await run();
    expect(stdout).toContain(`front at http://shop.test:${portOf(0)}`);
    expect(stdout).toContain(`front at https://www.shop.test:${portOf(1)}`);
    expect(stdout).toContain('WebSocket connections to feed at ws://feed.shop.test: all served');
    expect(stdout).toMatch(/api received [\d,]+ bytes\/s under load/);
    expect({ code, strays }).toEqual({ code: 0, strays: 0 });
  });

  test('is inconclusive if the proxy answers everything itself, also when the run is judged again', async () => {
    playground.environment.CACHES = 'all';
    const expected = { code: 3, stdout: expect.stringContaining('there is no sign that the load reached api') };
    expect(await run()).toMatchObject(expected);
    expect(await playground.run('recheck', playground.runDirectory)).toMatchObject(expected);
  });
});
