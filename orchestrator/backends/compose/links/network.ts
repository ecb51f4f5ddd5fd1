/**
 * Drops or delays the packets between containers. Each sender has a filter in its network namespace. A container that starts
 * again has a new namespace, and perhaps new addresses, so the filters follow Docker's events.
 */

import { messageOf } from '../../../../basics/message_of.ts';
import { GamedayError } from '../../../model/error.ts';
import type { Link } from '../../../model/links.ts';
import { docker } from '../../../programs/docker.ts';
import type { LinkFilter, LinkRule } from '../../../programs/link_filter.ts';
import { ContainerEvents } from '../container_events.ts';
import { startFilter } from './filter.ts';

export interface Member {
  /** The position in the cluster. */
  readonly index: number;
  readonly name: string;
  /** Docker's id. */
  readonly id: string;
}

/** A fault in force, on the packets that `from` sends to `to` for each of its links. */
export interface Disturbance extends Omit<LinkRule, 'to'> {
  readonly links: readonly Link[];
}

/** What was seen of a disturbance. */
export interface Observation {
  readonly packets: number;
  /** The senders that started again meanwhile, each with the time that it then had no filter. */
  readonly gaps: readonly { readonly name: string; readonly ms: number }[];
}

interface InForce extends Disturbance {
  readonly gaps: Observation['gaps'][number][];
  /** Why it did not hold all the time. */
  lapse?: string;
}

interface Inspected {
  readonly State: { readonly Running: boolean; readonly Restarting: boolean; readonly StartedAt: string };
  readonly NetworkSettings: {
    readonly Networks: Readonly<Record<string, { readonly IPAddress: string; readonly GlobalIPv6Address: string }>>;
  };
}

/** A container's place on the networks. */
interface Place {
  /** Tells one start of the container from the next. Undefined while it does not run. */
  readonly start: string | undefined;
  readonly addresses: readonly string[];
}

export class ContainerNetwork {
  readonly #copy: string;
  readonly #members: readonly Member[];
  readonly #senders: readonly Member[];
  readonly #events: ContainerEvents;
  readonly #inForce = new Set<InForce>();
  readonly #filters = new Map<Member, { readonly filter: LinkFilter; readonly start: string }>();
  /** All filters, also those that have ended, since their counts remain. */
  readonly #everStarted: LinkFilter[] = [];
  /** When Docker reported the start of each member that runs. */
  readonly #startedAt = new Map<Member, number>();
  #places: readonly Place[] = [];
  #lastUpdate: Promise<unknown> = Promise.resolve();
  #nextUpdate: Promise<void> | undefined;
  #isClosed = false;

