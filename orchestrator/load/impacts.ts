/** Adds to the record of each fault what the load saw of it. The scheduler's probe counts only where the load shows nothing. */
import { isDeepStrictEqual } from 'node:util';
import type { RunContext } from '../context/run_context.ts';
import { isProbed } from '../inputs/manifest/connected.ts';
import type { ClusterNode } from '../members/types.ts';
import { CALM_MS } from '../model/clients.ts';
import { sendingEnd } from '../model/early_end.ts';
import type { Impact } from '../model/impact.ts';
import { type FaultRecord, injectionName, struckMembers } from '../model/record.ts';
import { type Batch, countedAs, PUSH_MS } from '../model/requests/batch.ts';
import { outagesOfFault, RELAPSE_MS } from '../model/requests/blame.ts';
import { OutageFinder, SERVED_MS } from '../model/requests/outages.ts';
import { tallyOf } from '../model/requests/tallies.ts';
import { isSharded } from '../model/shards.ts';
import type { Span } from '../model/verdict.ts';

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

export class Impacts {
  readonly #context: Pick<RunContext, 'options' | 'journal'>;
  readonly #members: readonly ClusterNode[];
  readonly #listener: ImpactListener;
  /** The scheduler's records of the injections that are still watched. */
  readonly #watched = new Map<string, FaultRecord>();
  readonly #impacts = new Map<string, Impact | undefined>();
  /** For each injection, the failures that the finder has dropped. */
  readonly #failedEarlier = new Map<string, number>();
  /** The injections during which the load was seen to be served while the probe was not. */
  readonly #overruled = new Set<string>();
  #finder = new OutageFinder(0);
  #counted: Impact['counted'] = 'requests';
  #isOver = false;
  #hasUsual = false;
  #settledAt = 0;
  /** The end of the last outage that the listener was told of. */
  #toldUntil = 0;

  constructor(
    context: Pick<RunContext, 'options' | 'journal'>,
    members: readonly ClusterNode[],
    listener: ImpactListener,
  ) {
    this.#context = context;
    this.#members = members;
    this.#listener = listener;
  }

