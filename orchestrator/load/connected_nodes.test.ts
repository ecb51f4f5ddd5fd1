import { once } from 'node:events';
import { type AddressInfo, connect, createServer } from 'node:net';
import { expect, test } from '@jest/globals';
import { connectedNodes } from './connected_nodes.ts';

test('a node is connected if the process has a connection to its host and to one of its ports', async () => {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const client = connect(port, '127.0.0.1');
  await once(client, 'connect');
  const nodes = [
    { index: 0, url: 'http://127.0.0.1:1', ports: { http: 1, data: port } },
    { index: 1, url: `http://127.0.0.2:${port}`, ports: { http: port, data: port } },
    { index: 2, url: 'http://127.0.0.1:2', ports: { http: 2, data: 2 } },
  ];
  try {
    expect(await connectedNodes(process.pid, nodes)).toEqual([0]);
    expect(await connectedNodes(process.ppid, nodes)).toEqual([]);
  } finally {
    client.destroy();
    server.close();
  }
});
