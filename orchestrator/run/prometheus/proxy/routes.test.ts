import { once } from 'node:events';
import { createServer, request, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../../basics/testing/folders.ts';
import { startProxyIn } from './testing/proxy.ts';

const folder = temporaryFolder();
const portOf = (server: Server) => (server.address() as AddressInfo).port;

test('the proxy routes a name to the replica that runs, and refuses every other address', async () => {
  const replicas = ['first', 'second'].map((name) =>
    createServer(({ url, headers }, response) => response.end(`${name} ${headers.host}${url}`)).listen(0, '127.0.0.1'),
  );
  await Promise.all(replicas.map((server) => once(server, 'listening')));
  const proxy = await startProxyIn(folder, { 'api:80': replicas.map(portOf) });
  const ask = async (host: string, method = 'GET') => {
    const path = method === 'GET' ? `http://${host}/metrics?a=1` : host;
    const sent = request(proxy.url, { method, path, headers: { host }, agent: false }).end();
    const [answer, socket] = await once(sent, method === 'GET' ? 'response' : 'connect');
    socket?.destroy();
    return method === 'GET' && answer.statusCode === 200 ? text(answer) : answer.resume().statusCode;
  };
  const stop = (server: Server) => new Promise((resolve) => server.close(resolve).closeAllConnections());
  try {
    expect(await ask('api')).toBe('first api/metrics?a=1');
    expect(await ask('api:80', 'CONNECT')).toBe(200);
    expect(await ask(`127.0.0.1:${portOf(replicas[1]!)}`)).toBe(403);
    expect(await ask(`127.0.0.1:${portOf(replicas[1]!)}`, 'CONNECT')).toBe(403);
    await stop(replicas[0]!);
    expect(await ask('api')).toBe('second api/metrics?a=1');
    await stop(replicas[1]!);
    expect(await ask('api')).toBe(502);
  } finally {
    await Promise.all([proxy.stop(), ...replicas.map(stop)]);
  }
});
