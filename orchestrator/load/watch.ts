/** Records the load while it runs, shows its progress, and adds to each fault what the clients saw of it and when they were served again. */
import { setTimeout as delay } from 'node:timers/promises';
import { messageOf } from '../../basics/message_of.ts';
import type { RunContext } from '../context/run_context.ts';
import type { PushQueries } from '../inputs/requests/pushed.ts';
import type { ClusterNode } from '../members/types.ts';
import { CALM_MS, type Unready } from '../model/clients.ts';
import { remainingNodes } from '../model/permanent_faults.ts';
import { type FaultRecord, loadedMs } from '../model/record.ts';
import { type Batch, countedAs } from '../model/requests/batch.ts';
import { isRecoveryDecided, isRecoveryOverdue } from '../model/requests/recovered.ts';
import { Totals } from '../model/requests/totals.ts';
import { type ImpactListener, Impacts } from './impacts.ts';
import { Recorder } from './recorder.ts';
import { readRecoveries } from './recoveries.ts';

const POLL_MS = 500;
/** The watch rests this many times as long as a look took, so that it costs the run little. News of an outage cannot wait long. */
const REST_FACTOR = 5;
/** The rate of the progress line is that of this time. */
const RATE_MS = 4000;
/** k6 buffers its samples. */
const DELAY_MS = 500;

interface Watched extends ImpactListener {
  /** The Prometheus to which k6 pushes, if there is one. */
  readonly api: PushQueries | undefined;
  readonly members: readonly ClusterNode[];
  /** Whether the work of the members is as before the fault, or is no longer worth waiting for. */
  hasWorkSettled?(batches: readonly Batch[], until: number): Promise<boolean>;
  endLoad(): void;
}

export class LoadWatch {
  readonly #context: Pick<RunContext, 'options' | 'journal'>;
  readonly #watched: Watched;
  readonly #recorder: Recorder;
  readonly #impacts: Impacts;
  readonly #stopped = new AbortController();
  readonly #following: Promise<void>;
  /** All batches of a load that ends at the recovery, which is short. */
  readonly #kept: Batch[] = [];
  /** When such a load had shown enough. */
  #decidedAt: number | undefined;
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
    this.#following = this.#follow();
  }

  /** Notes the scheduler's latest record of a fault, and returns it with what the load saw. A trial shows no outages. */
  withImpact(fault: FaultRecord): FaultRecord {
    return this.#watched.api === undefined ? fault : this.#impacts.withImpact(fault);
  }

  /** Completes the record. Call it when the load has ended. */
  async finish(): Promise<void> {
    const { options, journal } = this.#context;
    this.#stopped.abort();
    await this.#following;
    try {
      await this.#record();
      this.#impacts.update(true);
    } catch (error) {
      this.#impacts.discard();
      const reason = `the record of the load is not complete: ${messageOf(error)}`;
      if (!options.signal.aborted) journal.update({ inconclusive: [...journal.record.inconclusive, reason] });
      this.#isComplete = false;
    } finally {
      this.#recorder.close();
    }
  }

  /** Returns the healed faults with whether and when the clients came back. Call it when the wait for the members is over. */
  async recoveries(): Promise<FaultRecord[]> {
    const { options, journal } = this.#context;
    const { record, directory } = journal;
    if (!this.#isComplete || record.faults.length === 0 || record.scenario.ignores?.includes('recovery')) return [];
    const unready = await unreadyOf(remainingNodes(this.#watched.members, record.faults));
    const { earlierBatches } = this.#recorder;
    const batches = this.#decidedAt === undefined ? Number.POSITIVE_INFINITY : earlierBatches + this.#kept.length;
    const wait = { loadedUntil: this.#decidedAt ?? record.load!.to!, batches, earlierBatches, unready };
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
    this.#impacts.update(false);
    const { record } = this.#context.journal;
    if (!record.scenario.load.endsAtRecovery) return;
    if (this.#decidedAt === undefined && (await this.#isDecided(seenUntil))) this.#decidedAt = seenUntil;
    if (this.#decidedAt !== undefined) this.#watched.endLoad();
  }

  async #isDecided(until: number): Promise<boolean> {
    const { record } = this.#context.journal;
    if (!isRecoveryDecided(this.#kept, record, until)) return false;
    return isRecoveryOverdue(record, until) || ((await this.#watched.hasWorkSettled?.(this.#kept, until)) ?? true);
  }

  #record(): Promise<void> {
    const keeps = this.#context.journal.record.scenario.load.endsAtRecovery && this.#decidedAt === undefined;
    return this.#recorder.record((batch) => {
      this.#impacts.add(batch);
      if (keeps) this.#kept.push(batch);
      this.#totals.add(batch);
      this.#recent.push(batch);
    });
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
      const { name, label, startMs } = member;
      return reason === true ? [] : [{ name, startMs, reason: label === name ? reason : `${label}: ${reason}` }];
    });
  return { at: Date.now(), members: (await Promise.all(found)).flat() };
}
