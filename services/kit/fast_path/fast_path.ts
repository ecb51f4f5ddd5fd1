/** Puts the fast path between a server's sockets and Node's parser. */
import type { Socket } from 'node:net';
import type { FastifyInstance } from 'fastify';
import type { JsonRoute } from '../json_route.ts';
import { Connection, type FastPath } from './connection.ts';
import { Responses } from './responses.ts';
import { matchRoutes } from './routes.ts';

export interface FastPathOptions extends Pick<FastPath, 'admission' | 'toError'> {
  /** These must also be routes of the application. */
  readonly routes: readonly JsonRoute[];
  /** Every response gets these headers. */
  readonly headers: Readonly<Record<string, string>>;
}

export function addFastPath(app: FastifyInstance, { routes, headers, admission, toError }: FastPathOptions): void {
  const { server } = app;
  const serverListeners = server.listeners('connection');
  const keepAliveMs = server.keepAliveTimeout;
  const path: FastPath = {
    admission,
    toError,
    keepAliveMs,
    match: matchRoutes(app, routes),
    responses: new Responses(headers, keepAliveMs),
    connections: new Set(),
    handOver(socket) {
      for (const listener of serverListeners) listener.call(server, socket);
    },
  };
  server.removeAllListeners('connection');
  server.on('connection', (socket: Socket) => {
    if (admission.closing) path.handOver(socket);
    else new Connection(socket, path);
  });
  // The server calls this when it stops listening.
  const closeOwnIdleConnections = server.closeIdleConnections.bind(server);
  server.closeIdleConnections = () => {
    for (const connection of path.connections) connection.closeIfIdle();
    closeOwnIdleConnections();
  };
}
