/**
 * Measures whether traffic hit a link fault. Toxiproxy counts a connection's bytes only when the connection closes.
 * That is enough for faults that drop bytes, because they close their connections. For other faults, the kernel's
 * counts for open connections are added.
 */

import { setTimeout as delay } from 'node:timers/promises';
import type { LinkPlan } from '../../../../api/system.ts';
import { readByteCounts, readSockets } from '../../../programs/process/connections.ts';
import { proxyName, type Stream, type ToxiproxyApi } from '../../../programs/toxiproxy.ts';

/** How a fault treats the bytes on its links. */
export type Treatment = 'dropped' | 'delayed';

/** `uncounted`: connections were open, and this machine cannot tell what they carried. */
export type Traffic = 'met' | 'none' | 'uncounted';

export interface Proxies {
  readonly api: ToxiproxyApi;
  /** The connections between the members. Each has a proxy. */
  readonly dialled: readonly LinkPlan[];
}

/** The bytes of each stream so far. */
type Reading = (stream: Stream) => number;

/** How long to wait for a proxy to count the connections that the heal closed, or to forward what it held back. */
const WAIT_MS_MAX: Readonly<Record<Treatment, number>> = { dropped: 1000, delayed: 50 };
const POLL_MS = 25;
const SETTLE_POLLS_MAX = 10;

export function streamName({ proxy, stream }: Stream): string {
  return `${proxy} ${stream}`;
}

/** Detects growth in the bytes that streams have dropped or passed, during the times in which it watches them. */
export class TrafficMeter {
  readonly #proxies: Proxies;
  readonly #treatment: Treatment;
  /** The watched streams by name, each with the reading from when its watch began. */
  #watched = new Map<string, { readonly stream: Stream; readonly before: Promise<Reading> }>();
  #updates: Promise<unknown> = Promise.resolve();
  #hasMet = false;
  #countsOpenConnections = true;

  constructor(proxies: Proxies, treatment: Treatment) {
    this.#proxies = proxies;
    this.#treatment = treatment;
  }

  /** Watches only these streams from now on. What the others have shown so far is kept. */
  async watch(streams: readonly Stream[]): Promise<void> {
    const earlier = this.#watched;
    const isSame = streams.length === earlier.size && streams.every((stream) => earlier.has(streamName(stream)));
    if (this.#hasMet || isSame) return;
    const now = this.#read();
    this.#watched = new Map(
      streams.map((stream) => [streamName(stream), earlier.get(streamName(stream)) ?? { stream, before: now }]),
    );
    const update = this.#compare(earlier.values(), now);
    this.#updates = Promise.allSettled([this.#updates, update]);
    await update;
  }

  /** Returns whether traffic met the fault. Call it once the fault is removed. */
  async finish(): Promise<Traffic> {
    const deadline = performance.now() + WAIT_MS_MAX[this.#treatment];
    for (;;) {
      const isLast = performance.now() > deadline;
      const now = await this.#read();
      await this.#compare(this.#watched.values(), now);
      await this.#updates;
      if (this.#hasMet) return 'met';
      if (isLast) break;
      await delay(POLL_MS);
    }
    if (this.#countsOpenConnections) return 'none';
    const ports = [...this.#watched.values()].map(({ stream }) => proxyPort(this.#proxies, stream));
    const sockets = [...(await readSockets([])).values()];
    return sockets.some(({ port, isOpen }) => isOpen && ports.includes(port)) ? 'uncounted' : 'none';
  }

  async #compare(
    watched: Iterable<{ readonly stream: Stream; readonly before: Promise<Reading> }>,
    reading: Reading | Promise<Reading>,
  ): Promise<void> {
    const now = await reading;
    for (const { stream, before } of watched) if (now(stream) > (await before)(stream)) this.#hasMet = true;
  }

  async #read(): Promise<Reading> {
    if (this.#treatment === 'dropped') return readDropped(this.#proxies);
    const bytesOf = await this.#proxies.api.closedBytes();
    const open = await readByteCounts(this.#proxies.dialled.map(({ port }) => port));
    this.#countsOpenConnections = open !== undefined;
    return (stream) => {
      const port = proxyPort(this.#proxies, stream);
      const sockets = [...(open?.values() ?? [])].filter((socket) => socket.port === port);
      const carried = sockets.map(({ received, sent }) => (stream.stream === 'upstream' ? received : sent));
      return carried.reduce((sum, bytes) => sum + bytes, bytesOf(stream).received);
    };
  }
}

/** Waits until the proxies have counted the connections that a heal has just closed, so no later fault finds their bytes. */
export async function untilCounted(proxies: Proxies, streams: readonly Stream[]): Promise<void> {
  let before = await readDropped(proxies);
  for (let poll = 0; poll < SETTLE_POLLS_MAX; poll += 1) {
    await delay(POLL_MS);
    const now = await readDropped(proxies);
    if (streams.every((stream) => now(stream) === before(stream))) return;
    before = now;
  }
}

/** Reads the dropped bytes, which are those that a proxy received and did not send. */
async function readDropped({ api }: Proxies): Promise<Reading> {
  const bytesOf = await api.closedBytes();
  return (stream) => bytesOf(stream).received - bytesOf(stream).sent;
}

function proxyPort({ dialled }: Proxies, { proxy }: Stream): number {
  return dialled.find((link) => proxyName(link) === proxy)!.port;
}
