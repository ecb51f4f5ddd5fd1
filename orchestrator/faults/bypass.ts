/**
 * Finds nodes that talk to each other past the proxies while a fault strikes the link between them. Many systems meet at the address
 * that they were given, and then tell each other their real ones.
 */
import { setTimeout as delay } from 'node:timers/promises';
import type { ClusterNode } from '../cluster/types.ts';
import type { Link } from '../links.ts';
import { peerName, readCarried, readSockets, type Socket, socketName } from './connections.ts';
import type { LinkOptions } from './links.ts';

/** A direct connection from one node to a port of another. */
export interface Bypass {
  readonly from: ClusterNode;
  readonly to: ClusterNode;
  readonly port: number;
}

const LOOK_MS = 250;
/** The wait after a look is at least so many times as long as the look: the run is not to feel it. */
const REST_FACTOR = 30;
/** A connection for a single request lives a millisecond. Where many are closed, looks follow each other without rest for so long. */
const HUNT_MS = 1500;
/** So many more connections to the nodes than to the proxies must have been closed. */
const HUNT_FROM = 4;

export class BypassWatch {
  readonly #nodes: readonly ClusterNode[];
  readonly #readProcessTable: LinkOptions['readProcessTable'];
  readonly #struck: ReadonlySet<string>;
  readonly #proxyPorts: ReadonlySet<number>;
  readonly #nodeByPort: ReadonlyMap<number, ClusterNode>;
  readonly #end = new AbortController();
  readonly #watching: Promise<void>;
  /** The sockets of the first look. */
  #first: ReadonlyMap<string, Socket> | undefined;
  /** Bytes that each direct connection had carried at the first look: one that is left over and idle bypasses nothing. */
  readonly #bytesAtFirst = new Map<string, number>();
  #hasHunted = false;
  #found: Bypass | undefined;

  /** Begins to watch. It does not keep the program from ending. */
  constructor({ nodes, dialled, readProcessTable }: LinkOptions, struck: readonly Link[]) {
    this.#readProcessTable = readProcessTable;
    this.#nodes = nodes;
    this.#struck = new Set(struck.flatMap(({ from, to }) => [`${from} ${to}`, `${to} ${from}`]));
    this.#proxyPorts = new Set(dialled.map(({ port }) => port));
    this.#nodeByPort = new Map(
      nodes.flatMap((node) => Object.values(node.place.ports).map((port) => [port, node] as const)),
    );
    this.#watching = this.#watch();
    // `finish` reports it.
    this.#watching.catch(() => undefined);
  }

  /** Looks no more. Call before the fault is removed. */
  stop(): void {
    this.#end.abort();
  }

  /** The first bypass that was seen. */
  async finish(): Promise<Bypass | undefined> {
    this.stop();
    await this.#watching;
    return this.#found;
  }

  get #goesOn(): boolean {
    return this.#found === undefined && !this.#end.signal.aborted;
  }

  async #watch(): Promise<void> {
    while (this.#goesOn && this.#nodes.length > 0) {
      const started = performance.now();
      const nodeByPid = this.#nodeByPid();
      const sockets = await this.#look(nodeByPid);
      const restMs = Math.max(LOOK_MS, REST_FACTOR * (performance.now() - started));
      if (!this.#hasHunted && this.#closedDirectly(sockets) >= HUNT_FROM) await this.#hunt(nodeByPid);
      // A short fault gets its second look in time, however long the first one took.
      const waitMs = sockets === this.#first ? LOOK_MS : restMs;
      await delay(waitMs, undefined, { signal: this.#end.signal, ref: false }).catch(() => undefined);
    }
  }

  async #hunt(nodeByPid: ReadonlyMap<number, ClusterNode>): Promise<void> {
    this.#hasHunted = true;
    const deadline = performance.now() + HUNT_MS;
    while (this.#goesOn && performance.now() < deadline) await this.#look(nodeByPid);
  }

  #nodeByPid(): Map<number, ClusterNode> {
    const table = this.#readProcessTable();
    return new Map(this.#nodes.flatMap((node) => node.processIds?.(table).map((pid) => [pid, node] as const) ?? []));
  }

  async #look(nodeByPid: ReadonlyMap<number, ClusterNode>): Promise<ReadonlyMap<string, Socket>> {
    const sockets = await readSockets([...nodeByPid.keys()]);
    this.#first ??= sockets;
    const direct = this.#directAmong(sockets, nodeByPid);
    if (direct.size === 0) return sockets;
    const opened = [...direct].find(([socket]) => !this.#first?.has(socketName(socket)));
    this.#found ??= opened?.[1] ?? (await this.#usedAmong(direct));
    return sockets;
  }

  /** The sockets by which a node is connected to one on the other side of a struck link. */
  #directAmong(sockets: ReadonlyMap<string, Socket>, nodeByPid: ReadonlyMap<number, ClusterNode>): Map<Socket, Bypass> {
    const holderOf = (socket: Socket) => (socket.pid === undefined ? undefined : nodeByPid.get(socket.pid));
    const direct = new Map<Socket, Bypass>();
    for (const socket of sockets.values()) {
      const from = holderOf(socket);
      // The end that has accepted a connection is left out: the other end stands for both.
      if (from === undefined || this.#nodeByPort.has(socket.port)) continue;
      const peer = sockets.get(peerName(socket));
      const to = this.#nodeByPort.get(socket.peerPort) ?? (peer && holderOf(peer));
      if (to !== undefined && this.#struck.has(`${from.index} ${to.index}`))
        direct.set(socket, { from, to, port: socket.peerPort });
    }
    return direct;
  }

  /** One that has carried bytes since the first look. Where bytes cannot be counted, any that is open. */
  async #usedAmong(direct: ReadonlyMap<Socket, Bypass>): Promise<Bypass | undefined> {
    const open = [...direct].filter(([socket]) => socket.isOpen);
    const carried = await readCarried(open.map(([socket]) => socket.port));
    for (const [socket, bypass] of open) {
      if (carried === undefined) return bypass;
      const name = socketName(socket);
      const counts = carried.get(name);
      if (counts === undefined) continue;
      const bytes = counts.received + counts.sent;
      if (bytes > (this.#bytesAtFirst.get(name) ?? bytes)) return bypass;
      this.#bytesAtFirst.set(name, bytes);
    }
    return undefined;
  }

  /** How many more connections to the nodes than to the proxies were closed since the first look. Whose they were is lost. */
  #closedDirectly(sockets: ReadonlyMap<string, Socket>): number {
    const closed = [...sockets.values()].filter((socket) => !socket.isOpen && !this.#first?.has(socketName(socket)));
    const countOn = (ports: { has(port: number): boolean }) =>
      closed.filter(({ port, peerPort }) => ports.has(port) || ports.has(peerPort)).length;
    return countOn(this.#nodeByPort) - countOn(this.#proxyPorts);
  }
}
