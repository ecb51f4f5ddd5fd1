/**
 * Detects nodes that bypass the proxies while a fault affects the link between them. Many systems make first contact at
 * the configured address, and then advertise their real addresses.
 */

import { setTimeout as delay, setImmediate as nextTurn } from 'node:timers/promises';
import type { ClusterNode } from '../../../members/types.ts';
import type { Link } from '../../../model/links.ts';
import {
  peerName,
  readByteCounts,
  readSockets,
  type Socket,
  socketHolders,
  socketName,
} from '../../../programs/process/connections.ts';
import { readProcessTable } from '../../../programs/process/process_table.ts';

/** Describes a direct connection from one node to a port of another. */
type Bypass = string;

/** The pause between two scans. It grows with the duration of a scan, so that scanning does not slow the run down. */
const PAUSE_MS = { min: 250, max: 1000 };
const PAUSE_FACTOR = 30;
/** The duration of a busy poll. It catches connections for a single request, which last about a millisecond. */
const BUSY_POLL_MS = 1000;
const BUSY_POLLS_MAX = 5;
/** A busy poll starts when the peer ports have closed this many more connections than the proxies. */
const BUSY_POLL_THRESHOLD = 4;

export class BypassWatch {
  readonly #nodes: readonly ClusterNode[];
  readonly #struck: ReadonlySet<string>;
  readonly #proxyPorts: ReadonlySet<number>;
  readonly #peerPorts: ReadonlySet<number>;
  readonly #nodeByPort: ReadonlyMap<number, ClusterNode>;
  readonly #end = new AbortController();
  readonly #watching: Promise<void>;
  /** The sockets found by the first scan. */
  #firstSockets: ReadonlyMap<string, Socket> | undefined;
  /** The byte count of each direct connection when it was first seen. An idle leftover connection is no bypass. */
  readonly #bytesAtFirst = new Map<string, number>();
  #busyPolls = 0;
  /** The sockets at the start of the last busy poll. */
  #socketsAtBusyPoll: ReadonlyMap<string, Socket> | undefined;
  #found: Bypass | undefined;

  /**
   * Starts watching. The timers do not keep the process alive.
   * @param peerPorts the ports to which the proxies forward
   */
  constructor(nodes: readonly ClusterNode[], struck: readonly Link[], proxyPorts: number[], peerPorts: number[]) {
    this.#peerPorts = new Set(peerPorts);
    this.#nodes = nodes;
    this.#struck = new Set(struck.flatMap(({ from, to }) => [`${from} ${to}`, `${to} ${from}`]));
    this.#proxyPorts = new Set(proxyPorts);
    this.#nodeByPort = new Map(
      nodes.flatMap((node) => Object.values(node.place.ports).map((port) => [port, node] as const)),
    );
    this.#watching = this.#watch();
    // `finish` reports a rejection.
    this.#watching.catch(() => undefined);
  }

  /** Stops scanning. Call before the fault is removed. */
  stop(): void {
    this.#end.abort();
  }

  /** Stops scanning, and returns the first bypass that was found. */
  async finish(): Promise<Bypass | undefined> {
    this.stop();
    await this.#watching;
    return this.#found;
  }

  get #isWatching(): boolean {
    return this.#found === undefined && !this.#end.signal.aborted;
  }

  async #watch(): Promise<void> {
    while (this.#isWatching && this.#nodes.length > 0) {
      const started = performance.now();
      const nodeByPid = this.#nodeByPid();
      const sockets = await this.#scan(nodeByPid);
      const pauseMs = Math.min(PAUSE_MS.max, Math.max(PAUSE_MS.min, PAUSE_FACTOR * (performance.now() - started)));
      if (this.#busyPolls < BUSY_POLLS_MAX && this.#closedDirectly(sockets) >= BUSY_POLL_THRESHOLD)
        await this.#busyPoll(nodeByPid, sockets);
      else await delay(pauseMs, undefined, { signal: this.#end.signal, ref: false }).catch(() => undefined);
    }
  }

  /** Polls the nodes' file descriptors without pause, and scans as soon as a node has a new socket. */
  async #busyPoll(nodeByPid: ReadonlyMap<number, ClusterNode>, sockets: ReadonlyMap<string, Socket>): Promise<void> {
    this.#busyPolls += 1;
    this.#socketsAtBusyPoll = sockets;
    const pids = [...nodeByPid.keys()];
    const deadline = performance.now() + BUSY_POLL_MS;
    for (let before = socketHolders(pids); this.#isWatching && performance.now() < deadline; await nextTurn()) {
      const now = socketHolders(pids);
      if ([...now.keys()].some((inode) => !before.has(inode))) await this.#scan(nodeByPid);
      before = now;
    }
  }

  #nodeByPid(): Map<number, ClusterNode> {
    const table = readProcessTable();
    return new Map(this.#nodes.flatMap((node) => node.processIds?.(table).map((pid) => [pid, node] as const) ?? []));
  }

  async #scan(nodeByPid: ReadonlyMap<number, ClusterNode>): Promise<ReadonlyMap<string, Socket>> {
    const sockets = await readSockets([...nodeByPid.keys()]);
    this.#firstSockets ??= sockets;
    const direct = this.#directAmong(sockets, nodeByPid);
    if (direct.size === 0) return sockets;
    const opened = [...direct].find(([socket]) => !this.#firstSockets?.has(socketName(socket)));
    this.#found ??= opened?.[1] ?? (await this.#usedAmong(direct));
    return sockets;
  }

  /** Returns the sockets that connect two nodes directly across a link that the fault affects. */
  #directAmong(sockets: ReadonlyMap<string, Socket>, nodeByPid: ReadonlyMap<number, ClusterNode>): Map<Socket, Bypass> {
    const holderOf = (socket: Socket) => (socket.pid === undefined ? undefined : nodeByPid.get(socket.pid));
    const direct = new Map<Socket, Bypass>();
    for (const socket of sockets.values()) {
      const from = holderOf(socket);
      // Skip the accepting end of a connection: the dialling end represents both.
      if (from === undefined || this.#nodeByPort.has(socket.port)) continue;
      const peer = sockets.get(peerName(socket));
      const to = this.#nodeByPort.get(socket.peerPort) ?? (peer && holderOf(peer));
      if (to !== undefined && this.#struck.has(`${from.index} ${to.index}`))
        direct.set(socket, `${from.name} talked to ${to.name} directly (port ${socket.peerPort})`);
    }
    return direct;
  }

  /** Finds a direct connection that has carried bytes since it was first seen; without byte counts, any open one. */
  async #usedAmong(direct: ReadonlyMap<Socket, Bypass>): Promise<Bypass | undefined> {
    const open = [...direct].filter(([socket]) => socket.isOpen);
    const carried = await readByteCounts(open.map(([socket]) => socket.port));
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

  /**
   * Returns how many more connections the peer ports have closed than the proxies since the last busy poll. This is only a
   * hint, because the owner of a closed connection is unknown.
   */
  #closedDirectly(sockets: ReadonlyMap<string, Socket>): number {
    const earlier = this.#socketsAtBusyPoll ?? this.#firstSockets;
    const closed = [...sockets.values()].filter((socket) => !socket.isOpen && !earlier?.has(socketName(socket)));
    const countOn = (ports: ReadonlySet<number>) =>
      closed.filter(({ port, peerPort }) => ports.has(port) || ports.has(peerPort)).length;
    return countOn(this.#peerPorts) - countOn(this.#proxyPorts);
  }
}
