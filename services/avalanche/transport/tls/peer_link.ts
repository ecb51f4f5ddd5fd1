import { connect, type SecureContext, type TLSSocket } from 'node:tls';
import { QUEUE_BYTES_MAX, SILENT_CHECKS_MAX } from '../transport.ts';
import type { Credentials, Identify } from './identity.ts';
import { FRAME_HEAD, groupOf, NOTHING, tlsOptions } from './protocol.ts';
import { WriteQueue } from './write_queue.ts';

export interface PeerPlace {
  readonly process: number;
  readonly host: string;
  readonly port: number;
}

export interface PeerLinkOptions {
  readonly credentials: Credentials;
  /** It is built from `credentials` once, and all links share it. */
  readonly secureContext: SecureContext;
  readonly identify: Identify;
  /** The time between two checks that the peer is still there. */
  readonly checkMs: number;
  /** Called on every transition; `reason` says why a connection was lost or could not be made. */
  readonly onState: (isOpen: boolean, reason: string | null) => void;
}

const BACKOFF_MS_MIN = 50;
const BACKOFF_MS_MAX = 1000;
const CLOSE_MS_MAX = 500;

/**
 * One direction to one peer. It dials by itself, and again after 50 ms to 1 s; meanwhile what is sent is dropped. The other direction is a
 * connection of its own, so that the two sides need not agree which of two connections to keep.
 */
export class PeerLink {
  readonly place: PeerPlace;
  readonly #options: PeerLinkOptions;
  readonly #queue = new WriteQueue();
  #socket: TLSSocket | null = null;
  /** The peer has answered: a handshake may seem complete here and be refused there. */
  #isOpen = false;
  #isClosed = false;
  #isFlushScheduled = false;
  #redial: NodeJS.Timeout | null = null;
  #backoffMs = BACKOFF_MS_MIN;

  constructor(place: PeerPlace, options: PeerLinkOptions) {
    this.place = place;
    this.#options = options;
    this.#dial();
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  /** The key exchange group that the two sides negotiated; null while there is no connection. */
  get group(): string | null {
    return this.#isOpen ? groupOf(this.#socket!) : null;
  }

  get protocol(): string | null {
    return this.#isOpen ? this.#socket!.getProtocol() : null;
  }

  get waitingBytes(): number {
    return this.#queue.bytes + (this.#socket?.writableLength ?? 0);
  }

  get waitedMs(): number {
    return this.#queue.waitedMs;
  }

  hasRoomFor(frame: Uint8Array): boolean {
    return this.#isOpen && this.waitingBytes + frame.length <= QUEUE_BYTES_MAX;
  }

  /** @param frame is not to be changed afterwards. @returns false when it was dropped */
  send(frame: Uint8Array, head: Uint8Array = FRAME_HEAD): boolean {
    if (!this.hasRoomFor(frame)) return false;
    this.#queue.push(head, frame);
    if (!this.#isFlushScheduled) {
      this.#isFlushScheduled = true;
      process.nextTick(() => {
        this.#isFlushScheduled = false;
        this.#flush();
      });
    }
    return true;
  }

  /** The peer has just been heard from: no reason to wait any longer. */
  dialNow(): void {
    if (this.#redial === null || this.#isClosed) return;
    clearTimeout(this.#redial);
    this.#dial();
  }

  /** Resolves when the peer has closed its side too, or takes too long. What has not been written by now is dropped. */
  close(): Promise<void> {
    this.#isClosed = true;
    this.#isOpen = false;
    if (this.#redial !== null) clearTimeout(this.#redial);
    const socket = this.#socket;
    if (socket === null) return Promise.resolve();
    return new Promise((resolve) => {
      const timer = setTimeout(() => socket.destroy(), CLOSE_MS_MAX);
      socket.once('close', () => {
        clearTimeout(timer);
        resolve();
      });
      if (socket.connecting) socket.destroy();
      else socket.end();
    });
  }

  /** One write for all that was sent since the last one, so that it takes few TLS records. The next waits until this one is done. */
  #flush(): void {
    const socket = this.#socket;
    if (!this.#isOpen || socket === null || socket.writableLength > 0 || this.#queue.bytes === 0) return;
    socket.write(this.#queue.take(), () => {
      if (socket === this.#socket) this.#flush();
    });
  }

  #dial(): void {
    this.#redial = null;
    const { credentials, secureContext, identify, checkMs, onState } = this.#options;
    const { process: expected, host, port } = this.place;
    const socket = connect({ ...tlsOptions(credentials), secureContext, host, port });
    this.#socket = socket;
    socket.setNoDelay(true);
    let reason = 'it closed the connection';
    let silentChecks = 0;
    let checks = 0;
    const timer = setInterval(() => {
      checks += 1;
      // Counted, not timed: a process that was stopped itself does not take its peers for silent.
      silentChecks += 1;
      if (silentChecks > SILENT_CHECKS_MAX)
        socket.destroy(new Error(`no response to ${SILENT_CHECKS_MAX} liveness checks`));
      else if (this.#isOpen) this.send(NOTHING, NOTHING);
    }, checkMs);
    const onAnswer = () => {
      silentChecks = 0;
      if (this.#isOpen || this.#isClosed) return;
      this.#isOpen = true;
      onState(true, null);
    };
    socket.once('secureConnect', () => {
      const found = identify(socket.getPeerX509Certificate());
      if (found === expected) socket.on('data', onAnswer);
      else
        socket.destroy(
          new Error(typeof found === 'string' ? found : `it is process ${found}, not process ${expected}`),
        );
    });
    socket.on('error', (error) => {
      reason = error.message;
    });
    socket.on('close', () => {
      clearInterval(timer);
      if (this.#isClosed) this.#socket = null;
      else this.#lost(reason, checks > 0);
    });
  }

  #lost(reason: string, hasLasted: boolean): void {
    this.#backoffMs = this.#isOpen && hasLasted ? BACKOFF_MS_MIN : Math.min(BACKOFF_MS_MAX, this.#backoffMs * 2);
    this.#socket = null;
    this.#isOpen = false;
    this.#queue.clear();
    this.#redial = setTimeout(() => this.#dial(), this.#backoffMs);
    this.#options.onState(false, reason);
  }
}
