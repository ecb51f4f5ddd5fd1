import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from '@jest/globals';
import type { SystemManifest } from '../../../api/system.ts';
import { connectElsewhere } from './cluster.ts';

test('a node that something else starts again was not down for as long as the fault says', async () => {
  let status = 200;
  const server = createServer((_, response) => response.writeHead(status).end());
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const set = (code: number) => async () => {
    status = code;
  };
  const elsewhere = { targets: [`http://127.0.0.1:${port}`], kill: set(503), start: set(200) };
  const manifest = { name: 'm', ports: [{ name: 'http', first: 1 }], paths: { ready: '/' }, elsewhere };
  const { nodes } = await connectElsewhere({
    manifest: manifest as unknown as SystemManifest,
    readyTimeoutMs: 1000,
    dataDirectory: '',
    signal: new AbortController().signal,
    onReady: () => {},
  } as never);
  const node = nodes[0]!;
  try {
    await node.kill();
    await node.start();
    expect(node.state).toBe('running');
    await node.kill();
    status = 200;
    await expect(node.start()).rejects.toThrow(/was brought back early by something other than Gameday/);
    expect(node.state).toBe('running');
  } finally {
    await new Promise((resolve) => server.close(resolve));
  }
});
