import Gun from 'gun/gun.js';
import type { WebSocket } from 'ws';
import { graphOf, readFrames } from './frames.ts';
import { Peer } from './peer.ts';
import { SeenIds } from './seen_ids.ts';

/** The part of GUN that is used here; its own types leave it out. */
interface GunRoot {
  dup: SeenIds;
  /** GUN's in-memory records, by soul. */
  readonly graph: Record<string, unknown>;
  on(event: 'out', message: object): void;
  on(event: 'out', listen: (message: GunMessage) => void): void;
  on(event: 'put', listen: (this: { readonly to: { next(put: GunPut): void } }, put: GunPut) => void): void;
}
interface GunMesh {
  hi(peer: Peer): void;
  bye(peer: Peer): void;
  hear(frame: object, peer: Peer): void;
  say(message: object): void;
  /** Number of peers. */
  readonly near: number;
}
interface GunMessage {
  /** `via` is the peer that it came from. */
  readonly _: { readonly via?: Peer };
}
interface GunPut {
  readonly put: { readonly '#': string; readonly ':': unknown };
}

const gun = Gun as unknown as {
  (options: object): { readonly _: GunRoot };
  Mesh(root: GunRoot): GunMesh;
};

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
  readonly #mesh: GunMesh;
  readonly #options: MeshOptions;
  #isSending = false;

  constructor(options: MeshOptions) {
    this.#options = options;
    // Without WebSocket GUN makes no connections, and no mesh: that is made here, after its `dup` is replaced.
    const root = gun({ WebSocket: false, localStorage: false, peers: {} })._;
    root.dup = new SeenIds(() => performance.now());
    this.#root = root;
    this.#mesh = gun.Mesh(root);
    root.on('out', (message: GunMessage) => {
      // GUN would write the message as JSON before it finds that the only peer is the one that sent it.
      if (message._.via === undefined || this.#mesh.near > 1) this.#mesh.say(message);
    });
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
    const mesh = this.#mesh;
    const peer = new Peer(socket);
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
