import { createServer } from 'node:https';
import { type AddressInfo, createServer as createTcpServer } from 'node:net';
import { expect, test } from '@jest/globals';
import type { SystemManifest } from '../../api/system.ts';
import { selfSigned } from '../../tools/testing/self_signed.ts';
import { NodeClient } from './node_client.ts';

test('a node whose certificate is not trusted is told as that, with the setting that trusts it', async () => {
  const server = createServer(await selfSigned(), (_, response) => response.end());
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
  try {
    const client = new NodeClient({ paths: { ready: '/ready' } } as SystemManifest, url);
    expect(await client.readiness()).toMatch(/^GET .*\/ready: .*certificate.*set NODE_EXTRA_CA_CERTS=<file>/);
  } finally {
    server.close();
  }
});

test('a node without a path for readiness is reached at an IPv6 literal', async () => {
  const server = createTcpServer((socket) => socket.end());
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  try {
    // The IPv4 loopback, which a machine without an IPv6 address reaches, too.
    const url = `http://[::ffff:127.0.0.1]:${(server.address() as AddressInfo).port}`;
    expect(await new NodeClient({} as SystemManifest, url).readiness()).toBe(true);
  } finally {
    server.close();
  }
});
