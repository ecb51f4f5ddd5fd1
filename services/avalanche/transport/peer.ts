import type { PeerView } from '../api.ts';
import { FrameQueue } from './frame_queue.ts';
import { SILENT_CHECKS_MAX, type TransportOptions } from './transport.ts';

/** Another process, for transports that cannot slow a sender down: whether it is there, and a bounded queue of its frames. */
export class Peer {
  readonly process: number;
  readonly address: string;
  readonly #options: TransportOptions;
  readonly #frames: FrameQueue;
  #silentChecks = 0;
  #isConnected = false;

  constructor({ process, address }: TransportOptions['peers'][number], options: TransportOptions) {
    this.process = process;
    this.address = address;
    this.#options = options;
    this.#frames = new FrameQueue((frame) => options.onFrame(process, frame));
  }

  get isConnected(): boolean {
    return this.#isConnected;
  }

  status(protocol: string, group: string | null = null): PeerView {
    const { process, address, isConnected: connected } = this;
    return { process, address, connected, group: connected ? group : null, protocol: connected ? protocol : null };
  }

  heard(): void {
    this.#silentChecks = 0;
    if (this.#isConnected) return;
    this.#isConnected = true;
    this.#options.logger.info({ peer: this.process }, 'connected to a peer');
    this.#options.onPeer?.(this.process, true);
  }

  /** To be called every `checkMs`. @returns whether it has been silent for too long */
  check(): boolean {
    if (++this.#silentChecks <= SILENT_CHECKS_MAX) return false;
    this.#silentChecks = 0;
    this.lost(`no response to ${SILENT_CHECKS_MAX} liveness checks`);
    return true;
  }

  lost(reason: string): void {
    if (!this.#isConnected) return;
    this.#isConnected = false;
    this.#options.logger.warn({ peer: this.process, reason }, 'no connection to a peer');
    this.#options.onPeer?.(this.process, false);
  }

  /** @returns false when the frame was dropped */
  receive(frame: Uint8Array): boolean {
    return this.#frames.push(frame);
  }
}

export function peersOf(options: TransportOptions): ReadonlyMap<number, Peer> {
  return new Map(options.peers.map((peer) => [peer.process, new Peer(peer, options)]));
}
