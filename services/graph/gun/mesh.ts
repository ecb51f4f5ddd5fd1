/**
 * The only file that uses GUN's private fields. GUN's public interface keeps every record in memory for ever, and cannot
 * filter messages. `mesh_fields.test.ts` names each field, and fails when GUN drops one.
 */
import { randomUUID } from 'node:crypto';
import Gun from 'gun/gun.js';
import { WebSocket } from 'ws';
import { type Frame, graphOf, readFrames, textOf } from './frames.ts';

/** A slow peer is disconnected when more bytes than this wait for it. It asks for what it missed when it is back. */
const WAITING_BYTES_MAX = 16 * 1024 * 1024;
const OPEN_BATCH = '[';
/** The id of a message is remembered for at least this long, as in GUN. */
const GENERATION_MS = 9000;

/** What the mesh needs of an instance of GUN. */
interface GunRoot {
  readonly opt: { readonly peers: object };
  readonly dup: object;
  readonly on: unknown;
}
interface GunMesh {
  hi(peer: Peer): void;
  bye(peer: Peer): void;
  say(message: Partial<Frame> & { readonly _: Notes }): void;
  /** Number of peers. */
  readonly near: number;
}

export const gun = Gun as unknown as {
  readonly on: unknown;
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
  readonly #seen = new SeenIds();
  /** A whole instance of GUN would merge each text into its graph, and there is never anything to merge. */
  readonly #mesh = gun.Mesh({ opt: { peers: {} }, dup: this.#seen, on: gun.on });
  readonly #options: MeshOptions;

  constructor(options: MeshOptions) {
    this.#options = options;
  }

  send(text: string): void {
    this.#mesh.say({ put: graphOf(text), _: new Notes() });
  }

  /** Adds an open connection to the mesh until it closes. `onMessages` gets the number of messages that arrived together. */
  join(socket: WebSocket, onMessages: (count: number) => void = () => {}): void {
    const mesh = this.#mesh;
    const peer = new Peer(socket);
    socket.on('message', (data) => {
      const { admitted, refused } = readFrames(String(data));
      if (refused > 0) this.#options.onRefused(refused);
      onMessages(admitted.length + refused);
      for (const frame of admitted) this.#hear(frame, peer);
    });
    socket.on('close', () => mesh.bye(peer));
    mesh.hi(peer);
  }

  /** Takes the place of GUN's `hear`, which makes its own {@link Notes}. */
  #hear(frame: Frame, peer: Peer): void {
    const id = frame['#'];
    if (this.#seen.check(id)) return;
    this.#seen.track(id);
    // GUN would write the message as JSON before it finds that the only peer is the one that sent it.
    if (this.#mesh.near > 1) this.#mesh.say({ '#': id, put: frame.put, _: new Notes(peer) });
    this.#options.onText(textOf(frame));
  }
}

/**
 * What GUN notes about a message, and does not send. GUN's own notes are a function that V8 creates in the old
 * generation, so that the whole message survives every garbage collection until the next full one.
 */
class Notes {
  /** The peer that the message came from. */
  readonly via: Peer | undefined;

  constructor(via?: Peer) {
    this.via = via;
  }

  toJSON(): undefined {}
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

  /** @returns a record for GUN to write into */
  readonly track = (id: string): object => {
    if (this.#young.has(id)) return {};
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
