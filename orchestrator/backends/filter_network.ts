/**
 * A network in which each member has a link filter in its namespace. A member that starts again may have a new namespace and new
 * addresses. Both ends of a link enforce a partition, so that it holds while one of them waits for its new filter.
 */

import { forAll } from '../../basics/for_all.ts';
import { messageOf } from '../../basics/message_of.ts';
import { CLIENTS, type Lift, type LinkRule, type Network } from '../members/network.ts';
import { GamedayError } from '../model/error.ts';
import type { Link } from '../model/links.ts';
import { type FilterRule, type Launch, LinkFilter } from '../programs/link_filter.ts';
import { type Addressed, filterRules } from './filter_rules.ts';

/** A member's place on the network. */
export interface Place extends Addressed {
  readonly name: string;
  /** Tells one namespace of the member from the next. Undefined if it gets no filter, as while it is down. */
  readonly start?: string | undefined;
  /** Starts a filter in that namespace. */
  readonly command?: Launch;
  /** Set if it may come back with any address. The other end of a link then cannot keep it cut off. */
  readonly isUnforeseeable?: boolean;
}

interface InForce extends LinkRule {
  readonly gaps: { readonly name: string; readonly ms: number }[];
  /** Why it did not hold all the time. */
  lapse?: string;
}

export class FilterNetwork implements Network {
  readonly #look: () => Promise<readonly Place[]>;
  readonly #inForce = new Set<InForce>();
  readonly #spared = new Set<readonly Link[]>();
  readonly #filters = new Map<number, { readonly filter: LinkFilter; readonly start: string }>();
  /** All filters, also those that have ended, since their counts remain. */
  readonly #everStarted: LinkFilter[] = [];
  /** The members that have started and have no filter yet, each with the time of its start. */
  readonly #unfiltered = new Map<number, number>();
  readonly #clients: readonly string[] | undefined;
  #places: readonly Place[] = [];
  /** By position. */
  #rules: readonly FilterRule[][] = [];
  #lastUpdate: Promise<unknown> = Promise.resolve();
  #lastStart: Promise<unknown> = Promise.resolve();
  #nextUpdate: Promise<void> | undefined;
  #isClosed = false;

  /**
   * @param look returns the present place of each member, by position
   * @param clients their addresses; by default, all that are no member's
   */
  constructor(look: () => Promise<readonly Place[]>, clients?: readonly string[]) {
    this.#clients = clients;
    this.#look = look;
  }

  /** Gives each running member a filter, and tells it the rules with the addresses as they are now. */
  update(): Promise<void> {
    this.#nextUpdate ??= this.#lastUpdate.then(async () => {
      this.#nextUpdate = undefined;
      this.#places = await this.#look();
      this.#plan();
      await forAll([...this.#places.entries()], ([member, place]) => this.#instruct(member, place));
    });
    this.#lastUpdate = this.#nextUpdate.catch((error: unknown) => this.noteLapse(messageOf(error)));
    return this.#nextUpdate;
  }

  /** Follows a start or an end of a member. If that fails, the rules in force say so when they are lifted. */
  follow(member: number, isRunning: boolean): void {
    if (isRunning) this.#unfiltered.set(member, performance.now());
    else this.#unfiltered.delete(member);
    void this.update();
  }

  /** Runs the start of a member. During a partition members start in turn, so that one end of each link has a filter. */
  admit(start: () => Promise<unknown>): Promise<unknown> {
    if (![...this.#inForce].some(({ kind, signal }) => kind === 'partition' && !signal.aborted)) return start();
    const started = this.#lastStart.then(start);
    this.#lastStart = started.then(() => this.update()).catch(() => undefined);
    return started;
  }

  noteLapse(reason: string): void {
    for (const rule of this.#inForce) rule.lapse ??= reason;
  }

  async set(rule: LinkRule): Promise<Lift> {
    const own: InForce = { ...rule, gaps: [] };
    const remove = () => {
      this.#inForce.delete(own);
      return this.#tellFilters();
    };
    this.#inForce.add(own);
    await this.update().catch(async (error: unknown) => {
      await remove();
      throw error;
    });
    return async () => {
      await remove();
      if (rule.signal.aborted) return undefined;
      await this.update();
      if (own.lapse !== undefined)
        throw new GamedayError('FAULT_NOT_IN_FORCE', `it was not in force for the whole time: ${own.lapse}`);
      return { packets: this.#everStarted.reduce((sum, { met }) => sum + (met[own.name] ?? 0), 0), gaps: own.gaps };
    };
  }

  /** Keeps all rules away from links that something else has cut, until the result is called. */
  async spare(links: readonly Link[]): Promise<() => Promise<unknown>> {
    this.#spared.add(links);
    await this.#tellFilters();
    return () => {
      this.#spared.delete(links);
      return this.#tellFilters();
    };
  }

  /** Ends all filters, and their rules go with them. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all(this.#everStarted.map((filter) => filter.end()));
  }

  /** The quick way to change rules. The next update finds a filter that has failed. */
  #tellFilters(): Promise<unknown> {
    this.#plan();
    return Promise.allSettled([...this.#filters].map(([member, { filter }]) => filter.apply(this.#rules[member]!)));
  }

  async #instruct(member: number, { name, start, command }: Place): Promise<void> {
    const begunAt = performance.now();
    if (this.#filters.get(member)?.start !== start) await this.#dismiss(member);
    if (this.#isClosed || start === undefined) return;
    const isNew = !this.#filters.has(member);
    if (isNew) {
      const filter = new LinkFilter(command!);
      this.#everStarted.push(filter);
      this.#filters.set(member, { filter, start });
    }
    try {
      await this.#filters.get(member)!.filter.apply(this.#rules[member]!);
    } catch (error) {
      await this.#dismiss(member);
      // If the member has ended meanwhile, `follow` brings another update.
      if ((await this.#look())[member]!.start !== start) return;
      throw new GamedayError('FAULT_NOT_IN_FORCE', `the filter of ${name} failed: ${messageOf(error)}`);
    }
    const ms = performance.now() - (this.#unfiltered.get(member) ?? begunAt);
    for (const rule of [...this.#inForce].filter((each) => isNew && this.#hasEscaped(member, each))) {
      if (rule.kind === 'partition') rule.lapse ??= `${name} restarted and was briefly not cut off`;
      else rule.gaps.push({ name, ms });
    }
    this.#unfiltered.delete(member);
  }

  /** Whether some link of the rule was open while the member had no filter. */
  #hasEscaped(member: number, { kind, links }: LinkRule): boolean {
    if (kind !== 'partition') return links.some(({ from }) => from === member);
    const isOpen = (end: number) =>
      end === CLIENTS || this.#unfiltered.has(end) || this.#places[member]!.isUnforeseeable;
    return links.some(({ from, to }) => (from === member && isOpen(to)) || (to === member && isOpen(from)));
  }

  /** Takes the last counts of a member's filter, and ends it. */
  async #dismiss(member: number): Promise<void> {
    const filter = this.#filters.get(member)?.filter;
    this.#filters.delete(member);
    await filter?.apply([]).catch(() => undefined);
    void filter?.end();
  }

  #plan(): void {
    this.#rules = filterRules([...this.#inForce], this.#places, [...this.#spared].flat(), this.#clients);
  }
}
