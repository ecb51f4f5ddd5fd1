/** A server with the bridge's routes for roles, methods, states and all entries, whose answers a test sets. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

export interface FakeNode {
  role: string;
  /** Null makes `readAll` fail. */
  entries: Readonly<Record<string, string>> | null;
  state?: { readonly appliedIndex: number; readonly hash: string } | undefined;
}

export async function fakeBridge(nodes: readonly FakeNode[], methods = { read: true, role: true }) {
  const server = createServer(({ url = '' }, response) => {
    const [, , index, resource] = url.split('/');
    const { entries, state } = nodes[Number(index)]!;
    if (resource === 'roles') response.end(JSON.stringify(nodes.map(({ role }) => role)));
    else if (resource === 'methods') response.end(JSON.stringify({ ...methods, state: state !== undefined }));
    else if (resource === 'state') response.end(JSON.stringify(state));
    else if (entries === null) response.writeHead(502).end('{"error":"LOADING"}');
    else {
      for (const [key, value] of Object.entries(entries)) response.write(`${JSON.stringify({ key, value })}\n`);
      response.end();
    }
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  return {
    urls: nodes.map((_, index) => `http://127.0.0.1:${port}/nodes/${index}`),
    [Symbol.dispose]: () => void server.close(),
  };
}
