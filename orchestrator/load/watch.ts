/** Records the load while it runs, shows its progress, and follows its timeline: the incidents, and what the clients saw of each fault. */
import { setTimeout as delay } from 'node:timers/promises';
import { messageOf } from '../../basics/message_of.ts';
import type { RunContext } from '../context/run_context.ts';
import type { PushQueries } from '../inputs/requests/pushed.ts';
import type { ClusterNode } from '../members/types.ts';
import { CALM_MS, type Unready } from '../model/clients.ts';
import { sendingEnd } from '../model/early_end.ts';
import { remainingNodes } from '../model/permanent_faults.ts';
import { type FaultRecord, loadedMs, struckMembers } from '../model/record.ts';
import { type Batch, countedAs } from '../model/requests/batch.ts';
import { Totals } from '../model/requests/totals.ts';
import { experienceOf, isRecoveryDecided } from '../model/timeline/experience.ts';
import type { Incident } from '../model/timeline/incident.ts';
import { findIncidents } from '../model/timeline/incidents.ts';
import { isRecoveryOverdue, type Seen } from '../model/timeline/recoveries.ts';
import { type Timeline, TimelineBuilder } from '../model/timeline/timeline.ts';
import { type ImpactListener, Impacts } from './impacts.ts';
import { Recorder } from './recorder.ts';
import { readRecoveries } from './recoveries.ts';

const POLL_MS = 500;
/** The watch rests this many times as long as a look took, so that it costs the run little. News of an outage cannot wait long. */
const REST_FACTOR = 5;
/** Incidents are sought in the whole run, so in a long one that rests for longer. */
const INCIDENTS_REST_FACTOR = 50;
/** The rate of the progress line is that of this time. */
const RATE_MS = 4000;
/** k6 buffers its samples. */
const DELAY_MS = 500;

interface Watched extends ImpactListener {
  /** The Prometheus to which k6 pushes, if there is one. */
  readonly api: PushQueries | undefined;
  readonly members: readonly ClusterNode[];
  /** Whether the work of the members is as before the fault, or is no longer worth waiting for. */
  hasWorkSettled?(timeline: Timeline): Promise<boolean>;
  endLoad(): void;
}

export class LoadWatch {
  readonly #context: Pick<RunContext, 'options' | 'journal'>;
  readonly #watched: Watched;
  readonly #recorder: Recorder;
  readonly #impacts: Impacts;
  readonly #stopped = new AbortController();
  readonly #following: Promise<void>;
  readonly #timeline: TimelineBuilder;
  #batches = 0;
  #incidentsDueAt = 0;
  /** When a load that ends at the recovery had shown enough, and with how many batches. */
  #decided: { readonly loadedUntil: number; readonly batches: number } | undefined;
  #isComplete = true;
  readonly #totals = new Totals();
  /** The batches that give the present rate. */
  #recent: Batch[] = [];
  #shownSecond = 0;

  /** Starts to watch. Call it when the load has begun. */
  constructor(context: Pick<RunContext, 'options' | 'journal'>, watched: Watched) {
    this.#context = context;
    this.#watched = watched;
    this.#recorder = new Recorder(context.journal.directory.path, context.journal.record, watched.api);
    this.#impacts = new Impacts(context, watched.members, watched);
    this.#timeline = new TimelineBuilder(() => context.journal.record);
    this.#following = this.#follow();
  }

