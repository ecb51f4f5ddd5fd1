import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import type { FastifyInstance } from 'fastify';
import { type WebSocket, WebSocketServer } from 'ws';
import type { Metrics } from '../../../basics/metrics.ts';
import { authorized } from '../../kit/admin_routes.ts';
import { createApp } from '../../kit/http.ts';
import type { Logger } from '../../kit/logger.ts';
import type { RelayConfig } from '../config.ts';
import { Mesh } from '../gun/mesh.ts';
import { watch } from '../gun/relay_link.ts';
import { limitRate } from './rate_limit.ts';

export interface RelayOptions {
  readonly config: Pick<RelayConfig, 'token' | 'messageBytesMax' | 'messagesPerSecond' | 'connectionsMax'>;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

/** The WebSocket path. GUN's own clients use the same one. */
const PATH = '/gun';
const REFUSED_MS_MAX = 1000;

/**
 * A relay of GUN: passes messages of each node on to all others, and stores nothing. It accepts only texts under their own hash, from nodes with the token,
 * and limits their size and rate.
 */
export async function createRelay({ config, logger, metrics }: RelayOptions): Promise<FastifyInstance> {
  const { token, messageBytesMax: maxPayload, messagesPerSecond, connectionsMax } = config;
  const connections = metrics.gauge({ name: 'graph_relay_connections', help: 'Nodes that are connected.' });
  const messages = metrics.counter({ name: 'graph_relay_messages_total', help: 'Messages that were forwarded.' });
  const refused = metrics.counter({
    name: 'graph_relay_refused_total',
    help: 'Connections and messages that were refused, by reason.',
    labels: ['reason'],
  });
  for (const reason of ['path', 'origin', 'token', 'full', 'message', 'size']) refused.inc({ reason }, 0);
  const health = () => ({ status: 'ok', connections: sockets.clients.size });
  const app = await createApp({ logger, metrics, ready: () => ({ ready: true }), health, upgradeTo: 'websocket' });
  const sockets = new WebSocketServer({ noServer: true, maxPayload, perMessageDeflate: false });
  const mesh = new Mesh({
    onText: () => messages.inc(),
    onRefused: (count) => refused.inc({ reason: 'message' }, count),
  });
  metrics.beforeScrape(() => connections.set(sockets.clients.size));

  const welcome = (socket: WebSocket) => {
    socket.on('error', (error: Error & { readonly code?: string }) => {
      if (error.code === 'WS_ERR_UNSUPPORTED_MESSAGE_LENGTH') refused.inc({ reason: 'size' });
      logger.warn({ problem: error.message }, 'closed a connection');
    });
    watch(socket);
    mesh.join(socket, limitRate(socket, messagesPerSecond));
  };
  app.server.on('upgrade', (request: IncomingMessage, stream: Duplex, head: Buffer) => {
    const refusal = refusalOf(request, token, sockets.clients.size >= connectionsMax);
    if (refusal === null) {
      sockets.handleUpgrade(request, stream, head, welcome);
      return;
    }
    refused.inc({ reason: refusal.reason });
    logger.warn({ reason: refusal.reason }, 'refused a connection');
    // A refused client may be gone already, or never close its side.
    stream.on('error', () => stream.destroy());
    setTimeout(() => stream.destroy(), REFUSED_MS_MAX).unref();
    stream.end(`HTTP/1.1 ${refusal.status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`);
  });
  app.addHook('preClose', (done) => {
    for (const socket of sockets.clients) socket.close(1001, 'the relay is shutting down');
    done();
  });
  return app;
}

interface Refusal {
  readonly reason: 'path' | 'origin' | 'token' | 'full';
  readonly status: string;
}

function refusalOf({ url, headers }: IncomingMessage, token: string | null, isFull: boolean): Refusal | null {
  if (url?.split('?', 1)[0] !== PATH) return { reason: 'path', status: '404 Not Found' };
  // Otherwise any web page could use a relay on the machine of its reader. Browsers send this header, and nodes do not.
  if (headers.origin !== undefined) return { reason: 'origin', status: '403 Forbidden' };
  if (token !== null && !authorized(headers.authorization, token))
    return { reason: 'token', status: '401 Unauthorized' };
  return isFull ? { reason: 'full', status: '503 Service Unavailable' } : null;
}
