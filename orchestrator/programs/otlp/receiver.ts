/** Receives the nodes' spans by OTLP/HTTP on loopback and appends them to a file, so that a run needs no collector. */
import { once } from 'node:events';
import { appendFileSync, statSync } from 'node:fs';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { gunzipSync } from 'node:zlib';
import { messageOf } from '../../../basics/message_of.ts';
import type { TraceSpan } from '../../model/traces.ts';

export interface SpanReceiverOptions {
  readonly file: string;
  /** The port to listen on; by default any free one. */
  readonly port?: number;
  readonly fileBytesMax?: number;
  /** Called once, the first time that spans are lost. The verdict does not depend on them. */
  readonly onLoss: (message: string) => void;
}

export interface SpanReceiver {
  readonly url: string;
  stop(): void;
}

const MEBIBYTE = 2 ** 20;
const BODY_BYTES_MAX = 16 * MEBIBYTE;
const FORMATS = { 'application/json': 'json', 'application/x-protobuf': 'protobuf' } as const;

export async function receiveSpans(options: SpanReceiverOptions): Promise<SpanReceiver> {
  const { file, port = 0, fileBytesMax = 256 * MEBIBYTE, onLoss } = options;
  let bytes = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
  let hasLost = false;
  const store = (spans: readonly TraceSpan[]) => {
    if (bytes >= fileBytesMax) throw new Error(`a run keeps ${fileBytesMax / MEBIBYTE} MiB of them: lower --traces`);
    const line = `${JSON.stringify({ spans })}\n`;
    bytes += line.length;
    appendFileSync(file, line);
  };
  const server = createServer(async (request, response) => {
    const type = request.headers['content-type']?.split(';')[0] as keyof typeof FORMATS;
    if (request.method !== 'POST' || request.url !== '/v1/traces') return void response.writeHead(404).end();
    if (!Object.hasOwn(FORMATS, type)) return void response.writeHead(415).end();
    try {
      // The library for protobuf is slow to load, and the nodes wait for the receiver.
      const [body, { readExport }] = await Promise.all([readBody(request), import('./decode.ts')]);
      store(readExport(body, FORMATS[type]));
      response.writeHead(200, { 'content-type': type }).end(FORMATS[type] === 'json' ? '{}' : '');
    } catch (error) {
      // Exporters do not retry after a 400.
      response.writeHead(400).end();
      // A node that is killed may be in the middle of a request.
      if (hasLost || (error as NodeJS.ErrnoException).code === 'ECONNRESET') return;
      hasLost = true;
      onLoss(`spans are not stored: ${messageOf(error)}`);
    }
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    stop: () => server.close().closeAllConnections(),
  };
}

async function readBody(request: IncomingMessage): Promise<Buffer> {
  const parts: Buffer[] = [];
  let bytes = 0;
  for await (const part of request as AsyncIterable<Buffer>) {
    bytes += part.length;
    if (bytes <= BODY_BYTES_MAX) parts.push(part);
  }
  if (bytes > BODY_BYTES_MAX) throw new Error(`a request has more than ${BODY_BYTES_MAX / MEBIBYTE} MiB`);
  const body = Buffer.concat(parts);
  return request.headers['content-encoding'] === 'gzip' ? gunzipSync(body, { maxOutputLength: BODY_BYTES_MAX }) : body;
}
