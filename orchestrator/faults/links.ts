/**
 * Link faults, injected as toxics in the proxies between the nodes. A link from A to B has two streams: the bytes that
 * A sends on connections that it dialled, and those that it sends on connections that B dialled.
 */

import { setTimeout as delay } from 'node:timers/promises';
import type { LinkFaultKind } from '../../api/system.ts';
import { groupBy } from '../../basics/group_by.ts';
import { Prng } from '../../basics/prng.ts';
import { GamedayError } from '../model/error.ts';
import type { Link } from '../model/links.ts';
import { proxyName, type Stream, type Toxic, type ToxiproxyApi } from '../programs/toxiproxy.ts';
import { LinkEffects, toxicName } from './link_effect.ts';
import { struckLinks } from './struck_links.ts';
import type { Treatment } from './traffic.ts';
import type { Fault, Heal, LinkOptions, Strike } from './types.ts';

/** TCP's shortest retransmission time-out on Linux (TCP_RTO_MIN). */
const STALL_MS = 200;

/**
 * @param links undefined if the nodes dial each other directly
 * @param advice the message to show in that case
 */
export function linkFaults(links: LinkOptions | undefined, advice: string): Readonly<Record<LinkFaultKind, Fault>> {
  const effects = links && new LinkEffects(links);
  const fault = (
    kind: LinkFaultKind,
    treatment: Treatment,
    inject: (links: LinkOptions, strike: Strike) => Promise<Heal>,
  ): Fault => ({
    kind,
    available: () => (links === undefined ? advice : true),
    inject: (strike) => {
      if (links === undefined || effects === undefined) throw new Error(advice);
      const streams = struckStreams(links, strike);
      return effects.during(strike, { streams, treatment }, () => inject(links, strike));
    },
  });
  return {
    // Bytes are dropped and connections stay open, as if a cable were cut. Healing closes the connections, because
    // their streams have gaps.
    partition: fault('partition', 'dropped', (options, strike) =>
      addToxics(options, strike, 'timeout', { timeout: 0 }),
    ),
    latency: fault('latency', 'delayed', (options, strike) => {
      const { delayMs = 0, jitterMs = 0 } = strike.parameters;
      return addToxics(options, strike, 'latency', { latency: delayMs, jitter: jitterMs });
    }),
    bandwidth: fault('bandwidth', 'delayed', (options, strike) => {
      const rate = Math.max(1, Math.round((strike.parameters.bytesPerSecond ?? 0) / 1000));
      return addToxics(options, strike, 'bandwidth', { rate });
    }),
    reset: fault('reset', 'dropped', (options, strike) => addToxics(options, strike, 'reset_peer', { timeout: 0 })),
    stall: fault('stall', 'delayed', async (options, strike) => new Stalls(options, strike).begin()),
  };
}

function linkStreams({ from, to }: Link, dialled: readonly Link[]): Stream[] {
  const isDialled = (one: number, other: number) => dialled.some((link) => link.from === one && link.to === other);
  const upstream: Stream = { proxy: proxyName({ from, to }), stream: 'upstream' };
  const downstream: Stream = { proxy: proxyName({ from: to, to: from }), stream: 'downstream' };
  return [...(isDialled(from, to) ? [upstream] : []), ...(isDialled(to, from) ? [downstream] : [])];
}

function struckStreams({ dialled }: LinkOptions, strike: Strike): Stream[] {
  return struckLinks(strike, dialled).flatMap((link) => linkStreams(link, dialled));
}

/** Adds the same toxic to every stream that the fault affects, and verifies it by reading the proxies back. */
async function addToxics(
  links: LinkOptions,
  strike: Strike,
  type: Toxic['type'],
  attributes: Toxic['attributes'],
): Promise<Heal> {
  const { api } = links;
  const streams = struckStreams(links, strike);
  const toxic = (stream: Stream): Toxic => ({
    name: toxicName(strike, stream),
    type,
    stream: stream.stream,
    attributes,
  });
  try {
    await forEachStream(streams, (stream) => api.addToxic(stream.proxy, toxic(stream)));
    await verify(api, streams, toxic);
  } catch (error) {
    await removeToxics(api, strike, streams).catch(() => undefined);
    throw error;
  }
  return async () => {
    const lost = await removeToxics(api, strike, streams);
    if (lost.length > 0) throw lostFault(type, lost);
  };
}

/** Returns the error for a fault that disappeared before it was healed: the run had less of it than the scenario says. */
function lostFault(type: Toxic['type'], lost: readonly Stream[]): GamedayError {
  const where = [...new Set(lost.map(({ proxy }) => proxy))].join(', ');
  return new GamedayError(
    'FAULT_NOT_IN_FORCE',
    `the ${type} fault was removed from ${where} too early, by something other than Gameday`,
  );
}

/** Applies `act` to all streams: concurrently across proxies, and sequentially within one proxy. */
async function forEachStream(streams: readonly Stream[], act: (stream: Stream) => Promise<void>): Promise<void> {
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
async function removeToxics(api: ToxiproxyApi, strike: Strike, streams: readonly Stream[]): Promise<readonly Stream[]> {
  const proxies = await api.proxies();
  const hasToxic = (stream: Stream) =>
    proxies[stream.proxy]?.toxics.some(({ name }) => name === toxicName(strike, stream)) === true;
  const inForce = streams.filter(hasToxic);
  const lost = streams.filter((stream) => !hasToxic(stream));
  await forEachStream(inForce, (stream) => api.removeToxic(stream.proxy, toxicName(strike, stream)));
  return lost;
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
  readonly #slotMs: number;
  readonly #end = new AbortController();
  #count = 0;
  #error: unknown;

  constructor(links: LinkOptions, strike: Strike) {
    this.#links = links;
    this.#strike = strike;
    this.#slotMs = strike.parameters.delayMs ?? STALL_MS;
  }

  begin(): Heal {
    const struck = struckLinks(this.#strike, this.#links.dialled);
    const stalling = struck.map((link) => this.#stallLink(link));
    return async () => {
      this.#end.abort();
      await Promise.all(stalling);
      if (this.#error !== undefined) throw this.#error;
      if (this.#count === 0)
        throw new GamedayError(
          'FAULT_NOT_IN_FORCE',
          'no connection was stalled: make the fault longer or its probability higher',
        );
    };
  }

  async #stallLink(link: Link): Promise<void> {
    const random = new Prng(this.#strike.seed).fork(proxyName(link));
    const { api, dialled } = this.#links;
    const streams = linkStreams(link, dialled);
    let held = false;
    const setHeld = async (hold: boolean) => {
      if (hold === held) return;
      held = hold;
      if (!hold) {
        const lost = await removeToxics(api, this.#strike, streams);
        if (lost.length > 0) throw lostFault('latency', lost);
        return;
      }
      this.#count += 1;
      // The latency exceeds any stall. Removing the toxic releases all held data at once.
      const attributes = { latency: 60_000, jitter: 0 };
      await forEachStream(streams, (stream) =>
        api.addToxic(stream.proxy, { name: toxicName(this.#strike, stream), type: 'latency', ...stream, attributes }),
      );
    };
    try {
      const started = performance.now();
      for (let slot = 1; !this.#end.signal.aborted; slot += 1) {
        await setHeld(random.float() < (this.#strike.parameters.probability ?? 0));
        const wait = Math.max(0, started + slot * this.#slotMs - performance.now());
        await delay(wait, undefined, { signal: this.#end.signal }).catch(() => undefined);
      }
      await setHeld(false);
    } catch (error) {
      this.#error ??= error;
      await removeToxics(api, this.#strike, streams).catch(() => undefined);
    }
  }
}
