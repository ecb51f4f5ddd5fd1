/**
 * The only file that uses GUN's private fields. GUN's public interface keeps every record in memory for ever, and cannot
 * filter messages. `mesh_fields.test.ts` names each field, and fails when GUN drops one.
 */
import { randomUUID } from 'node:crypto';
import Gun from 'gun/gun.js';
import { WebSocket } from 'ws';
import { graphOf, readFrames } from './frames.ts';

/** A slow peer is disconnected when more bytes than this wait for it. It asks for what it missed when it is back. */
const WAITING_BYTES_MAX = 16 * 1024 * 1024;
const OPEN_BATCH = '[';
/** The id of a message is remembered for at least this long, as in GUN. */
const GENERATION_MS = 9000;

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

export const gun = Gun as unknown as {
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
 * GUN's mesh in this process. A text that is sent reaches every peer of every peer once, and is not kept.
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
    root.dup = new SeenIds();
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

  /** Adds an open connection to the mesh until it closes. `onMessages` gets the number of messages that arrived together. */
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

/**
 * A connection, as GUN's mesh sees it. After each message GUN starts a timer, and holds further ones in `batch` until that fires, a millisecond or more
 * later. This peer's batch is always open and always empty: what GUN appends is sent at once, and no timer is started.
 */
class Peer {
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

  /** The number of characters in the batch. It stays 0, so GUN never finds the batch full. */
  get tail(): number {
    return 0;
  }

  set tail(_characters: number) {}

  /** GUN calls this instead of writing to the socket. */
  say(raw: string): void {
    const socket = this.#socket;
    if (socket.bufferedAmount > WAITING_BYTES_MAX) socket.terminate();
    else if (socket.readyState === WebSocket.OPEN) socket.send(raw);
  }
}

/**
 * The ids of recent messages, by which GUN passes each on only once. It takes the place of GUN's `dup`, which keeps two records for each message and
 * holds up the process while it walks through them all. Here a whole generation is dropped at once.
 */
class SeenIds {
  /** GUN looks here for the way back of an answer. The nodes' messages get no answers. */
  readonly s = {};
  #young = new Set<string>();
  #old = new Set<string>();
  #begunMs = performance.now();

  /** GUN calls this and `track` without their object. */
  readonly check = (id: string): boolean => this.#young.has(id) || this.#old.has(id);

  /** @param id an object for each single value of a message, which only answers refer to @returns a record for GUN to write into */
  readonly track = (id: string | object): object => {
    if (typeof id !== 'string' || this.#young.has(id)) return {};
    const nowMs = performance.now();
    if (nowMs - this.#begunMs >= GENERATION_MS) {
      this.#old = this.#young;
      this.#young = new Set();
      this.#begunMs = nowMs;
    }
    this.#young.add(id);
    return {};
  };
}
