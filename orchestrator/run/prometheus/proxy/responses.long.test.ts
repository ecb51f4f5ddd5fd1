/** Lets a real Prometheus scrape unusual responses, both directly and through the proxy. */
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { until } from '../../../../basics/until.ts';
import { httpAnswer } from '../../../programs/http_answer.ts';
import type { Prometheus } from '../../../programs/prometheus/server.ts';
import { startScraper } from '../../../testing/prometheus.ts';
import type { ScrapeProxy } from './start.ts';
import { startProxyIn } from './testing/proxy.ts';

const OK = 'HTTP/1.1 200 OK\r\n';
const PAGE = 'moons 2\n';
const SIZED = `Content-Length: 8\r\n\r\n${PAGE}`;
const CHUNKED = 'Transfer-Encoding: chunked\r\n\r\n';

/** After a text, the connection stays open. */
type Answer = string | ((socket: Socket) => unknown);

const READABLE: Record<string, Answer> = {
  'a usual response': OK + SIZED,
  'bare line feeds': (OK + SIZED).replaceAll('\r', ''),
  'a doubled length': `${OK}Content-Length: 8\r\n${SIZED}`,
  'a length beside chunks': `${OK}Content-Length: 3\r\n${CHUNKED}8\r\n${PAGE}\r\n0\r\n\r\n`,
  'spaces after the size of a chunk': `${OK}${CHUNKED}8  \r\n${PAGE}\r\n0\r\nLast: 1\r\n\r\n`,
  'a folded header': `${OK}Server: a\r\n b\r\n${SIZED}`,
  'spaces in the name of a header': `${OK}Served By : a\r\n${SIZED}`,
  'a large header': `${OK}Cookie: ${'a'.repeat(200_000)}\r\n${SIZED}`,
  'an odd status line': `HTTP/1.2  200\r\n${SIZED}`,
  'a promise to keep the connection': `HTTP/1.0 200 OK\r\nConnection: keep-alive\r\n${SIZED}`,
  'bytes after the page': `${OK}${SIZED}more`,
  'no length': (socket) => socket.end(`HTTP/1.0 200 OK\n\n${PAGE}`),
  'a large page without a length': (socket) => socket.end(`${OK}\r\n${`# ${'a'.repeat(999)}\n`.repeat(4000)}${PAGE}`),
  gzip: (socket) => socket.end(Buffer.concat([Buffer.from(`${OK}Content-Encoding: gzip\n\n`), gzipSync(PAGE)])),
  'early hints, byte by byte': async (socket) => {
    for (const byte of `HTTP/1.1 103 Early Hints\nLink: a\n\n${OK}${SIZED}`) {
      socket.write(byte);
      await delay(1);
    }
  },
};
const UNREADABLE: Record<string, Answer> = {
  'two different lengths': `${OK}Content-Length: 7\r\n${SIZED}`,
  'a page that ends early': (socket) => socket.end(`${OK}Content-Length: 99\r\n\r\n${PAGE}`),
  'no HTTP': (socket) => socket.end(PAGE),
  'no response': (socket) => socket.end(),
  'an error with a doubled length': `HTTP/1.1 503 Busy\nContent-Length: 8\n${SIZED}`,
};
const redirectTo = (location: () => string) => (socket: Socket) =>
  socket.write(`HTTP/1.1 302 Found\nLocation: ${location()}\nContent-Length: 0\n\n`);
const ANSWERS: Record<string, Answer> = {
  ...READABLE,
  ...UNREADABLE,
  'a reset within the page': (socket) =>
    socket.write(`${OK}\r\n${PAGE}`, () => setTimeout(() => socket.destroyed || socket.resetAndDestroy(), 200)),
  'a redirect': redirectTo(() => '/metrics?answer=0'),
  'a redirect to another address': redirectTo(() => `http://localhost:${port}/metrics?answer=0`),
};
const NAMES = Object.keys(ANSWERS);

const requests = new Set<string>();
const server = createServer({ noDelay: true }, (socket) => {
  socket.on('error', () => socket.destroy());
  socket.on('data', (request) => {
    requests.add(String(request));
    const answer = Object.values(ANSWERS)[Number(/answer=(\d+)/.exec(String(request))![1])]!;
    if (typeof answer === 'string') socket.write(answer);
    else answer(socket);
  });
});
const directory = mkdtempSync(join(tmpdir(), 'gameday-proxy-'));
let port: number;
let proxy: ScrapeProxy;
let prometheus: Prometheus;

beforeAll(async () => {
  await once(server.listen(0, '127.0.0.1'), 'listening');
  port = (server.address() as AddressInfo).port;
  proxy = await startProxyIn(directory, { [`127.0.0.1:${port}`]: [port] }, 3000);
  const groups = NAMES.map((name, index) => ({
    targets: [`127.0.0.1:${port}`],
    labels: { name, __param_answer: String(index) },
  }));
  const settings = { metrics_path: '/a/../metrics', fallback_scrape_protocol: 'PrometheusText0.0.4' };
  const jobs = [
    // The targets of one job share their connections, which an odd response may spoil.
    ...groups.map((group) => ({ ...settings, job_name: group.labels.name, static_configs: [group] })),
    { ...settings, job_name: 'proxied', static_configs: groups, proxy_url: proxy.url },
  ];
  const configFile = join(directory, 'prometheus.yml');
  writeFileSync(configFile, JSON.stringify({ global: { scrape_interval: '3s' }, scrape_configs: jobs }));
  prometheus = await startScraper(directory, configFile);
  await until(async () => (await prometheus.api.query('count_over_time(up[5m]) > 1')).length === 2 * NAMES.length);
}, 120_000);

afterAll(async () => {
  await Promise.all([prometheus.stop(), proxy.stop()]);
  server.close();
  rmSync(directory, { recursive: true });
});

/** Returns the ways by which Prometheus has read the page. */
async function ways(name: string): Promise<string[]> {
  const found = await prometheus.api.query(`max_over_time(moons{name="${name}"}[5m])`);
  return found.map(({ labels }) => (labels.job === 'proxied' ? 'proxied' : 'direct')).sort();
}

const statusOf = (name: string) => httpAnswer(`http://127.0.0.1:${port}/?answer=${NAMES.indexOf(name)}`, 20_000);

test.each([...Object.keys(READABLE), 'a redirect'])('Prometheus reads %s both ways', async (name) =>
  expect(await ways(name)).toEqual(['direct', 'proxied']),
);

test.each(Object.keys(UNREADABLE))('Prometheus refuses %s both ways', async (name) =>
  expect(await ways(name)).toEqual([]),
);

// Node may take a reset for an end if it arrives before the page was read, so this does not ask for every scrape.
test('a reset within the page reaches Prometheus both ways', async () => {
  const errors = async () =>
    (await prometheus.api.targets()).filter(({ labels }) => labels.name === 'a reset within the page');
  await until(async () => (await errors()).filter(({ lastError }) => lastError.includes('reset by peer')).length === 2);
});

test('a redirect does not lead past the proxy', async () =>
  expect(await ways('a redirect to another address')).toEqual(['direct']));

test('a target gets the same request both ways', () =>
  expect([...requests].filter((request) => request.includes('metrics?answer=1 '))).toHaveLength(1));

test.each(Object.keys(READABLE))('a readiness check reads %s', async (name) => expect(await statusOf(name)).toBe(200));

test('a readiness check does not take a failure for a success', async () => {
  expect(await statusOf('an error with a doubled length')).toBe(503);
  for (const name of ['no HTTP', 'no response', 'a page that ends early'])
    expect(await statusOf(name)).toHaveProperty('message');
});
