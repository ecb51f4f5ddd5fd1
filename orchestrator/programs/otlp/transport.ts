/** Takes exports by HTTP/1 and by gRPC on one port of loopback, and unpacks them within a limit. */
import { once } from 'node:events';
import { createServer as createHttp1, type IncomingMessage, type ServerResponse } from 'node:http';
import { createServer as createHttp2, type Http2ServerRequest, type Http2ServerResponse } from 'node:http2';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { unzipSync } from 'node:zlib';
import { uncompress } from 'snappyjs';
import { messageOf } from '../../../basics/message_of.ts';
import { NO_QUERIES } from '../../model/pushes.ts';

export const MEBIBYTE = 2 ** 20;
/** The limit of a request, packed and unpacked. Prometheus' own is twice as high. */
const BODY_BYTES_MAX = 16 * MEBIBYTE;
const TOO_LARGE = `a request has more than ${BODY_BYTES_MAX / MEBIBYTE} MiB: make the exporter send smaller batches`;

const QUERY = /^[^?]*\/api\/(v1\/(query|series|label|export|read)|traces|services)/;

/** A gRPC message starts with a flag for compression and its length. */
const GRPC_PREFIX_BYTES = 5;
const GRPC_STATUS: Readonly<Record<number, number>> = { 400: 3, 404: 12, 413: 8, 415: 12 };
const TLS_HANDSHAKE = 0x16;

type Request = IncomingMessage | Http2ServerRequest;

/** Exporters do not send a request again after any of these statuses. */
export class Refusal extends Error {
  readonly status: number;

  constructor(status: 400 | 404 | 413 | 415, message: string) {
    super(message);
    this.status = status;
  }
}

export interface Export {
  readonly path: string;
  readonly headers: Request['headers'];
  /** Returns the body without compression. Rejects with a `Refusal`. */
  read(): Promise<Buffer>;
}

export interface Handler {
  /** Returns further headers for the response. Any error refuses the export. */
  take(sent: Export): Promise<Record<string, number> | undefined>;
  /** @param sent is absent if the connection is refused */
  refused(reason: string, sent?: Export): void;
}

export async function listen(port: number, handler: Handler): Promise<{ readonly port: number; close(): void }> {
  const http1 = createHttp1((request, response) => answer(request, response, handler));
  const http2 = createHttp2((request, response) => answer(request, response, handler));
  const sockets = new Set<Socket>();
  const server = createServer({ noDelay: true }, (socket) => {
    sockets.add(socket.on('error', () => socket.destroy()).once('close', () => sockets.delete(socket)));
    socket.once('data', (first: Buffer) => {
      if (first[0] === TLS_HANDSHAKE) {
        handler.refused('an exporter requires TLS: make it read its endpoint from OTEL_EXPORTER_OTLP_ENDPOINT');
        return void socket.destroy();
      }
      socket.pause().unshift(first);
      // HTTP/2 begins with `PRI`, which is no method of HTTP/1.
      if (first.toString('latin1', 0, 3) === 'PRI') return void http2.emit('connection', socket);
      http1.emit('connection', socket);
      socket.resume();
    });
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  const close = () => {
    server.close();
    for (const socket of sockets) socket.destroy();
  };
  return { port: (server.address() as AddressInfo).port, close };
}

async function answer(request: Request, reply: ServerResponse | Http2ServerResponse, handler: Handler): Promise<void> {
  const response = reply as ServerResponse;
  // Any page in the user's browser can send to loopback. A browser names the page, and an exporter does not.
  if (request.headers.origin !== undefined) return void response.writeHead(403).end();
  const isQuery = QUERY.test(request.url!);
  if (isQuery) handler.refused(NO_QUERIES);
  if (isQuery || request.method !== 'POST') return void response.writeHead(404).end();
  const type = request.headers['content-type'] ?? '';
  const isGrpc = type.startsWith('application/grpc');
  const read = async () => unpack(await readBody(request), request, isGrpc);
  const sent = { path: request.url!.split('?')[0]!, headers: request.headers, read };
  let status = 200;
  let reason = '';
  const headers = await handler.take(sent).catch((error: unknown) => {
    status = error instanceof Refusal ? error.status : 400;
    reason = messageOf(error);
    handler.refused(reason, sent);
    return { 'content-type': 'text/plain' };
  });
  // The rest of a body is dropped unread, since some clients read no answer before they have sent it all.
  request.resume();
  if (!isGrpc) {
    const nothing = type.includes('json') ? '{}' : '';
    return void response.writeHead(status, { 'content-type': type, ...headers }).end(reason || nothing);
  }
  response.writeHead(200, { 'content-type': 'application/grpc' });
  const message = encodeURIComponent(Buffer.from(reason).toString());
  response.addTrailers({ 'grpc-status': GRPC_STATUS[status] ?? 0, 'grpc-message': message });
  response.end(Buffer.alloc(status === 200 ? GRPC_PREFIX_BYTES : 0));
}

/** Never settles if the sender goes away, as a node does that is killed in the middle of a request. */
function readBody(request: Request): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    if (Number(request.headers['content-length']) > BODY_BYTES_MAX) throw new Refusal(413, TOO_LARGE);
    const parts: Buffer[] = [];
    let bytes = 0;
    request.on('data', (part: Buffer) => {
      bytes += part.length;
      if (bytes <= BODY_BYTES_MAX) parts.push(part);
      else if (parts.splice(0).length > 0) reject(new Refusal(413, TOO_LARGE));
    });
    request.once('end', () => request.aborted || resolve(Buffer.concat(parts)));
  });
}

function unpack(whole: Buffer, { headers }: Request, isGrpc: boolean): Buffer {
  const body = isGrpc ? whole.subarray(GRPC_PREFIX_BYTES) : whole;
  const encoding = isGrpc ? whole[0] === 1 && headers['grpc-encoding'] : headers['content-encoding'];
  try {
    if (!encoding || encoding === 'identity') return body;
    if (encoding === 'gzip' || encoding === 'deflate') return unzipSync(body, { maxOutputLength: BODY_BYTES_MAX });
    if (encoding === 'snappy') return uncompress(body, BODY_BYTES_MAX);
  } catch (error) {
    throw /larger than|too big/.test(messageOf(error)) ? new Refusal(413, TOO_LARGE) : error;
  }
  throw new Refusal(415, `an exporter compresses with ${encoding}: use gzip`);
}