  /** Notes the scheduler's latest record of a fault, and returns it with what the load saw. A trial shows no outages. */
  withImpact(fault: FaultRecord): FaultRecord {
    if (this.#watched.api === undefined) return fault;
    const starts = struckMembers(fault).flatMap((position) => this.#watched.members[position]?.startMs ?? []);
    const firstStartMs = starts.length > 0 ? starts.reduce((most, each) => Math.max(most, each)) : fault.firstStartMs;
    return { ...this.#impacts.withImpact(fault), firstStartMs };
  }

  /** Completes the record. Call it when the load has ended. */
  async finish(): Promise<void> {
    const { options, journal } = this.#context;
    this.#stopped.abort();
    await this.#following;
    try {
      await this.#record();
      const end = Math.min(journal.record.load!.to ?? Date.now(), sendingEnd(journal.record));
      if (this.#watched.api !== undefined) this.#impacts.update(this.#timeline.until(end), true);
    } catch (error) {
      this.#impacts.discard();
      const reason = `the record of the load is not complete: ${messageOf(error)}`;
      if (!options.signal.aborted) journal.update({ inconclusive: [...journal.record.inconclusive, reason] });
      this.#isComplete = false;
    } finally {
      this.#recorder.close();
    }
  }

  /** Records the incidents, and returns the healed faults with whether and when the clients came back. Call it when the wait for the members is over. */
  async recoveries(): Promise<FaultRecord[]> {
    const { options, journal } = this.#context;
    const { record, directory } = journal;
    if (!this.#isComplete || record.scenario.ignores?.includes('recovery')) return [];
    const unready = await unreadyOf(
      record.faults.length > 0 ? remainingNodes(this.#watched.members, record.faults) : [],
    );
    const { earlierBatches } = this.#recorder;
    const whole = { loadedUntil: record.load!.to!, batches: Number.POSITIVE_INFINITY };
    const wait = { ...(this.#decided ?? whole), earlierBatches, unready };
    const source = { record, runDirectory: directory.path, signal: options.signal };
    const { healed, ...found } = await readRecoveries(source, wait);
    journal.update(found);
    return healed;
  }

  async #follow(): Promise<void> {
    const { signal } = this.#stopped;
    const hasFaults = this.#context.journal.record.faults.length > 0;
    for (let restMs = POLL_MS; await delay(restMs, true, { signal }).catch(() => false);) {
      const startedAt = performance.now();
      // The next look makes up for this one, and `finish` reports an error that lasts.
      await this.#look().catch(() => undefined);
      this.#showProgress(Date.now());
      const earnedMs = REST_FACTOR * (performance.now() - startedAt);
      restMs = hasFaults ? Math.max(POLL_MS, Math.min(CALM_MS / 2, earnedMs)) : Math.max(2 * POLL_MS, earnedMs);
    }
  }

  async #look(): Promise<void> {
    const seenUntil = Date.now() - DELAY_MS;
    await this.#record();
    if (this.#decided !== undefined) this.#watched.endLoad();
    const { record } = this.#context.journal;
    const { endsAtRecovery } = record.scenario.load;
    if (this.#watched.api === undefined && !endsAtRecovery) return;
    const timeline = this.#timeline.until(Math.min(seenUntil, sendingEnd(record)));
    this.#impacts.update(timeline, false);
    const isDue = endsAtRecovery || performance.now() >= this.#incidentsDueAt;
    if (!isDue || this.#decided !== undefined || record.scenario.ignores?.includes('recovery')) return;
    const startedAt = performance.now();
    const incidents = findIncidents(timeline, record);
    this.#incidentsDueAt = startedAt + INCIDENTS_REST_FACTOR * (performance.now() - startedAt);
    this.#showIncidents(incidents);
    if (!endsAtRecovery || !(await this.#isDecided({ record, timeline, incidents }))) return;
    this.#decided = { loadedUntil: timeline.end, batches: this.#recorder.earlierBatches + this.#batches };
    this.#watched.endLoad();
  }

  /** The live page reads them from the record. The terminal tells of those that no fault explains, once they are sure. */
  #showIncidents(all: readonly Incident[]): void {
    const { options, journal } = this.#context;
    const { incidents: known = [] } = journal.record;
    const isKnown = ({ from, to }: Incident) => known.some((other) => other.from <= to && from <= other.to + CALM_MS);
    const incidents = all.filter((each) => !each.isUnclear || isKnown(each));
    const stateOf = (some: readonly Incident[]) => some.map(({ isOpen, symptoms }) => [isOpen, symptoms[0]]).join();
    if (stateOf(incidents) === stateOf(known)) return;
    for (const { text } of incidents.filter((each) => each.cause !== 'fault' && !isKnown(each)))
      options.emit({ type: 'backend', label: 'incident', text });
    journal.update({ incidents });
  }

  async #isDecided(seen: Seen): Promise<boolean> {
    if (!isRecoveryDecided(seen)) return false;
    if (isRecoveryOverdue(seen.record, seen.timeline.end) || experienceOf(seen)!.noBaseline !== undefined) return true;
    return (await this.#watched.hasWorkSettled?.(seen.timeline)) ?? true;
  }

  #record(): Promise<void> {
    return this.#recorder.record((batch) => {
      this.#timeline.add(batch);
      this.#batches += 1;
      this.#totals.add(batch);
      this.#recent.push(batch);
    }, this.#timeline.add);
  }

  #showProgress(now: number): void {
    const { options, journal } = this.#context;
    const elapsedMs = loadedMs(journal.record, now);
    this.#recent = this.#recent.filter(({ to }) => to > now - RATE_MS);
    if (Math.floor(now / 1000) === this.#shownSecond || options.cutShort?.aborted) return;
    this.#shownSecond = Math.floor(now / 1000);
    const { counted } = this.#totals;
    const some = this.#recent.filter((batch) => countedAs(batch) === counted);
    const spanMs =
      some.reduce((last, { to }) => Math.max(last, to), 0) -
      some.reduce((first, { from }) => Math.min(first, from), now);
    const ratePerSecond = (1000 * some.reduce((sum, { tally }) => sum + tally.count, 0)) / Math.max(1000, spanMs);
    const { count: operations, failed } = this.#totals[counted];
    const totalMs = journal.record.scenario.load.durationMs;
    options.emit({ type: 'load', elapsedMs, totalMs, counted, operations, failed, ratePerSecond });
  }
}

async function unreadyOf(members: readonly ClusterNode[]): Promise<Unready> {
  const found = members
    .filter(({ state }) => state === 'running')
    .map(async (member) => {
      const reason = await member.readiness();
      return reason === true ? [] : [{ name: member.label, startMs: member.startMs, reason }];
    });
  return { at: Date.now(), members: (await Promise.all(found)).flat() };
}