  /** @param senders the positions of the members that get a filter */
  constructor(copy: string, members: readonly Member[], senders: ReadonlySet<number>) {
    this.#copy = copy;
    this.#members = members;
    this.#senders = members.filter(({ index }) => senders.has(index));
    this.#events = new ContainerEvents(copy, () => this.#noteLapse('`docker events` has ended'));
    for (const member of members)
      this.#events.listen(member.id, ({ action }) => {
        if (action === 'start') this.#startedAt.set(member, performance.now());
        if (action === 'die') this.#startedAt.delete(member);
        // The faults in force have noted the error.
        if (action === 'start' || action === 'die') this.update().catch(() => undefined);
      });
  }

  /** Gives each running sender a filter, and tells it the addresses as they are now. Throws COMPOSE. */
  update(): Promise<void> {
    this.#nextUpdate ??= this.#lastUpdate.then(() => {
      this.#nextUpdate = undefined;
      return this.#update();
    });
    this.#lastUpdate = this.#nextUpdate.catch((error: unknown) => this.#noteLapse(messageOf(error)));
    return this.#nextUpdate;
  }

  /**
   * Resolves when the disturbance is in force, with the function that ends it. That function throws FAULT_NOT_IN_FORCE if the
   * disturbance did not hold all the time, and returns nothing after an interruption.
   */
  async disturb(disturbance: Disturbance, signal: AbortSignal): Promise<() => Promise<Observation | undefined>> {
    const own: InForce = { ...disturbance, gaps: [] };
    const lift = () => {
      this.#inForce.delete(own);
      return Promise.allSettled([...this.#filters].map(([sender, { filter }]) => filter.apply(this.#rules(sender))));
    };
    this.#inForce.add(own);
    await this.update().catch(async (error: unknown) => {
      await lift();
      throw error;
    });
    return async () => {
      await lift();
      if (signal.aborted) return undefined;
      await this.update();
      if (own.lapse !== undefined)
        throw new GamedayError('FAULT_NOT_IN_FORCE', `it did not hold all the time: ${own.lapse}`);
      return { packets: this.#everStarted.reduce((sum, { met }) => sum + (met[own.name] ?? 0), 0), gaps: own.gaps };
    };
  }

  /** Tells all filters to end, and their routes go with them. The removal of the copy kills those that are slow. */
  close(): void {
    this.#isClosed = true;
    this.#events.close();
    for (const filter of this.#everStarted) void filter.end();
  }

  async #update(): Promise<void> {
    const found = await inspect(this.#members);
    const taken = found.flatMap(({ addresses }) => addresses);
    // A container that is down keeps its addresses here until another one takes them. It usually gets them back, and what is sent
    // to it is then struck from its first moment.
    this.#places = found.map((place, index) => {
      const kept = this.#places[index]?.addresses.filter((address) => !taken.includes(address)) ?? [];
      return place.addresses.length > 0 ? place : { ...place, addresses: kept };
    });
    if (this.#isClosed) return;
    const results = await Promise.allSettled(this.#senders.map((sender) => this.#instruct(sender)));
    for (const result of results) if (result.status === 'rejected') throw result.reason;
  }

  async #instruct(sender: Member): Promise<void> {
    const { start, addresses } = this.#places[sender.index]!;
    const begunAt = performance.now();
    const earlier = this.#filters.get(sender);
    if (earlier !== undefined && earlier.start !== start) await this.#dismiss(sender);
    const isNew = !this.#filters.has(sender);
    // A container with a `network_mode` has no address of its own. The filter of the namespace's owner strikes it too.
    if (this.#isClosed || start === undefined || (isNew && addresses.length === 0)) return;
    if (isNew) {
      const filter = startFilter(this.#copy, sender.id);
      this.#everStarted.push(filter);
      this.#filters.set(sender, { filter, start });
    }
    try {
      await this.#filters.get(sender)!.filter.apply(this.#rules(sender));
    } catch (error) {
      await this.#dismiss(sender);
      // If the container has ended meanwhile, Docker's event brings another update.
      if ((await inspect([sender]))[0]!.start !== start) return;
      throw new GamedayError('COMPOSE', `the filter in the network of ${sender.name} failed: ${messageOf(error)}`);
    }
    if (isNew) this.#noteGap(sender, performance.now() - (this.#startedAt.get(sender) ?? begunAt));
  }

  /** Takes the last counts of a sender's filter, and ends it. */
  async #dismiss(sender: Member): Promise<void> {
    const { filter } = this.#filters.get(sender)!;
    this.#filters.delete(sender);
    await filter.apply([]).catch(() => undefined);
    void filter.end();
  }

  #rules({ index }: Member): LinkRule[] {
    return [...this.#inForce].map(({ name, drops, delayMs, jitterMs, links }) => {
      const to = links.filter(({ from }) => from === index).flatMap((link) => this.#places[link.to]!.addresses);
      return { name, to, drops, delayMs, jitterMs };
    });
  }

  #noteGap(sender: Member, ms: number): void {
    for (const { links, gaps } of this.#inForce)
      if (links.some(({ from }) => from === sender.index)) gaps.push({ name: sender.name, ms });
  }

  #noteLapse(reason: string): void {
    for (const fault of this.#inForce) fault.lapse ??= reason;
  }
}

/** Throws COMPOSE for a container with IPv6, by which traffic would go past the filters. */
async function inspect(members: readonly Member[]): Promise<Place[]> {
  const found = JSON.parse(await docker(['container', 'inspect', ...members.map(({ id }) => id)])) as Inspected[];
  return found.map(({ State, NetworkSettings }, position) => {
    const networks = Object.values(NetworkSettings.Networks);
    if (networks.some(({ GlobalIPv6Address }) => GlobalIPv6Address))
      throw new GamedayError('COMPOSE', `${members[position]!.name} has an address of IPv6, which they do not strike`, {
        hint: "switch off IPv6 for new networks in Docker's settings (`default-network-opts`)",
      });
    return {
      start: State.Running && !State.Restarting ? State.StartedAt : undefined,
      addresses: networks.map(({ IPAddress }) => IPAddress).filter(Boolean),
    };
  });
}
