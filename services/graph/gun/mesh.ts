import { randomUUID } from 'node:crypto';
import Gun from 'gun/gun.js';
import { WebSocket } from 'ws';
import { graphOf, readFrames } from './frames.ts';

/** The part of GUN that is used here; its own types leave it out. */
interface GunRoot {
  readonly opt: { readonly mesh: GunMesh };
  /** GUN's in-memory records, by soul. */
  readonly graph: Record<string, unknown>;
  on(event: 'out', message: object): void;
  on(event: 'put', listen: (this: { readonly to: { next(put: GunPut): void } }, put: GunPut) => void): void;
}
interface GunMesh {
  hi(peer: GunPeer): void;
  bye(peer: GunPeer): void;
  hear(frame: object, peer: GunPeer): void;
}
interface GunPeer {
  readonly id: string;
  readonly wire: WebSocket;
  /** Sends, in the place of GUN. */
  readonly say: (raw: string) => void;
}
interface GunPut {
  readonly put: { readonly '#': string; readonly ':': unknown };
}

const createGun = Gun as unknown as (options: object) => { readonly _: GunRoot };

/** Bytes that may wait for a slow peer. Beyond this it is disconnected, and asks for what it has missed when it is back. */
const WAITING_BYTES_MAX = 16 * 1024 * 1024;

export interface MeshOptions {
  /** Called with every text that arrives. */
  readonly onText: (text: string) => void;
  /** Called with the number of ignored messages. */
  readonly onRefused: (count: number) => void;
}

/**
 * GUN's mesh in this process: what is sent reaches every peer of every peer once. It keeps nothing, because GUN would hold every text in memory for ever.
 */
export class Mesh {
  readonly #root: GunRoot;
  readonly #options: MeshOptions;
  #isSending = false;

  constructor(options: MeshOptions) {
    this.#options = options;
    // Connections are made elsewhere, but without the class GUN makes no mesh.
    const root = createGun({ WebSocket, localStorage: false, peers: {} })._;
    this.#root = root;
    const heard = (text: unknown) => {
      if (!this.#isSending && typeof text === 'string') options.onText(text);
    };
    root.on('put', function (message) {
      this.to.next(message);
      delete root.graph[message.put['#']];
      heard(message.put[':']);
    });
  }

  send(text: string): void {
    // GUN calls listeners for local writes, too, synchronously.
    this.#isSending = true;
    this.#root.on('out', { put: graphOf(text) });
    this.#isSending = false;
  }

  /** Makes an open connection one of the mesh, until it is closed. @param onMessages told how many came at once */
  join(socket: WebSocket, onMessages: (count: number) => void = () => {}): void {
    const { mesh } = this.#root.opt;
    const peer: GunPeer = {
      // GUN lists in a message the peers that have it, by this id, and leaves them out. So each needs its own.
      id: randomUUID(),
      wire: socket,
      say: (raw) => {
        if (socket.bufferedAmount > WAITING_BYTES_MAX) socket.terminate();
        else if (socket.readyState === WebSocket.OPEN) socket.send(raw);
      },
    };
    socket.on('message', (data) => {
      const { admitted, refused } = readFrames(String(data));
      if (refused > 0) this.#options.onRefused(refused);
      onMessages(admitted.length + refused);
      for (const frame of admitted) mesh.hear(frame, peer);
    });
    socket.on('close', () => mesh.bye(peer));
    mesh.hi(peer);
  }
}
