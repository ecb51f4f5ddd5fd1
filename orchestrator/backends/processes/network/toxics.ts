/**
 * A rule as toxics in the proxies between the members. A link from A to B has two streams: the bytes that A sends on connections that
 * it dialled, and those that it sends on connections that B dialled.
 */

import { setTimeout as delay } from 'node:timers/promises';
import { Prng } from '../../../../basics/prng.ts';
import type { LinkRule } from '../../../members/network.ts';
import { GamedayError } from '../../../model/error.ts';
import type { Link } from '../../../model/links.ts';
import { proxyName, type Stream, type Toxic } from '../../../programs/toxiproxy.ts';
import type { Proxies } from './traffic.ts';

type Remove = () => Promise<void>;

/** TCP's shortest retransmission time-out on Linux (TCP_RTO_MIN). */
const STALL_MS = 200;

export function streamsOf(links: readonly Link[], dialled: readonly Link[]): Stream[] {
  const proxies = new Set(dialled.map(proxyName));
  const streams = links.flatMap(({ from, to }): Stream[] => [
    { proxy: proxyName({ from, to }), stream: 'upstream' },
    { proxy: proxyName({ from: to, to: from }), stream: 'downstream' },
  ]);
  return streams.filter(({ proxy }) => proxies.has(proxy));
}

export function toxicName({ name }: LinkRule, { stream }: Stream): string {
  return `${name}-${stream}`;
}

function toxicOf({ kind, parameters }: LinkRule): Pick<Toxic, 'type' | 'attributes'> {
  const { delayMs = 0, jitterMs = 0, bytesPerSecond = 0 } = parameters;
  if (kind === 'latency') return { type: 'latency', attributes: { latency: delayMs, jitter: jitterMs } };
  // This latency exceeds any stall. Removing the toxic releases all held data at once.
  if (kind === 'stall') return { type: 'latency', attributes: { latency: 60_000, jitter: 0 } };
  if (kind === 'bandwidth') return { type: kind, attributes: { rate: Math.max(1, Math.round(bytesPerSecond / 1000)) } };
  // `timeout` drops bytes and keeps connections open, as a cut cable does. Its removal closes them, because their streams have gaps.
  return { type: kind === 'reset' ? 'reset_peer' : 'timeout', attributes: { timeout: 0 } };
}

/** Adds the rule's toxic to every stream of its links, and verifies it by reading the proxies back. */
export async function addToxics({ api, dialled }: Proxies, rule: LinkRule): Promise<Remove> {
  const streams = streamsOf(rule.links, dialled);
  const { type, attributes } = toxicOf(rule);
  const readBack = async () => {
    const proxies = await api.proxies();
    return (stream: Stream) => proxies[stream.proxy]?.toxics.find(({ name }) => name === toxicName(rule, stream));
  };
  const remove = async () => {
    const toxicAt = await readBack();
    const lost = new Set(streams.filter((stream) => !toxicAt(stream)).map(({ proxy }) => proxy));
    await forEachStream(streams.filter(toxicAt), (stream) => api.removeToxic(stream.proxy, toxicName(rule, stream)));
    const message = `the ${type} fault was removed from ${[...lost].join(', ')} too early, by something other than Gameday`;
    if (lost.size > 0) throw new GamedayError('FAULT_NOT_IN_FORCE', message);
  };
  try {
    await forEachStream(streams, (each) =>
      api.addToxic(each.proxy, { name: toxicName(rule, each), type, stream: each.stream, attributes }),
    );
    // A stall changes its toxics several times a second, so they are read back only when they are removed.
    if (rule.kind === 'stall') return remove;
    const toxicAt = await readBack();
    for (const stream of streams)
      if (Object.entries(attributes).some(([key, value]) => toxicAt(stream)?.attributes[key] !== value))
        throw new GamedayError('FAULT_NOT_IN_FORCE', `the proxy ${stream.proxy} did not apply the ${type} fault`);
    return remove;
  } catch (error) {
    await remove().catch(() => undefined);
    throw error;
  }
}

/** Applies `act` to all streams: concurrently across proxies, and sequentially within one proxy. */
async function forEachStream(streams: readonly Stream[], act: (stream: Stream) => Promise<void>): Promise<void> {
  const byProxy = Map.groupBy(streams, ({ proxy }) => proxy);
  await Promise.all(
    [...byProxy.values()].map(async (own) => {
      for (const stream of own) await act(stream);
    }),
  );
}

/**
 * Imitates packet loss. A TCP proxy cannot drop a packet, but it can hold all data back in order, as a connection does
 * until the retransmission. Time is divided into slots of one retransmission timeout. For each slot and link, the seed
 * decides with `probability` whether data is held until the slot ends. That share of evenly sent data is therefore
 * stalled, and two stalled slots in a row resemble a doubled timeout.
 */
export function startStalls(proxies: Proxies, rule: LinkRule): Remove {
  const { delayMs: slotMs = STALL_MS, probability = 0 } = rule.parameters;
  const end = new AbortController();
  let hasStalled = false;
  const stalling = rule.links.map(async (link) => {
    const random = new Prng(rule.seed).fork(proxyName(link));
    const started = performance.now();
    let release: Remove | undefined;
    for (let slot = 1; !end.signal.aborted; slot += 1) {
      const holds = random.float() < probability;
      hasStalled ||= holds;
      if (!holds) await release?.();
      release = holds ? (release ?? (await addToxics(proxies, { ...rule, links: [link] }))) : undefined;
      const wait = Math.max(0, started + slot * slotMs - performance.now());
      await delay(wait, undefined, { signal: end.signal }).catch(() => undefined);
    }
    await release?.();
  });
  const ended = Promise.allSettled(stalling);
  return async () => {
    end.abort();
    await ended;
    await Promise.all(stalling);
    const advice = 'make the fault longer or its probability higher';
    if (!hasStalled) throw new GamedayError('FAULT_NOT_IN_FORCE', `no connection was stalled: ${advice}`);
  };
}
