/** Adds to the record of each fault what the load saw of it. The scheduler's probe counts only where the load shows nothing. */
import { isDeepStrictEqual } from 'node:util';
import type { RunContext } from '../context/run_context.ts';
import { isProbed } from '../inputs/manifest/connected.ts';
import type { ClusterNode } from '../members/types.ts';
import { CALM_MS } from '../model/clients.ts';
import type { Impact } from '../model/impact.ts';
import { serviceOf } from '../model/members.ts';
import { type FaultRecord, injectionName, struckMembers } from '../model/record.ts';
import { isSharded } from '../model/shards.ts';
import { failuresIn, outagesByFault, RELAPSE_MS, REQUEST_MS_MAX } from '../model/timeline/causes.ts';
import { SERVED_MS } from '../model/timeline/gaps.ts';
import { gapsWithSilence } from '../model/timeline/silences.ts';
import { clientRoutes, countsIn, type Timeline } from '../model/timeline/timeline.ts';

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
  #isOver = false;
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

  update(timeline: Timeline, isLast: boolean): void {
    const { counted, lastEndAt } = timeline;
    const { record } = this.#context.journal;
    this.#isOver = isLast;
    const faults = [...this.#watched.values()];
    if (faults.length === 0) return;
    const firstAt = Math.min(...faults.map(({ injectedAt }) => injectedAt!));
    const gaps = gapsWithSilence(timeline).filter(({ to }) => to > firstAt);
    // A fault that is no longer watched may have begun an outage that a later one was injected into.
    const earlier = record.faults.filter((fault) => fault.impact && !this.#watched.has(injectionName(fault))).slice(-1);
    const outagesOf = outagesByFault([...earlier, ...faults], gaps);
    const spans = faults.map((fault) => ({
      from: fault.injectedAt!,
      to: Math.max(fault.recoveredAt ?? timeline.end, outagesOf.get(fault)!.at(-1)?.to ?? 0),
    }));
    const failures = failuresIn(timeline, spans);
    const isUncounted = lastEndAt === 0 && Date.now() > record.load!.from + CALM_MS;
    for (const [place, fault] of faults.entries()) {
      const [outages, span] = [outagesOf.get(fault)!, spans[place]!];
      const last = outages.at(-1);
      const hasLoad = last !== undefined || (isLast ? lastEndAt > span.from : !isUncounted);
      const isShown =
        hasLoad && ((last !== undefined && this.#isWhole(fault, last.to)) || !this.#hasMissedOutage(fault, timeline));
      this.#set(fault, isShown ? { outages, failed: failures[place]!, counted, ...this.#terms(fault) } : undefined);
      for (const { to, isOpen } of outages) {
        if (!this.#isWhole(fault, to)) continue;
        if (isOpen || to <= this.#toldUntil || (!isLast && lastEndAt <= to + SERVED_MS)) continue;
        this.#toldUntil = to;
        this.#listener.served(this.withImpact(fault), to);
      }
      if (lastEndAt > span.to + RELAPSE_MS + REQUEST_MS_MAX) this.#watched.delete(injectionName(fault));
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
  #hasMissedOutage(fault: FaultRecord, timeline: Timeline): boolean {
    const { injectedAt: from = 0, serviceRecoveredAt: to = from } = fault;
    // Requests that waited are known only some time after they have ended.
    const isKnown = this.#isOver || timeline.lastEndAt > to + SERVED_MS;
    if (!isKnown || to - from <= CALM_MS || this.#terms(fault).countsFromHeal) return false;
    // Other shards serve while one is down.
    if (isSharded(this.#context.options.loaded.manifest)) return true;
    return countsIn(timeline, clientRoutes(timeline), { from: from + SERVED_MS, to: to - SERVED_MS }).served === 0;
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
    const roleOf = ({ group, label }: ClusterNode) => `${group} ${serviceOf(label)}`;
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
