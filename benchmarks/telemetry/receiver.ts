/** Takes the nodes' spans by OTLP/HTTP, on the same processors. It reads them only when it is asked for their number. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

export interface Receiver {
  readonly endpoint: string;
  /** The spans that have arrived since the last call. */
  takeCount(): number;
  close(): void;
}

export async function startReceiver(): Promise<Receiver> {
  const bodies: Buffer[][] = [];
  const server = createServer((request, response) => {
    const chunks: Buffer[] = [];
    request.on('data', (chunk: Buffer) => chunks.push(chunk));
    request.once('end', () => {
      bodies.push(chunks);
      response.end('{}');
    });
  });
  // A paused node would find its connection closed.
  server.keepAliveTimeout = 0;
  await once(server.listen(0, '127.0.0.1').unref(), 'listening');
  const spansIn = (chunks: Buffer[]) => Buffer.concat(chunks).toString().split('"spanId"').length - 1;
  return {
    endpoint: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    takeCount: () => bodies.splice(0).reduce((sum, chunks) => sum + spansIn(chunks), 0),
    close: () => void server.close(),
  };
}
