/** Protects a server on loopback from foreign web pages, which could otherwise reach it through the user's browser. */

import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders, type ServerOptions } from 'node:http';
import type { AddressInfo } from 'node:net';

const LOOPBACK = /^(127\.0\.0\.1|localhost)(:\d+)?$/;

/** Returns why a request is refused, or undefined if it comes from this machine's own programs and pages. */
export function refusalOf({ host = '', origin }: IncomingHttpHeaders): { status: number; message: string } | undefined {
  // A page can make its own name resolve to 127.0.0.1. The browser then still sends that name.
  if (!LOOPBACK.test(host)) return { status: 421, message: `this server is 127.0.0.1, not ${host}` };
  if (origin !== undefined && !LOOPBACK.test(origin.replace(/^http:\/\//, '')))
    return { status: 403, message: `this server does not accept requests from pages of ${origin}` };
  return undefined;
}

/** Answers every request that is not refused with what `answer` gives then. */
export async function serveJson(answer: () => Promise<unknown>, options: ServerOptions = {}) {
  const server = createServer(options, ({ headers }, response) => {
    const refusal = refusalOf(headers);
    if (refusal !== undefined) return void response.writeHead(refusal.status).end(refusal.message);
    answer().then(
      (value) => response.end(JSON.stringify(value)),
      () => response.writeHead(500).end(),
    );
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const stop = () => server.close().closeAllConnections();
  return { url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, stop, [Symbol.dispose]: stop };
}
