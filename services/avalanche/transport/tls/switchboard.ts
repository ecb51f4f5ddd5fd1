import { MalformedError } from '../../../../kit/binary.ts';
import { FrameQueue } from '../frame_queue.ts';
import { FRAME_BYTES_MAX, type TransportOptions } from '../transport.ts';
import type { FarPeer } from './far_peer.ts';
import type { PeerLink } from './peer_link.ts';
import { ADDRESSED_BYTES, headOf, KIND } from './protocol.ts';
import { isReceipt, KEY_BYTES, TunnelExit } from './tunnel.ts';

/** Packets of others are not passed on while more bytes wait for a neighbour, so that they never displace this process's own frames. */
const FORWARDED_BYTES_MAX = 1024 * 1024;

export interface SwitchboardParts {
  readonly neighbours: ReadonlyMap<number, PeerLink>;
  readonly farPeers: ReadonlyMap<number, FarPeer>;
  /** In a mesh nobody needs one. */
  readonly isForwarder: boolean;
  readonly onFrame: TransportOptions['onFrame'];
}

/** Takes what arrives on all connections: frames for this process, keys and packets of tunnels, and packets to pass on. */
export class Switchboard {
  readonly #parts: SwitchboardParts;
  /** By sender. */
  readonly #exits = new Map<number, { readonly tunnel: TunnelExit; readonly frames: FrameQueue }>();

  constructor(parts: SwitchboardParts) {
    this.#parts = parts;
  }

  /** Drops what is left of the tunnel from a process, which would otherwise come after newer frames. */
  closeTunnel(process: number): void {
    this.#exits.get(process)?.frames.clear();
    this.#exits.delete(process);
  }

  /** @returns what is to be waited for before more is read from this process @throws MalformedError */
  take(process: number, bytes: Buffer): Promise<void> | null {
    const kind = bytes[0];
    if (kind === KIND.frame) return this.#parts.onFrame(process, checked(bytes.subarray(1)));
    if (bytes.length < ADDRESSED_BYTES) throw new MalformedError(`a frame of kind ${kind} names no process`);
    const named = bytes.readUInt16BE(1);
    const rest = bytes.subarray(ADDRESSED_BYTES);
    if (kind === KIND.key) this.#takeKey(process, named, rest);
    else if (kind === KIND.forward) this.#passOn(process, named, rest);
    else if (kind === KIND.forwarded) this.#takePacket(named, process, rest);
    else throw new MalformedError(`there is no frame of kind ${kind}`);
    return null;
  }

  close(): void {
    for (const process of this.#exits.keys()) this.closeTunnel(process);
  }

  #takeKey(sender: number, forwarder: number, key: Uint8Array): void {
    if (key.length !== KEY_BYTES) throw new MalformedError(`a key has ${key.length} bytes, not ${KEY_BYTES}`);
    const tunnel = new TunnelExit(forwarder, new Uint8Array(key));
    this.closeTunnel(sender);
    this.#exits.set(sender, { tunnel, frames: new FrameQueue((frame) => this.#parts.onFrame(sender, frame)) });
    this.#answer(sender, tunnel);
  }

  #passOn(from: number, to: number, packet: Uint8Array): void {
    const { neighbours, isForwarder } = this.#parts;
    const link = neighbours.get(to);
    if (isForwarder && link !== undefined && link.waitingBytes <= FORWARDED_BYTES_MAX)
      link.send(packet, headOf(KIND.forwarded, from));
  }

  /** @param from as the forwarder says; a packet of another process does not open */
  #takePacket(from: number, forwarder: number, packet: Uint8Array): void {
    if (isReceipt(packet)) {
      this.#parts.farPeers.get(from)?.takeReceipt(forwarder, packet);
      return;
    }
    const exit = this.#exits.get(from);
    if (exit?.tunnel.forwarder !== forwarder) return;
    const frame = exit.tunnel.open(packet);
    if (frame === null || frame.length > FRAME_BYTES_MAX) return;
    if (frame.length === 0) this.#answer(from, exit.tunnel);
    // Without receipts the sender connects, and can then be slowed down.
    else if (!exit.frames.push(frame)) this.closeTunnel(from);
  }

  #answer(sender: number, tunnel: TunnelExit): void {
    this.#parts.neighbours.get(tunnel.forwarder)?.send(tunnel.receipt(), headOf(KIND.forward, sender));
  }
}

function checked(frame: Uint8Array): Uint8Array {
  if (frame.length > FRAME_BYTES_MAX) throw new MalformedError(`a frame of ${frame.length} bytes is too long`);
  return frame;
}
