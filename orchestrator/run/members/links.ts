/**
 * The series `gameday_link_*`: what each member sends to each other one. A meter runs in the network namespace of each member, and
 * says what was sent to which address, and which addresses are the member's own. So a new address needs no other notice.
 */

import type { Metrics } from '../../../basics/metrics.ts';
import type { ClusterNode, MeterPlaces } from '../../members/types.ts';
import { LinkMeter } from '../../programs/link_filter.ts';
import { LinkSeries } from './link_series.ts';

/** The processor time of one reading, most of it for the kernel's walk of its sockets. */
const COST_MS = 1.5;

interface Metered {
  /** The start of the member that was last followed. */
  life?: string;
  following: Promise<void>;
  namespace?: string | undefined;
  meter?: LinkMeter | undefined;
  /** Set while the meter owes an answer. */
  asking?: Promise<void> | undefined;
}

export class LinkWatch {
  readonly #placeOf: MeterPlaces;
  readonly #series: LinkSeries;
  readonly #members = new Map<ClusterNode, Metered>();
  #isStopped = false;

  constructor(placeOf: MeterPlaces, metrics: Metrics) {
    this.#placeOf = placeOf;
    this.#series = new LinkSeries(metrics);
  }

  /** Gives a member a new meter if it has started again in another namespace. Resolves with the first reading of that meter. */
  follow(node: ClusterNode, life: string): Promise<void> {
    const metered = this.#members.get(node) ?? { following: Promise.resolve() };
    this.#members.set(node, metered);
    if (metered.life !== life) metered.following = metered.following.then(() => this.#replaceMeter(node, metered));
    metered.life = life;
    return metered.following;
  }

  async #replaceMeter(node: ClusterNode, metered: Metered): Promise<void> {
    const place = await this.#placeOf(node.index).catch(() => undefined);
    if (this.#isStopped || (metered.meter && place?.namespace === metered.namespace)) return;
    void metered.meter?.end();
    metered.namespace = place?.namespace;
    metered.meter = place && new LinkMeter(place.command);
    this.#series.noteMeter(node, place !== undefined);
    metered.asking = undefined;
    await this.#ask(node, metered);
  }

  /** Asks each meter, and returns the cost in milliseconds. A slow meter holds up no other. */
  sample(): number {
    for (const [node, metered] of this.#members) void this.#ask(node, metered);
    return COST_MS * this.#members.size;
  }

  stop(): void {
    this.#isStopped = true;
    for (const { meter } of this.#members.values()) void meter?.end();
    this.#members.clear();
  }

  #ask(node: ClusterNode, metered: Metered): Promise<void> | undefined {
    metered.asking ??= metered.meter && this.#read(node, metered, metered.meter);
    return metered.asking;
  }

  /** A meter that has failed is not started again before its member is. */
  async #read(node: ClusterNode, metered: Metered, meter: LinkMeter): Promise<void> {
    const reading = await meter.read().catch(() => undefined);
    if (metered.meter !== meter || this.#isStopped) return;
    metered.asking = undefined;
    if (reading !== undefined) return this.#series.note(node, reading);
    this.#series.noteMeter(node, false);
    metered.meter = undefined;
    void meter.end();
  }
}
