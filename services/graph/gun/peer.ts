import { randomUUID } from 'node:crypto';
import { WebSocket } from 'ws';

/** Bytes that may wait for a slow peer. Beyond this it is disconnected, and asks for what it has missed when it is back. */
const WAITING_BYTES_MAX = 16 * 1024 * 1024;
const OPEN_BATCH = '[';

/**
 * A connection, as GUN's mesh sees it. After each message GUN starts a timer, and holds further ones in `batch` until that fires, a millisecond or more
 * later. This peer's batch is always open and always empty: what GUN appends is sent at once, and no timer is started.
 */
export class Peer {
  /** GUN lists in a message the peers that have it, by this id, and leaves them out. So each needs its own. */
  readonly id = randomUUID();
  /** GUN sets it to null when the peer has left. */
  readonly wire: WebSocket;
  readonly #socket: WebSocket;

  constructor(socket: WebSocket) {
    this.wire = socket;
    this.#socket = socket;
  }

  get batch(): string {
    return OPEN_BATCH;
  }

  set batch(appended: string) {
    this.say(appended.slice(OPEN_BATCH.length));
  }

  /** Characters in the batch. With none, GUN never takes it for full. */
  get tail(): number {
    return 0;
  }

  set tail(_characters: number) {}

  /** Sends, in the place of GUN. */
  say(raw: string): void {
    const socket = this.#socket;
    if (socket.bufferedAmount > WAITING_BYTES_MAX) socket.terminate();
    else if (socket.readyState === WebSocket.OPEN) socket.send(raw);
  }
}
