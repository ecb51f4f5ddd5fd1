/** The probes of a container, against servers with TLS or a virtual host. It needs `openssl`. */
import { execFileSync, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import { type AddressInfo, createServer } from 'node:net';
import { expect, test } from '@jest/globals';
import { describeWith } from '../../../basics/testing/needs.ts';
import { until } from '../../../basics/until.ts';
import { healthRequest } from '../../inputs/compose/services.ts';
import { servesAt, succeeds } from './readiness.ts';

describeWith('openssl', spawnSync('openssl', ['version']).status === 0)('a port with only TLS', () => {
  test.each([
    ['closes a plain connection', ''],
    ['answers a plain request with 400', 'HTTP/1.1 400 Bad Request\r\nContent-Length: 0\r\n\r\n'],
  ])('is asked with TLS if it %s', async (_, refusal) => {
    const request = 'req -x509 -newkey rsa:2048 -nodes -subj /CN=shop -keyout -';
    const pem = execFileSync('openssl', request.split(' '), { stdio: 'pipe' });
    const secure = createTlsServer({ key: pem, cert: pem }, ({ url }, response) =>
      response.writeHead(url === '/ready' ? 200 : 503).end(),
    );
    const server = createServer((socket) =>
      socket.once('readable', () => {
        const start: Buffer = socket.read();
        if (start.includes('GET /')) return void socket.end(refusal);
        socket.unshift(start);
        secure.emit('connection', socket);
      }),
    );
    await once(server.listen(0, '127.0.0.1'), 'listening');
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const ready = `${url}/ready`;
    // A probe waits only a second, and a run repeats it.
    const untilAnswer = (path: string, wanted: RegExp) =>
      until(async () => wanted.test(String(await succeeds(path)())), { withinMs: 20_000 });
    await untilAnswer(ready, /^true$/);
    await untilAnswer(`${url}/other`, /answered 503/);
    expect(await servesAt(ready)(10_000)).toBe(true);
    server.close();
  });
});

test('a health check is repeated with its own host name, and a redirect is a success for it alone', async () => {
  const server = createHttpServer(({ headers, url }, response) => {
    const status = headers.host === 'localhost:8000' ? 200 : 403;
    response.writeHead(url === '/moved' ? 301 : status).end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const { host, path } = healthRequest({ healthcheck: { test: ['CMD-SHELL', 'curl -f http://localhost:8000/up'] } })!;
  const probes = [succeeds(url + path, host), succeeds(`${url}/moved`, host), succeeds(`${url}/moved`)];
  const answers = await Promise.all(probes.map((probe) => probe()));
  server.close();
  expect(answers).toEqual([true, true, expect.stringContaining('answered 301')]);
});
