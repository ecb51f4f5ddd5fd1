/**
 * The network of members that dial each other through Toxiproxy. Traffic must meet a rule while it lasts, and none may bypass it. A rule
 * that drops a stream hides it from the rules that delay it, and from those that came later: their toxics change nothing.
 */

import type { Lift, LinkRule, Network } from '../../../members/network.ts';
import type { ClusterNode } from '../../../members/types.ts';
import type { Stream, Toxic } from '../../../programs/toxiproxy.ts';
import { BypassWatch } from './bypass.ts';
import { addToxics, startStalls, streamsOf, toxicName } from './toxics.ts';
import { type Proxies, streamName, type Traffic, TrafficMeter, untilCounted } from './traffic.ts';

interface Injection {
  readonly streams: readonly Stream[];
  readonly meter: TrafficMeter;
  /** The names of its streams that another command had cut when it began. */
  readonly cutElsewhere: ReadonlySet<string>;
  /** Whether it is a fault that drops bytes, and is still in force. */
  isDropping: boolean;
  wasHidden: boolean;
}

const DROPPING_TOXICS: readonly Toxic['type'][] = ['timeout', 'reset_peer'];
const UNCOUNTED = 'connections were open on its links; counting their traffic needs `ss`, on Linux';

export class ProxyNetwork implements Network {
  readonly #proxies: Proxies;
  readonly #members: readonly ClusterNode[];
  /** The injections, in the order in which they began. Each stays until its effect is known. */
  readonly #injections = new Set<Injection>();
  readonly #ownToxics = new Set<string>();

  constructor(proxies: Proxies, members: readonly ClusterNode[]) {
    this.#proxies = proxies;
    this.#members = members;
  }

  async set(wanted: LinkRule): Promise<Lift> {
    const { api, dialled } = this.#proxies;
    const pairs = new Set(dialled.flatMap(({ from, to }) => [`${from} ${to}`, `${to} ${from}`]));
    const rule = { ...wanted, links: wanted.links.filter(({ from, to }) => pairs.has(`${from} ${to}`)) };
    const streams = streamsOf(rule.links, dialled);
    for (const stream of streams) this.#ownToxics.add(toxicName(rule, stream));
    const proxies = Object.values(await api.proxies());
    const isDropping = rule.kind === 'partition' || rule.kind === 'reset';
    const meter = new TrafficMeter(this.#proxies, isDropping ? 'dropped' : 'delayed');
    const cutElsewhere = new Set(proxies.flatMap(({ name, toxics }) => this.#cutByOthers(name, toxics)));
    const injection: Injection = { streams, meter, cutElsewhere, isDropping, wasHidden: false };
    this.#injections.add(injection);
    const remove = await this.#updateMeters()
      .then(() => (rule.kind === 'stall' ? startStalls : addToxics)(this.#proxies, rule))
      .catch(async (error: unknown) => {
        await this.#forget(injection);
        throw error;
      });
    const proxyPorts = dialled.map(({ port }) => port);
    const peerPorts = proxies.map(({ upstream }) => Number(upstream.split(':').at(-1)));
    const watch = new BypassWatch(this.#members, rule.links, proxyPorts, peerPorts);
    return async () => {
      watch.stop();
      try {
        await remove();
        if (rule.signal.aborted) return undefined;
        const [traffic, bypass] = await Promise.all([this.#measureTraffic(injection), watch.finish()]);
        if (traffic === 'uncounted' && bypass === undefined) return { reported: UNCOUNTED };
        return { hasTraffic: traffic === 'met', wasHidden: injection.wasHidden, bypass };
      } finally {
        await this.#forget(injection);
      }
    };
  }

  #cutByOthers(proxy: string, toxics: readonly Toxic[]): string[] {
    const cuts = toxics.filter(({ name, type }) => DROPPING_TOXICS.includes(type) && !this.#ownToxics.has(name));
    return cuts.map(({ stream }) => streamName({ proxy, stream }));
  }

  async #measureTraffic(healed: Injection): Promise<Traffic> {
    if (healed.isDropping) {
      await untilCounted(this.#proxies, healed.streams);
      healed.isDropping = false;
      await this.#updateMeters();
    }
    return healed.meter.finish();
  }

  async #forget(injection: Injection): Promise<void> {
    this.#injections.delete(injection);
    // An error is ignored here: if the proxies do not answer, the heals of the other faults report it.
    await this.#updateMeters().catch(() => undefined);
  }

  /** Lets each meter watch the streams of its fault that no other fault hides. */
  async #updateMeters(): Promise<void> {
    const all = [...this.#injections];
    const updates = all.map((injection, place) => {
      const others = injection.isDropping ? all.slice(0, place) : all;
      const cut = others.filter(({ isDropping }) => isDropping).flatMap(({ streams }) => streams.map(streamName));
      const hidden = new Set([...cut, ...injection.cutElsewhere]);
      const visible = injection.streams.filter((stream) => !hidden.has(streamName(stream)));
      injection.wasHidden ||= visible.length < injection.streams.length;
      return injection.meter.watch(visible);
    });
    await Promise.all(updates);
  }
}
