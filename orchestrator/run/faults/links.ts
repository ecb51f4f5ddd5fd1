/**
 * Link faults, injected as toxics in the proxies between the nodes. A link from A to B has two streams: the bytes that
 * A sends on connections that it dialled, and those that it sends on connections that B dialled.
 */

import { setTimeout as delay } from 'node:timers/promises';
import { groupBy } from '../../../kit/group_by.ts';
import { Prng } from '../../../kit/prng.ts';
import type { LinkFaultKind } from '../../../kit/system.ts';
import { GamedayError } from '../../model/error.ts';
import type { Link } from '../../model/links.ts';
import { proxyName, type Stream, type Toxic, type ToxiproxyApi } from '../../programs/toxiproxy.ts';
import { type Treatment, withLinkEffect } from './link_effect.ts';
import { struckLinks } from './struck_links.ts';
import type { Fault, Heal, LinkOptions, Strike } from './types.ts';

/** TCP's shortest retransmission time-out on Linux (TCP_RTO_MIN). */
const STALL_MS = 200;

/**
 * @param links undefined if the nodes dial each other directly
 * @param why the advice to show in that case
 */
export function linkFaults(links: LinkOptions | undefined, why: string): Readonly<Record<LinkFaultKind, Fault>> {
  const fault = (
    kind: LinkFaultKind,
    treatment: Treatment,
    inject: (links: LinkOptions, strike: Strike) => Promise<Heal>,
  ): Fault => ({
    kind,
    available: () => (links === undefined ? why : true),
    inject: (strike) => {
      if (links === undefined) throw new Error(why);
      const streams = struckStreams(links, strike);
      return withLinkEffect(links, strike, { streams, treatment }, () => inject(links, strike));
    },
  });
  return {
    // Bytes are dropped and connections stay open, as if a cable were cut. Healing closes the connections, because
    // their streams have gaps.
    partition: fault('partition', 'dropped', (at, strike) => poison(at, strike, 'timeout', { timeout: 0 })),
    latency: fault('latency', 'delayed', (at, strike) => {
      const { delayMs = 0, jitterMs = 0 } = strike.parameters;
      return poison(at, strike, 'latency', { latency: delayMs, jitter: jitterMs });
    }),
    bandwidth: fault('bandwidth', 'delayed', (at, strike) => {
      const rate = Math.max(1, Math.round((strike.parameters.bytesPerSecond ?? 0) / 1000));
      return poison(at, strike, 'bandwidth', { rate });
    }),
    reset: fault('reset', 'dropped', (at, strike) => poison(at, strike, 'reset_peer', { timeout: 0 })),
    stall: fault('stall', 'delayed', async (at, strike) => new Stalls(at, strike).begin()),
  };
}

function streamsOf({ from, to }: Link, dialled: readonly Link[]): Stream[] {
  const isDialled = (one: number, other: number) => dialled.some((link) => link.from === one && link.to === other);
  const upstream: Stream = { proxy: proxyName({ from, to }), stream: 'upstream' };
  const downstream: Stream = { proxy: proxyName({ from: to, to: from }), stream: 'downstream' };
  return [...(isDialled(from, to) ? [upstream] : []), ...(isDialled(to, from) ? [downstream] : [])];
}

function struckStreams({ dialled }: LinkOptions, strike: Strike): Stream[] {
  return struckLinks(strike, dialled).flatMap((link) => streamsOf(link, dialled));
}

/** Adds the same toxic to every stream that the fault affects, and verifies it by reading the proxies back. */
async function poison(
  links: LinkOptions,
  strike: Strike,
  type: Toxic['type'],
  attributes: Toxic['attributes'],
): Promise<Heal> {
  const { api } = links;
  const streams = struckStreams(links, strike);
  const toxic = (stream: Stream): Toxic => ({ name: nameOn(strike, stream), type, stream: stream.stream, attributes });
  try {
    await inOrder(streams, (stream) => api.addToxic(stream.proxy, toxic(stream)));
    await verify(api, streams, toxic);
  } catch (error) {
    await clear(api, strike, streams).catch(() => undefined);
    throw error;
  }
  return async () => {
    const lost = await clear(api, strike, streams);
    if (lost.length > 0) throw lostFault(type, lost);
  };
}

/** The error for a fault that disappeared before it was healed: the run had less of it than the scenario says. */
function lostFault(type: Toxic['type'], lost: readonly Stream[]): GamedayError {
  const where = [...new Set(lost.map(({ proxy }) => proxy))].join(', ');
  return new GamedayError(
    'FAULT_NOT_IN_FORCE',
    `the ${type} fault was removed from ${where} too early, by something other than Gameday`,
  );
}

