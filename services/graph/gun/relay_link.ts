import { WebSocket } from 'ws';
import type { Logger } from '../../kit/logger.ts';
import type { Mesh } from './mesh.ts';

export interface RelayLinkOptions {
  /** `http`, `https`, `ws` or `wss`; a relay of GUN answers at `/gun`. */
  readonly url: string;
  /** The token of the relay; null if it needs none. */
  readonly token: string | null;
  readonly mesh: Mesh;
  readonly logger: Logger;
  /** Connected again; messages may have been lost. */
  readonly onConnected: () => void;
}

const HANDSHAKE_MS_MAX = 2000;
/** First wait before a connection is tried again; doubles up to the maximum, with jitter over its upper half. */
const RETRY_MS_MIN = 100;
const RETRY_MS_MAX = 1000;
const HEARTBEAT_MS = 1000;
/** A connection is closed after this number of heartbeats without an answer. */
const SILENT_MAX = 3;

/** Keeps one connection to a relay. GUN's own gives up after the second failure in a row. */
export class RelayLink {
  readonly #options: RelayLinkOptions;
  #socket: WebSocket | null = null;
  #timer: NodeJS.Timeout | undefined;
  #failures = 0;
  #isClosed = false;
  /** Why there is no connection; null while there is one. */
  problem: string | null = 'not connected yet';

  constructor(options: RelayLinkOptions) {
    this.#options = options;
    this.#connect();
  }

  get url(): string {
    return this.#options.url;
  }

  close(): void {
    this.#isClosed = true;
    clearTimeout(this.#timer);
    this.#socket?.terminate();
  }

  #connect(): void {
    const { token, mesh, logger, onConnected, url } = this.#options;
    const socket = new WebSocket(socketUrl(url), {
      handshakeTimeout: HANDSHAKE_MS_MAX,
      perMessageDeflate: false,
      ...(token === null ? {} : { headers: { authorization: `Bearer ${token}` } }),
    });
    this.#socket = socket;
    let problem = 'the connection was closed';
    socket.on('error', (error) => {
      problem = error.message;
    });
    socket.on('open', () => {
      this.#failures = 0;
      this.problem = null;
      logger.info({ relay: url }, 'connected to the relay');
      mesh.join(socket);
      watch(socket);
      onConnected();
    });
    socket.on('close', () => {
      if (this.#isClosed) return;
      if (problem !== this.problem) logger.warn({ relay: url, problem }, 'no connection to the relay');
      this.problem = problem;
      const wait = Math.min(RETRY_MS_MAX, RETRY_MS_MIN * 2 ** this.#failures);
      this.#failures += 1;
      this.#timer = setTimeout(() => this.#connect(), wait * (0.5 + Math.random() / 2));
    });
  }
}

/** Closes a connection whose other end is gone. Both ends do that. */
export function watch(socket: WebSocket): void {
  let silent = 0;
  const heard = () => {
    silent = 0;
  };
  socket.on('pong', heard);
  socket.on('message', heard);
  const timer = setInterval(() => {
    if (silent === SILENT_MAX) socket.terminate();
    else socket.ping();
    silent += 1;
  }, HEARTBEAT_MS);
  socket.on('close', () => clearInterval(timer));
}

function socketUrl(url: string): string {
  const { href, pathname } = new URL(url.replace(/^http/, 'ws'));
  return pathname === '/' ? new URL('/gun', href).href : href;
}
