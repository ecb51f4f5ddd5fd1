/** Adds to the record of each fault what the load saw of it. The scheduler's probe counts only where the load shows nothing. */
import { setTimeout as delay } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { messageOf } from '../../../basics/message_of.ts';
import type { RunContext } from '../../context/run_context.ts';
import { isProbed } from '../../inputs/manifest/connected.ts';
import { CALM_MS } from '../../model/clients.ts';
import { sendingEnd } from '../../model/early_end.ts';
import type { Impact } from '../../model/impact.ts';
import { type FaultRecord, injectionName } from '../../model/record.ts';
import { isSharded } from '../../model/shards.ts';
import { outagesOfFault, RELAPSE_MS } from './blame.ts';
import type { LoadFeed, Seen } from './load_feed.ts';
import { type OutageFinder, SERVED_MS } from './outages.ts';

const POLL_MS = 500;
/** The watch rests this many times as long as it has worked, so that a long fault costs the run little. */
const REST_FACTOR = 20;
/** k6's default time-out. A request tells of an outage only when it has ended. */
const REQUEST_MS_MAX = 60_000;
/** Under a long fault, older requests are dropped. Otherwise each look would take more time and memory than the last. */
const KEPT_MS = 300_000;

export interface ImpactListener {
  /** The impact of a fault has changed. It gets the scheduler's record, for `withImpact`. */
  changed(fault: FaultRecord): void;
  /** An outage has ended at this time. */
  served(fault: FaultRecord, at: number): void;
}

export class ImpactWatch {
  readonly #context: Pick<RunContext, 'options' | 'journal'>;
  readonly #feed: Pick<LoadFeed, 'read'>;
  readonly #listener: ImpactListener;
  /** The scheduler's records of the injections that are still watched. */
  readonly #watched = new Map<string, FaultRecord>();
  readonly #impacts = new Map<string, Impact | undefined>();
  /** For each injection, the failures that the finder has dropped. */
  readonly #failedEarlier = new Map<string, number>();
  /** The injections during which the load was seen to be served while the probe was not. */
  readonly #overruled = new Set<string>();
  readonly #stopped = new AbortController();
  #following: Promise<void> | undefined;
  #hasUsual = false;
  #settledAt = 0;
  /** The end of the last outage that the listener was told of. */
  #toldUntil = 0;

  constructor(
    context: Pick<RunContext, 'options' | 'journal'>,
    feed: Pick<LoadFeed, 'read'>,
    listener: ImpactListener,
  ) {
    this.#context = context;
    this.#feed = feed;
    this.#listener = listener;
  }

  start(): void {
    this.#following = this.#follow();
  }

