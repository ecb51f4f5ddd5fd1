/** libp2p over TCP with noise and yamux: one stream for each direction. Its handshake (X25519, Ed25519) is not quantum-resistant. */
import { lookup } from 'node:dns/promises';
import { mkdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { noise } from '@libp2p/noise';
import { tcp } from '@libp2p/tcp';
import { yamux } from '@libp2p/yamux';
import { multiaddr } from '@multiformats/multiaddr';
import { createLibp2p, type Libp2p } from 'libp2p';
import { messageOf } from '../../../basics/message_of.ts';
import { replaceFile } from '../../kit/durable_files.ts';
import { FrameSplitter } from '../../kit/frame_splitter.ts';
import { type Peer, peersOf } from './peer.ts';
import {
  CHECK_MS,
  FRAME_BYTES_MAX,
  PROTOCOL,
  QUEUE_BYTES_MAX,
  type Transport,
  type TransportOptions,
} from './transport.ts';

type Stream = Awaited<ReturnType<Libp2p['dialProtocol']>>;

const NOTHING = new Uint8Array(0);
const ANSWER = new Uint8Array(1);
/** libp2p's default of five new connections a second from one host is too low for many processes on one machine. */
const CONNECTIONS_MAX = 2048;

export async function openLibp2pTransport(options: TransportOptions): Promise<Transport> {
  const { process, host, port, logger, checkMs = CHECK_MS } = options;
  const directory = `${options.directory}-libp2p`;
  const node = await createLibp2p({
    addresses: { listen: [await addressOf(host, port)] },
    transports: [tcp()],
    connectionEncrypters: [noise()],
    streamMuxers: [yamux()],
    connectionManager: { inboundConnectionThreshold: CONNECTIONS_MAX, maxConnections: CONNECTIONS_MAX },
    connectionMonitor: { enabled: false },
  });
  const links = new Map(
    [...peersOf(options)].map(([number, peer]) => [number, new Link(node, peer, directory, logger)]),
  );
  await node.handle(`/${PROTOCOL}`, async (stream, connection) => {
    for (const link of links.values())
      if ((await link.identity()) === connection.remotePeer.toString()) return link.read(stream);
    abort(connection, new Error('it is not a process of this cluster'));
  });
  // A new key at each start; the others learn it from the directory that they share.
  await mkdir(directory, { recursive: true });
  await replaceFile(join(directory, String(process)), node.peerId.toString(), 0o644);
  const check = () => {
    for (const link of links.values()) link.check();
  };
  const timer = setInterval(check, checkMs);
  check();
  return {
    send: (to, frame) => links.get(to)?.send(frame) ?? false,
    peers: () => [...links.values()].map(({ peer }) => peer.status('libp2p noise', 'X25519')),
    async close() {
      clearInterval(timer);
      await node.stop();
    },
  };
}

class Link {
  readonly peer: Peer;
  readonly #node: Libp2p;
  readonly #directory: string;
  readonly #logger: TransportOptions['logger'];
  #outgoing: Stream | null = null;
  #incoming: Stream | null = null;
  #hangUp: (error: Error) => void = () => {};
  #isDialling = false;
  #lastReason = '';

  constructor(node: Libp2p, peer: Peer, directory: string, logger: TransportOptions['logger']) {
    this.#node = node;
    this.peer = peer;
    this.#directory = directory;
    this.#logger = logger;
  }

  /** Null before its first start. */
  identity(): Promise<string | null> {
    return readFile(join(this.#directory, String(this.peer.process)), 'utf8').catch(() => null);
  }

  check(): void {
    if (this.peer.check()) this.#hangUp(new Error('no response to liveness checks'));
    if (this.#outgoing === null) void this.#dial();
    else this.send(NOTHING);
  }

  send(frame: Uint8Array): boolean {
    const stream = this.#outgoing;
    if (
      stream?.writeStatus !== 'writable' ||
      frame.length > FRAME_BYTES_MAX ||
      stream.writeBufferLength + frame.length > QUEUE_BYTES_MAX
    )
      return false;
    const length = Buffer.allocUnsafe(4);
    length.writeUInt32BE(frame.length);
    try {
      stream.send(Buffer.concat([length, frame]));
      return true;
    } catch (error) {
      this.#hangUp(error as Error);
      return false;
    }
  }

  read(stream: Stream): void {
    this.#incoming?.abort(new Error('the peer has opened another stream'));
    this.#incoming = stream;
    const splitter = new FrameSplitter(FRAME_BYTES_MAX);
    stream.addEventListener('message', ({ data }) => {
      try {
        for (const frame of splitter.push(Buffer.from(data.subarray())))
          if (frame.length > 0) this.peer.receive(frame);
          // On the same stream, so that the sender learns whether its own direction works.
          else if (stream.writeBufferLength === 0) stream.send(ANSWER);
      } catch (error) {
        stream.abort(error as Error);
      }
    });
  }

  async #dial(): Promise<void> {
    if (this.#isDialling) return;
    this.#isDialling = true;
    try {
      await this.#open();
      this.#lastReason = '';
    } catch (error) {
      this.#hangUp(error as Error);
      const reason = messageOf(error);
      if (reason !== this.#lastReason)
        this.#logger.warn({ peer: this.peer.process, reason }, 'no connection to a peer');
      this.#lastReason = reason;
    }
    this.#isDialling = false;
  }

  async #open(): Promise<void> {
    const identity = await this.identity();
    if (identity === null) throw new Error('it has not started yet');
    const { hostname, port } = new URL(`tcp://${this.peer.address}`);
    // A connection of its own, to the given address: a proxy for faults may stand there.
    const connection = await this.#node.dial(multiaddr(`${await addressOf(hostname, Number(port))}/p2p/${identity}`), {
      force: true,
    });
    this.#hangUp = (error) => abort(connection, error);
    if (connection.remotePeer.toString() !== identity) throw new Error('another peer answers at its address');
    const stream = await connection.newStream(`/${PROTOCOL}`);
    stream.addEventListener(
      'close',
      ({ error = new Error('it closed the connection') }) => {
        abort(connection, error);
        this.#outgoing = null;
        this.peer.lost(error.message);
      },
      { once: true },
    );
    stream.addEventListener('message', () => this.peer.heard());
    this.#outgoing = stream;
    this.send(NOTHING);
  }
}

function abort(connection: { abort(error: Error): void }, error: Error): void {
  try {
    connection.abort(error);
  } catch (failure) {
    // Yamux first says goodbye to the peer, and throws if the connection has closed meanwhile.
    if ((failure as Error).name !== 'StreamStateError') throw failure;
  }
}

async function addressOf(host: string, port: number): Promise<string> {
  const { address, family } = await lookup(host);
  return `/ip${family}/${address}/tcp/${port}`;
}
