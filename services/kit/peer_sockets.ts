import type { Socket } from 'node:net';
import type { Server } from 'node:tls';

/** Anybody can open a connection without a certificate. Beyond this many of them, the oldest is closed. */
const UNAUTHENTICATED_MAX = 64;

/** Tracks the connections of a TLS server that requires certificates, so that unauthenticated ones cannot lock a peer out. */
export class PeerSockets {
  readonly #sockets = new Set<Socket>();
  /** The keys are remote address and port. The oldest connection comes first. */
  readonly #unauthenticated = new Map<string, Socket>();
  readonly #refused: (address: string, reason: string) => void;

  /**
   * @param peersMax the limit of authenticated connections
   * @param refused is called for each connection that is refused
   */
  constructor(server: Server, peersMax: number, refused: (address: string, reason: string) => void) {
    this.#refused = refused;
    server.maxConnections = peersMax + UNAUTHENTICATED_MAX;
    server.on('connection', (socket: Socket) => this.#accept(socket));
    server.on('secureConnection', (socket) => this.#unauthenticated.delete(remoteEndpoint(socket)));
    server.on('tlsClientError', (error, socket) => refused(socket.remoteAddress ?? '?', describeTlsError(error)));
  }

  /** Closes all connections, because `server.close` would wait for them. */
  destroy(): void {
    for (const socket of this.#sockets) socket.destroy();
  }

  #accept(socket: Socket): void {
    const endpoint = remoteEndpoint(socket);
    this.#sockets.add(socket);
    this.#unauthenticated.set(endpoint, socket);
    socket.on('close', () => {
      this.#sockets.delete(socket);
      if (this.#unauthenticated.get(endpoint) === socket) this.#unauthenticated.delete(endpoint);
    });
    if (this.#unauthenticated.size <= UNAUTHENTICATED_MAX) return;
    const [oldest, evicted] = this.#unauthenticated.entries().next().value!;
    this.#unauthenticated.delete(oldest);
    this.#refused(evicted.remoteAddress ?? '?', 'it sent no certificate, and too many other connections were waiting');
    evicted.destroy();
  }
}

function remoteEndpoint({ remoteAddress, remotePort }: Socket): string {
  return `${remoteAddress} ${remotePort}`;
}

function describeTlsError(error: Error): string {
  const { code } = error as NodeJS.ErrnoException;
  if (code === 'ECONNRESET')
    return 'it aborted the TLS handshake (a member of another cluster does not trust this one)';
  return `TLS: ${code ?? error.message}`;
}