/** Applies `act` to all streams: concurrently across proxies, and sequentially within one proxy. */
async function inOrder(streams: readonly Stream[], act: (stream: Stream) => Promise<void>): Promise<void> {
  const byProxy = groupBy(streams, ({ proxy }) => proxy);
  await Promise.all(
    [...byProxy.values()].map(async (own) => {
      for (const stream of own) await act(stream);
    }),
  );
}

async function verify(api: ToxiproxyApi, streams: readonly Stream[], toxic: (stream: Stream) => Toxic): Promise<void> {
  const proxies = await api.proxies();
  for (const stream of streams) {
    const { name, type, attributes } = toxic(stream);
    const found = proxies[stream.proxy]?.toxics.find((candidate) => candidate.name === name);
    if (found?.type !== type || Object.entries(attributes).some(([key, value]) => found.attributes[key] !== value))
      throw new GamedayError('FAULT_NOT_IN_FORCE', `the proxy ${stream.proxy} did not apply the ${type} fault`);
  }
}

/**
 * Removes the fault's toxics.
 * @returns the streams that had no such toxic
 */
async function clear(api: ToxiproxyApi, strike: Strike, streams: readonly Stream[]): Promise<readonly Stream[]> {
  const proxies = await api.proxies();
  const isPoisoned = (stream: Stream) =>
    proxies[stream.proxy]?.toxics.some(({ name }) => name === nameOn(strike, stream)) === true;
  const inForce = streams.filter(isPoisoned);
  const lost = streams.filter((stream) => !isPoisoned(stream));
  await inOrder(inForce, (stream) => api.removeToxic(stream.proxy, nameOn(strike, stream)));
  return lost;
}

function nameOn({ name }: Strike, { stream }: Stream): string {
  return `${name}-${stream}`;
}

/**
 * Imitates packet loss. A TCP proxy cannot drop a packet, but it can hold all data back in order, as a connection does
 * until the retransmission. Time is divided into slots of one retransmission timeout. For each slot and link, the seed
 * decides with `probability` whether data is held until the slot ends. That share of evenly sent data is therefore
 * stalled, and two stalled slots in a row resemble a doubled timeout.
 */
class Stalls {
  readonly #links: LinkOptions;
  readonly #strike: Strike;
  readonly #pieceMs: number;
  readonly #end = new AbortController();
  #count = 0;
  #error: unknown;

  constructor(links: LinkOptions, strike: Strike) {
    this.#links = links;
    this.#strike = strike;
    this.#pieceMs = strike.parameters.delayMs ?? STALL_MS;
  }

  begin(): Heal {
    const struck = struckLinks(this.#strike, this.#links.dialled);
    const disturbing = struck.map((link) => this.#disturb(link));
    return async () => {
      this.#end.abort();
      await Promise.all(disturbing);
      if (this.#error !== undefined) throw this.#error;
      if (this.#count === 0)
        throw new GamedayError(
          'FAULT_NOT_IN_FORCE',
          'no connection was stalled: make the fault longer or its probability higher',
        );
    };
  }

  async #disturb(link: Link): Promise<void> {
    const random = new Prng(this.#strike.seed).fork(proxyName(link));
    const { api, dialled } = this.#links;
    const streams = streamsOf(link, dialled);
    let held = false;
    const turn = async (hold: boolean) => {
      if (hold === held) return;
      held = hold;
      if (!hold) {
        const lost = await clear(api, this.#strike, streams);
        if (lost.length > 0) throw lostFault('latency', lost);
        return;
      }
      this.#count += 1;
      // The latency exceeds any stall. Removing the toxic releases all held data at once.
      const attributes = { latency: 60_000, jitter: 0 };
      await inOrder(streams, (stream) =>
        api.addToxic(stream.proxy, { name: nameOn(this.#strike, stream), type: 'latency', ...stream, attributes }),
      );
    };
    try {
      const started = performance.now();
      for (let piece = 1; !this.#end.signal.aborted; piece += 1) {
        await turn(random.float() < (this.#strike.parameters.probability ?? 0));
        const wait = Math.max(0, started + piece * this.#pieceMs - performance.now());
        await delay(wait, undefined, { signal: this.#end.signal }).catch(() => undefined);
      }
      await turn(false);
    } catch (error) {
      this.#error ??= error;
      await clear(api, this.#strike, streams).catch(() => undefined);
    }
  }
}
