import type { Socket } from 'node:net';
import type { Server } from 'node:tls';

/** Connections that have shown no certificate yet. Anybody can open them, so beyond this the oldest gives way to the newest. */
const STRANGERS_MAX = 64;

/** The connections to a listener for peers that ask for a certificate. Strangers, however many, do not keep a peer out. */
export class PeerSockets {
  readonly #sockets = new Set<Socket>();
  /** By remote address and port; oldest first. */
  readonly #strangers = new Map<string, Socket>();
  readonly #refused: (address: string, reason: string) => void;

  /**
   * @param peersMax connections that have shown one
   * @param refused somebody was turned away; for the log
   */
  constructor(server: Server, peersMax: number, refused: (address: string, reason: string) => void) {
    this.#refused = refused;
    server.maxConnections = peersMax + STRANGERS_MAX;
    server.on('connection', (socket: Socket) => this.#greet(socket));
    server.on('secureConnection', (socket) => this.#strangers.delete(placeOf(socket)));
    server.on('tlsClientError', (error, socket) => refused(socket.remoteAddress ?? '?', reasonOf(error)));
  }

  /** `server.close` waits for them. */
  destroy(): void {
    for (const socket of this.#sockets) socket.destroy();
  }

  #greet(socket: Socket): void {
    const place = placeOf(socket);
    this.#sockets.add(socket);
    this.#strangers.set(place, socket);
    socket.on('close', () => {
      this.#sockets.delete(socket);
      if (this.#strangers.get(place) === socket) this.#strangers.delete(place);
    });
    if (this.#strangers.size <= STRANGERS_MAX) return;
    const [oldest, stranger] = this.#strangers.entries().next().value!;
    this.#strangers.delete(oldest);
    this.#refused(stranger.remoteAddress ?? '?', 'it showed no certificate while many others came');
    stranger.destroy();
  }
}

function placeOf({ remoteAddress, remotePort }: Socket): string {
  return `${remoteAddress} ${remotePort}`;
}

function reasonOf(error: Error): string {
  const { code } = error as NodeJS.ErrnoException;
  if (code === 'ECONNRESET')
    return 'it gave up during the TLS handshake (a member of another cluster does not trust this one)';
  return `TLS: ${code ?? error.message}`;
}
