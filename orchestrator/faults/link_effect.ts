/**
 * Verifies the effect of link faults: traffic must hit a fault while it lasts, and none may bypass it. A fault that
 * drops a stream hides it from the faults that delay it, and from those that came later: their toxics change nothing.
 */

import type { Stream, Toxic } from '../programs/toxiproxy.ts';
import { type Bypass, BypassWatch } from './bypass.ts';
import { struckLinks } from './struck_links.ts';
import { streamName, type Traffic, TrafficMeter, type Treatment, untilCounted } from './traffic.ts';
import type { Finding, Heal, LinkOptions, Strike } from './types.ts';

/** The streams that a fault strikes, and what it does to them. */
export interface Reach {
  readonly streams: readonly Stream[];
  readonly treatment: Treatment;
}

interface Injection extends Reach {
  readonly meter: TrafficMeter;
  /** The names of its streams that another command had cut when it began. */
  readonly cutElsewhere: ReadonlySet<string>;
  /** Whether it is a fault that drops bytes, and is still in force. */
  isDropping: boolean;
  wasHidden: boolean;
}

const DROPPING_TOXICS: readonly Toxic['type'][] = ['timeout', 'reset_peer'];
const ADVICE =
  'nodes have to use the addresses in `plan.links` for all that they send each other, and must not announce their own';

export function toxicName({ name }: Pick<Strike, 'name'>, { stream }: Pick<Stream, 'stream'>): string {
  return `${name}-${stream}`;
}

export class LinkEffects {
  readonly #links: LinkOptions;
  /** The injections, in the order in which they began. Each stays until its effect is known. */
  readonly #injections = new Set<Injection>();
  readonly #ownToxics = new Set<string>();

  constructor(links: LinkOptions) {
    this.#links = links;
  }

  /** Applies a fault and watches its links. The returned heal records the effect. */
  async during(strike: Strike, reach: Reach, apply: () => Promise<Heal>): Promise<Heal> {
    const links = this.#links;
    for (const stream of reach.streams) this.#ownToxics.add(toxicName(strike, stream));
    const proxies = Object.values(await links.api.proxies());
    const injection: Injection = {
      ...reach,
      meter: new TrafficMeter(links, reach.treatment),
      cutElsewhere: new Set(proxies.flatMap(({ name, toxics }) => this.#cutByOthers(name, toxics))),
      isDropping: reach.treatment === 'dropped',
      wasHidden: false,
    };
    this.#injections.add(injection);
    const heal = await this.#updateMeters()
      .then(apply)
      .catch(async (error: unknown) => {
        await this.#forget(injection);
        throw error;
      });
    const peerPorts = proxies.map(({ upstream }) => Number(upstream.split(':').at(-1)));
    const watch = new BypassWatch(links, struckLinks(strike, links.dialled), peerPorts);
    return async () => {
      watch.stop();
      try {
        await heal();
        // An interrupted run does not wait for evidence.
        if (strike.signal.aborted) return;
        const [traffic, bypass] = await Promise.all([this.#measureTraffic(injection), watch.finish()]);
        strike.note(describeEffect(traffic, bypass, injection));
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
      await untilCounted(this.#links, healed.streams);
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

function describeEffect(traffic: Traffic, bypass: Bypass | undefined, { treatment, wasHidden }: Injection): Finding {
  if (bypass !== undefined) {
    const { from, to, port } = bypass;
    return { noEffect: `${from.name} talked to ${to.name} directly (port ${port}) while it lasted: ${ADVICE}` };
  }
  if (traffic === 'none' && wasHidden)
    return { noEffect: 'no traffic reached it, and another fault had cut its links: give it another time or target' };
  if (traffic === 'none')
    return { noEffect: `nothing was sent over its links while it lasted: ${ADVICE}. If they do, let it last longer` };
  if (traffic === 'uncounted')
    return { effect: 'connections were open on its links; counting their traffic needs `ss`, on Linux' };
  return { effect: `traffic on its links was ${treatment}` };
}
