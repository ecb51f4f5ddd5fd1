/** A stand-in that speaks HTTP, gRPC and WebSocket, and is as broken as `SHOP_MODE` says. It always looks ready to Gameday. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage } from 'node:http';
import { createServer as createHttp2, type ServerHttp2Stream } from 'node:http2';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { WebSocketServer } from 'ws';

const { SHOP_MODE, SHOP_PORT, SHOP_GRPC_PORT, SHOP_DATA = '', SHOP_COUNTS_ERRORS } = process.env;
const refuses = SHOP_MODE === 'refuses';
/** It answers with status 200 and an error, as GraphQL and JSON-RPC do. */
const errs = SHOP_MODE === 'errs';
let errors = 0;

function answer(): string {
  if (errs && SHOP_COUNTS_ERRORS) errors += 1;
  return errs ? 'error' : 'fine';
}

/** The registers of the template of `gameday init`. All nodes share one folder. */
async function register(request: IncomingMessage): Promise<[status: number, body: string]> {
  const file = join(SHOP_DATA, `register-${encodeURIComponent(request.url!)}`);
  if (request.method === 'GET') return existsSync(file) ? [200, readFileSync(file, 'utf8')] : [404, ''];
  writeFileSync(file, await text(request));
  return [200, ''];
}

async function route(request: IncomingMessage): Promise<[status: number, body: string]> {
  if (request.url === '/ready') return [200, 'yes'];
  if (request.url === '/metrics') return [200, `shop_errors_total ${errors}\n`];
  if (request.url === '/login') return [200, SHOP_GRPC_PORT!];
  if (refuses) return [503, 'come back later'];
  return request.url!.startsWith('/registers/') && !errs ? register(request) : [200, answer()];
}

const server = createServer(async (request, response) => {
  const [status, body] = await route(request);
  response.writeHead(status).end(body);
}).listen(Number(SHOP_PORT), '127.0.0.1');

new WebSocketServer({ server, verifyClient: (_, accept) => accept(!refuses, 503) }).on('connection', (socket) =>
  socket.on('error', () => {}).on('message', () => socket.send(answer())),
);

createHttp2()
  .on('stream', (stream: ServerHttp2Stream) => {
    stream.on('error', () => {}).resume();
    stream.on('end', () => {
      const headers = { ':status': 200, 'content-type': 'application/grpc' };
      if (refuses) return stream.respond({ ...headers, 'grpc-status': '14' }, { endStream: true });
      const value = Buffer.from(answer());
      stream.respond(headers, { waitForTrailers: true });
      stream.on('wantTrailers', () => stream.sendTrailers({ 'grpc-status': '0' }));
      // A frame with one message, whose field 1 is the text.
      stream.end(Buffer.from([0, 0, 0, 0, value.length + 2, 0x0a, value.length, ...value]));
    });
  })
  .listen(Number(SHOP_GRPC_PORT), '127.0.0.1');