  /** Once the load has counted an operation, its requests no longer count, since it may retry them. */
  add(batch: Batch): void {
    const { tally, startedAt, from, to, isPushed } = batch;
    const { record } = this.#context.journal;
    // A resumed run has judged its earlier faults already.
    if (record.faults.length === 0 || to < (record.pauses?.at(-1)?.from ?? 0)) return;
    const isFirstOperation = countedAs(batch) === 'operations' && tally.count > 0 && this.#counted === 'requests';
    if (isFirstOperation) this.#counted = 'operations';
    if (countedAs(batch) !== this.#counted) return;
    if (isFirstOperation || this.#finder.lastAt === 0) {
      this.#finder = new OutageFinder(isPushed ? PUSH_MS : 0);
      this.#hasUsual = false;
    }
    this.#finder.add({ ...tallyOf(batch, record), from: Math.round(startedAt), since: isPushed ? to : from });
  }

  /** Takes the impacts back, for a load whose end is not known. */
  discard(): void {
    this.#isOver = true;
    for (const fault of this.#watched.values()) this.#set(fault, undefined);
  }

  /** Notes the scheduler's latest record of a fault, and returns it with what the load saw. */
  withImpact(fault: FaultRecord): FaultRecord {
    const name = injectionName(fault);
    if (fault.injectedAt === undefined || fault.impact !== undefined) return fault;
    const isNew = !this.#impacts.has(name) && !this.#isOver;
    if (isNew) this.#impacts.set(name, { outages: [], failed: 0, counted: 'operations' });
    if (isNew || this.#watched.has(name)) this.#watched.set(name, fault);
    const impact = this.#impacts.get(name);
    const last = impact?.outages.findLast(({ isStall }) => !isStall);
    if (last === undefined || !isProbed(this.#context.options.loaded.manifest)) return { ...fault, impact };
    const probedLater = (fault.serviceRecoveredAt ?? 0) >= last.to ? fault.serviceRecoveredAt : undefined;
    return { ...fault, impact, serviceRecoveredAt: last.isOpen ? probedLater : last.to };
  }

  /** Computes the impacts from what was added. */
  update(isLast: boolean): void {
    const [finder, counted] = [this.#finder, this.#counted];
    this.#isOver = isLast;
    const faults = [...this.#watched.values()];
    const firstAt = Math.min(...faults.map(({ injectedAt }) => injectedAt!));
    if (!this.#hasUsual && finder.lastAt > 0) finder.learnUsual(firstAt);
    this.#hasUsual ||= finder.lastAt > firstAt;
    finder.forget(Math.min(firstAt, finder.lastAt) - RELAPSE_MS);
    if (faults.length === 0) return;
    if (isLast && counted === 'requests') this.#addUnanswered(finder, faults);
    const gaps = finder.gaps();
    const isUncounted = finder.lastAt === 0 && Date.now() > this.#context.journal.record.load!.from + CALM_MS;
    // A fault that is no longer watched keeps its outages, and lends them to those that were injected into them.
    const earlier = this.#context.journal.record.faults.filter(
      (fault) => fault.impact !== undefined && !this.#watched.has(injectionName(fault)),
    );
    const all = [...earlier, ...faults];
    const outagesOf = all.map((fault) => fault.impact?.outages ?? outagesOfFault(fault, all, gaps));
    const spans = all.map(({ injectedAt, recoveredAt = finder.lastAt }, place) => ({
      from: injectedAt!,
      to: Math.max(recoveredAt, outagesOf[place]!.at(-1)?.to ?? 0),
    }));
    if (finder.lastAt > Math.max(firstAt, this.#settledAt) + KEPT_MS) this.#settle(all, spans);
    const failures = finder.failuresOf(spans);
    for (const [place, fault] of [...all.entries()].slice(earlier.length)) {
      const [outages, span] = [outagesOf[place]!, spans[place]!];
      const last = outages.at(-1);
      const hasLoad = isLast ? finder.lastAt > span.from : !isUncounted;
      const isShown =
        hasLoad && ((last !== undefined && this.#isWhole(fault, last.to)) || !this.#hasMissedOutage(fault, finder));
      const failed = (this.#failedEarlier.get(injectionName(fault)) ?? 0) + failures[place]!;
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

  #settle(faults: readonly FaultRecord[], spans: readonly Span[]): void {
    const before = this.#finder.failuresOf(spans);
    this.#settledAt = this.#finder.lastAt;
    this.#finder.settle(this.#settledAt - KEPT_MS);
    for (const [place, left] of this.#finder.failuresOf(spans).entries()) {
      const name = injectionName(faults[place]!);
      this.#failedEarlier.set(name, (this.#failedEarlier.get(name) ?? 0) + before[place]! - left);
    }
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
    const isKnown = this.#isOver || finder.lastAt > to + SERVED_MS;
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

  /** An outage is expected while a service without a probe has nothing to fail over to, or a fault says `availability: none`. */
  #terms(fault: FaultRecord): Pick<Impact, 'countsFromHeal'> {
    const { injectedAt, healedAt = Number.POSITIVE_INFINITY } = fault;
    const { manifest, scenario } = this.#context.options.loaded;
    const isSuspended = [...this.#watched.values()].some((other) => {
      const stated = scenario.faults.find(({ name }) => name === other.name)?.objectives?.availability;
      return stated === null && other.injectedAt! < healedAt && injectedAt! < (other.healedAt ?? healedAt);
    });
    return isSuspended || (!isProbed(manifest) && !this.#canFailOver(fault)) ? { countsFromHeal: true } : {};
  }

  /** Whether the fault strikes no dependency, and spares a replica of each node that it strikes, or only splits the replicas. */
  #canFailOver(fault: FaultRecord): boolean {
    const struck = struckMembers(fault);
    const roleOf = ({ group, label }: ClusterNode) => `${group} ${label.replace(/[: ]\d+$/, '')}`;
    const spared = this.#members.filter(({ index }) => fault.groups !== undefined || !struck.includes(index));
    const hasReplica = (node: ClusterNode) => spared.some((other) => other !== node && roleOf(other) === roleOf(node));
    const members = this.#members.filter(({ index }) => struck.includes(index));
    return members.length > 0 && members.every((member) => member.service === undefined && hasReplica(member));
  }

  #set(fault: FaultRecord, impact: Impact | undefined): void {
    const name = injectionName(fault);
    if (isDeepStrictEqual(impact, this.#impacts.get(name))) return;
    this.#impacts.set(name, impact);
    this.#listener.changed(fault);
  }
}
