import { MalformedError } from '../../../../basics/binary.ts';
import { FrameQueue } from '../frame_queue.ts';
import { FRAME_BYTES_MAX, QUEUE_BYTES_MAX, type TransportOptions } from '../transport.ts';
import type { FarPeer } from './far_peer.ts';
import type { Grid } from './grid.ts';
import type { PeerLink } from './peer_link.ts';
import { ADDRESSED_BYTES, headOf, KIND } from './protocol.ts';
import { isReceipt, KEY_BYTES, TunnelExit } from './tunnel.ts';

/** Packets of others take no more of the queue to a neighbour than this, so that the rest is left for this process's own frames. */
const FORWARDED_BYTES_MAX = 0.75 * QUEUE_BYTES_MAX;

export interface SwitchboardParts {
  readonly neighbours: ReadonlyMap<number, PeerLink>;
  readonly farPeers: ReadonlyMap<number, FarPeer>;
  readonly process: number;
  /** Null in a mesh, which has no tunnels. */
  readonly grid: Grid | null;
  readonly onFrame: TransportOptions['onFrame'];
}

/** Takes what arrives on all connections: frames for this process, keys and packets of tunnels, and packets to pass on. */
export class Switchboard {
  readonly #parts: SwitchboardParts;
  /** By sender. */
  readonly #exits = new Map<number, TunnelExit>();
  /** By sender. A queue outlasts its tunnel, or each new key would let a further frame past a busy receiver. */
  readonly #queues = new Map<number, FrameQueue>();

  constructor(parts: SwitchboardParts) {
    this.#parts = parts;
  }

  /** Drops what is left of the tunnel from a process, which would otherwise come after newer frames. */
  closeTunnel(process: number): void {
    this.#queues.get(process)?.clear();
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
    else throw new MalformedError(`unknown frame kind ${kind}`);
    return null;
  }

  close(): void {
    for (const process of this.#exits.keys()) this.closeTunnel(process);
  }

  #takeKey(sender: number, forwarder: number, key: Uint8Array): void {
    if (key.length !== KEY_BYTES) throw new MalformedError(`a key has ${key.length} bytes, not ${KEY_BYTES}`);
    const { process, grid, onFrame } = this.#parts;
    if (grid?.forwarders(sender, process).includes(forwarder) !== true) return;
    const tunnel = new TunnelExit(forwarder, new Uint8Array(key));
    this.closeTunnel(sender);
    this.#exits.set(sender, tunnel);
    if (!this.#queues.has(sender)) this.#queues.set(sender, new FrameQueue((frame) => onFrame(sender, frame)));
    this.#answer(sender, tunnel);
  }

  #passOn(from: number, to: number, packet: Uint8Array): void {
    const { process, grid, neighbours } = this.#parts;
    const link = neighbours.get(to);
    if (link === undefined || grid?.forwarders(from, to).includes(process) !== true) return;
    // A receipt opens the tunnel, so it is passed on only if this process can reach the tunnel's receiver.
    if (isReceipt(packet) && neighbours.get(from)?.isOpen !== true) return;
    if (link.waitingBytes + packet.length <= FORWARDED_BYTES_MAX) link.send(packet, headOf(KIND.forwarded, from));
  }

  /** @param from as the forwarder says; a packet of another process does not open */
  #takePacket(from: number, forwarder: number, packet: Uint8Array): void {
    if (isReceipt(packet)) {
      this.#parts.farPeers.get(from)?.takeReceipt(forwarder, packet);
      return;
    }
    const exit = this.#exits.get(from);
    if (exit?.forwarder !== forwarder) return;
    const frame = exit.open(packet);
    if (frame === null || frame.length > FRAME_BYTES_MAX) return;
    if (frame.length === 0) this.#answer(from, exit);
    // Without receipts the sender connects, and can then be slowed down.
    else if (!this.#queues.get(from)!.push(frame)) this.closeTunnel(from);
  }

  #answer(sender: number, tunnel: TunnelExit): void {
    this.#parts.neighbours.get(tunnel.forwarder)?.send(tunnel.receipt(), headOf(KIND.forward, sender));
  }
}

function checked(frame: Uint8Array): Uint8Array {
  if (frame.length > FRAME_BYTES_MAX) throw new MalformedError(`a frame of ${frame.length} bytes is too long`);
  return frame;
}
