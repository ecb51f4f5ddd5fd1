/**
 * Measures whether traffic hit a link fault. Toxiproxy counts a connection's bytes only when the connection closes.
 * That is enough for faults that drop bytes, because they close their connections. For other faults, the kernel's
 * counts for open connections are added.
 */
import { setTimeout as delay } from 'node:timers/promises';
import type { LinkPlan } from '../../../kit/system.ts';
import { proxyName, type Stream, type ToxiproxyApi } from '../../programs/toxiproxy.ts';
import { readByteCounts, readSockets } from './connections.ts';

/** `uncounted`: connections were open, and this machine cannot tell what they carried. */
export type Traffic = 'met' | 'none' | 'uncounted';

/** Call once the fault is removed. */
export type TrafficMeter = () => Promise<Traffic>;

/** How long to wait for a proxy to count the connections that the heal closed. */
const CLOSED_MS_MAX = 1000;
/** How long to wait for a proxy to forward the data that it held back. */
const FLUSH_MS = 50;
const POLL_MS = 25;

/** Detects dropped traffic: bytes that a proxy received and did not send. Call before the fault is applied. */
export async function meterDropped(api: ToxiproxyApi, streams: readonly Stream[]): Promise<TrafficMeter> {
  const dropped = async () => {
    const bytesOf = await api.closedBytes();
    return streams.map(bytesOf).map(({ received, sent }) => received - sent);
  };
  const before = await dropped();
  return async () => {
    const deadline = performance.now() + CLOSED_MS_MAX;
    for (;;) {
      if ((await dropped()).some((bytes, index) => bytes !== before[index])) return 'met';
      if (performance.now() > deadline) return 'none';
      await delay(POLL_MS);
    }
  };
}

/** Detects delayed traffic: growth in the bytes that passed the proxies. Call before the fault is applied. */
export async function meterPassed(
  api: ToxiproxyApi,
  streams: readonly Stream[],
  proxies: readonly LinkPlan[],
): Promise<TrafficMeter> {
  const portByProxy = new Map(proxies.map((link) => [proxyName(link), link.port]));
  const ports = streams.map(({ proxy }) => portByProxy.get(proxy)!);
  const passed = async () => {
    const bytesOf = await api.closedBytes();
    const open = await readByteCounts(ports);
    const totals = streams.map((stream) => bytesOf(stream).received);
    for (const { port, received, sent } of open?.values() ?? []) {
      for (const [index, { stream }] of streams.entries())
        if (ports[index] === port) totals[index]! += stream === 'upstream' ? received : sent;
    }
    return { totals, countsOpenConnections: open !== undefined };
  };
  const before = await passed();
  const hasGrown = async () => (await passed()).totals.some((bytes, index) => bytes > before.totals[index]!);
  return async () => {
    if (await hasGrown()) return 'met';
    await delay(FLUSH_MS);
    if (await hasGrown()) return 'met';
    if (before.countsOpenConnections) return 'none';
    const sockets = [...(await readSockets([])).values()];
    return sockets.some(({ port, isOpen }) => isOpen && ports.includes(port)) ? 'uncounted' : 'none';
  };
}
