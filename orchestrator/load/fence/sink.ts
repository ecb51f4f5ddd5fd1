/** The server to which k6 connects in place of a host that it may not reach. It reads which host was meant, and hangs up. */

import { createServer as createHttpServer, type IncomingMessage, request, type ServerResponse } from 'node:http';
import { constants, createServer as createHttp2Server } from 'node:http2';
import { connect, type Socket } from 'node:net';
import { type Duplex, pipeline } from 'node:stream';
import { createServer as createTlsServer } from 'node:tls';
import { type Place, plainHost } from '../../model/allow.ts';
import { type HostPort, hostPortOf } from '../../model/routes.ts';
import { type Entrance, openEntrance } from '../../programs/relay.ts';

const TLS_HANDSHAKE = 0x16;
/** A client of another protocol may wait for the server to speak first. */
const SILENCE_MS = 2000;

export interface SinkOptions {
  /** Records an attempt. The place is undefined if the client did not name it. */
  block(place: Place | undefined): void;
  /** Returns the shell's proxy, if k6 may use it for that place. k6's connections to the proxy arrive here, too. */
  proxyFor(place: Place, isTunnel: boolean): HostPort | undefined;
}

export function openSink({ block, proxyFor }: SinkOptions): Promise<Entrance> {
  const refuse = (socket: Duplex, place?: Place) => socket.destroy(void block(place));
  const http = createHttpServer((asked, response) => {
    const place = placeIn(URL.canParse(asked.url!) ? asked.url : asked.headers.host);
    const proxy = place && proxyFor(place, false);
    if (proxy === undefined) refuse(asked.socket, place);
    else forward(asked, response, proxy);
  });
  http.on('connect', (asked: IncomingMessage, socket: Duplex) => {
    const place = placeIn(asked.url);
    const proxy = place && proxyFor(place, true);
    if (proxy === undefined) refuse(socket, place);
    else tunnel(asked, socket, proxy);
  });
  http.on('clientError', ({ code }: NodeJS.ErrnoException, socket) =>
    code?.startsWith('HPE_') ? refuse(socket) : socket.destroy(),
  );
  const http2 = createHttp2Server().on('stream', (stream, headers) => {
    block(placeIn(headers[':authority']));
    stream.on('error', () => undefined).close(constants.NGHTTP2_CONNECT_ERROR);
  });
  // Without a certificate, each handshake fails. It has named the host by then, unless that is an IP address.
  const tls = createTlsServer().on('tlsClientError', (_, socket) =>
    refuse(socket, socket.servername ? { host: plainHost(socket.servername) } : undefined),
  );
  return openEntrance('127.0.0.1', 0, (socket: Socket) => {
    socket.unref().setTimeout(SILENCE_MS, () => refuse(socket));
    socket.resume().once('data', (first: Buffer) => {
      socket.setTimeout(0).pause().unshift(first);
      const server = first[0] === TLS_HANDSHAKE ? tls : first.toString('latin1', 0, 4) === 'PRI ' ? http2 : http;
      server.emit('connection', socket);
      if (server === http) socket.resume();
    });
  });
}

function placeIn(address = ''): Place | undefined {
  const found = hostPortOf(address);
  return found && { host: plainHost(found.host), port: found.port };
}

function forward(asked: IncomingMessage, response: ServerResponse, proxy: HostPort): void {
  const sent = request({ ...proxy, method: asked.method, path: asked.url, headers: asked.headers }, (answer) =>
    pipeline(answer, response.writeHead(answer.statusCode!, answer.rawHeaders), () => undefined),
  );
  asked.pipe(sent.on('error', () => response.destroy()));
}

function tunnel({ url, headers }: IncomingMessage, socket: Duplex, proxy: HostPort): void {
  const server = connect(proxy);
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}`);
  server.write([`CONNECT ${url} HTTP/1.1`, ...lines, '\r\n'].join('\r\n'));
  pipeline(socket, server, socket, () => undefined);
}