  /** Takes the last look. Call it when the load has ended. */
  async finish(): Promise<void> {
    this.#stopped.abort();
    await this.#following;
    try {
      this.#update(await this.#feed.read(), true);
    } catch (error) {
      for (const fault of this.#watched.values()) this.#set(fault, undefined);
      this.#context.options.emit({ type: 'warning', message: `outages were not measured: ${messageOf(error)}` });
    }
  }

  /** Notes the scheduler's latest record of a fault, and returns it with what the load saw. */
  withImpact(fault: FaultRecord): FaultRecord {
    const name = injectionName(fault);
    if (fault.injectedAt === undefined || fault.impact !== undefined) return fault;
    const isNew = !this.#impacts.has(name) && !this.#stopped.signal.aborted;
    if (isNew) this.#impacts.set(name, { outages: [], failed: 0, counted: 'operations' });
    if (isNew || this.#watched.has(name)) this.#watched.set(name, fault);
    const impact = this.#impacts.get(name);
    const last = impact?.outages.findLast(({ isStall }) => !isStall);
    if (last === undefined || !isProbed(this.#context.options.loaded.manifest)) return { ...fault, impact };
    const probedLater = (fault.serviceRecoveredAt ?? 0) >= last.to ? fault.serviceRecoveredAt : undefined;
    return { ...fault, impact, serviceRecoveredAt: last.isOpen ? probedLater : last.to };
  }

  async #follow(): Promise<void> {
    const { signal } = this.#stopped;
    for (let restMs = POLL_MS; await delay(restMs, true, { signal }).catch(() => false); ) {
      try {
        const seen = await this.#feed.read();
        const startedAt = performance.now();
        this.#update(seen, false);
        restMs = Math.max(POLL_MS, Math.min(CALM_MS, REST_FACTOR * (performance.now() - startedAt)));
      } catch {
        // The next look makes up for this one, and `finish` reports an error that lasts.
      }
    }
  }

  #update({ finder, counted }: Seen, isLast: boolean): void {
    const faults = [...this.#watched.values()];
    const firstAt = Math.min(...faults.map(({ injectedAt }) => injectedAt!));
    if (!this.#hasUsual && finder.lastAt > 0) finder.learnUsual(firstAt);
    this.#hasUsual ||= finder.lastAt > firstAt;
    finder.forget(Math.min(firstAt, finder.lastAt) - RELAPSE_MS);
    if (faults.length === 0) return;
    if (isLast && counted === 'requests') this.#addUnanswered(finder, faults);
    if (finder.lastAt > Math.max(firstAt, this.#settledAt) + KEPT_MS) this.#settle(finder);
    const gaps = finder.gaps();
    const isUncounted = finder.lastAt === 0 && Date.now() > this.#context.journal.record.load!.from + CALM_MS;
    // A fault that is no longer watched keeps its outages, and lends them to those that were injected into them.
    const earlier = this.#context.journal.record.faults.filter(
      (fault) => fault.impact !== undefined && !this.#watched.has(injectionName(fault)),
    );
    for (const fault of faults) {
      const outages = outagesOfFault(fault, [...earlier, ...faults], gaps);
      const last = outages.at(-1);
      const span = { from: fault.injectedAt!, to: Math.max(fault.recoveredAt ?? finder.lastAt, last?.to ?? 0) };
      const hasLoad = isLast ? finder.lastAt > span.from : !isUncounted;
      const isShown =
        hasLoad && ((last !== undefined && this.#isWhole(fault, last.to)) || !this.#hasMissedOutage(fault, finder));
      const failed = (this.#failedEarlier.get(injectionName(fault)) ?? 0) + finder.failedIn(span);
      this.#set(fault, isShown ? { outages, failed, counted, ...this.#terms(fault) } : undefined);
      for (const { to, isOpen } of outages) {
        if (!this.#isWhole(fault, to)) continue;
        if (isOpen || to <= this.#toldUntil || (!isLast && finder.lastAt <= to + SERVED_MS)) continue;
        this.#toldUntil = to;
        this.#listener.served(this.withImpact(fault), to);
      }
      if (finder.lastAt > span.to + RELAPSE_MS + REQUEST_MS_MAX) this.#watched.delete(injectionName(fault));
    }
  }

  #settle(finder: OutageFinder): void {
    const failedSince = ({ injectedAt }: FaultRecord) => finder.failedIn({ from: injectedAt!, to: finder.lastAt });
    const counts = [...this.#watched].map(([name, fault]) => ({ name, fault, before: failedSince(fault) }));
    this.#settledAt = finder.lastAt;
    finder.settle(finder.lastAt - KEPT_MS);
    for (const { name, fault, before } of counts)
      this.#failedEarlier.set(name, (this.#failedEarlier.get(name) ?? 0) + before - failedSince(fault));
  }

  /**
   * Whether an outage that the load saw end at `to` was all of it. Where the shard of a key is not known, the shards that serve
   * hide one that does not, and only the probe writes to all.
   */
  #isWhole({ serviceRecoveredAt }: FaultRecord, to: number): boolean {
    const { manifest } = this.#context.options.loaded;
    if (!isSharded(manifest) || manifest.shardOf !== undefined || !isProbed(manifest)) return true;
    return serviceRecoveredAt !== undefined && serviceRecoveredAt <= to + SERVED_MS;
  }

  /** Whether the probe failed for long, and the load has no success to set against that. It may have sent nothing. */
  #hasMissedOutage(fault: FaultRecord, finder: OutageFinder): boolean {
    const { injectedAt: from = 0, serviceRecoveredAt: to = from } = fault;
    // Requests that waited are known only some time after they have ended.
    const isKnown = this.#stopped.signal.aborted || finder.lastAt > to + SERVED_MS;
    if (!isKnown || to - from <= CALM_MS || this.#terms(fault).countsFromHeal) return false;
    // Other shards serve while one is down.
    if (isSharded(this.#context.options.loaded.manifest)) return true;
    if (finder.hasServed({ from: from + SERVED_MS, to: to - SERVED_MS })) this.#overruled.add(injectionName(fault));
    return !this.#overruled.has(injectionName(fault));
  }

  /** k6 does not count the requests that still hang when it ends. They show as a load that fell silent under a fault. */
  #addUnanswered(finder: OutageFinder, faults: readonly FaultRecord[]): void {
    const { record } = this.#context.journal;
    const from = finder.lastAt;
    const at = Math.min(record.load!.to ?? Date.now(), sendingEnd(record));
    const isUnderFault = faults.some(({ recoveredAt = at }) => from <= recoveredAt + SERVED_MS);
    if (from > 0 && at - from > CALM_MS && isUnderFault) finder.add({ name: '', from, at, good: 0, bad: 0 });
  }

  /** An outage is expected while a service without a probe lacks a dependency, or a fault says `availability: none`. */
  #terms({ injectedAt, healedAt = Number.POSITIVE_INFINITY }: FaultRecord): Pick<Impact, 'countsFromHeal'> {
    const { manifest, scenario } = this.#context.options.loaded;
    const isService = manifest.compose !== undefined || scenario.judge === 'recovery';
    const isSuspended = [...this.#watched.values()].some((other) => {
      const stated = scenario.faults.find(({ name }) => name === other.name)?.objectives?.availability;
      return stated === null && other.injectedAt! < healedAt && injectedAt! < (other.healedAt ?? healedAt);
    });
    return isSuspended || (isService && !isProbed(manifest)) ? { countsFromHeal: true } : {};
  }

  #set(fault: FaultRecord, impact: Impact | undefined): void {
    const name = injectionName(fault);
    if (isDeepStrictEqual(impact, this.#impacts.get(name))) return;
    this.#impacts.set(name, impact);
    this.#listener.changed(fault);
  }
}
