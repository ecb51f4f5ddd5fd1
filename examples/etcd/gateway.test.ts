import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from '@jest/globals';
import { keptConnection } from './gateway.ts';

test('a connection that nobody uses sends a request, so that etcd does not wait for it at SIGTERM', async () => {
  const server = createServer((request, response) => response.end(JSON.stringify(request.url)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const first = once(server, 'request');
  const connection = await keptConnection('127.0.0.1', (server.address() as AddressInfo).port);
  try {
    expect((await first)[0].url).toBe('/version');
    expect(await connection.ask('kv/range', {})).toBe('/v3/kv/range');
  } finally {
    connection.close();
    server.close();
  }
});
