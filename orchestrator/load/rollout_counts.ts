/**
 * Counts the requests of a load by the phases of a rollout. A request counts for the moment at which it went wrong: when it failed,
 * or had waited a second. One that was under way while a replica was replaced counts for that, and so is never laid to a migration.
 */

import { type FaultRecord, injectionName, type RunRecord } from '../model/record.ts';
import { type Batch, countedAs, isDropped, isOutsideLoad, isRejected } from '../model/requests/batch.ts';
import { RequestTally } from '../model/requests/tally.ts';
import { countsOf, type Phase, type PhaseCounts } from '../model/rollout.ts';
import { Counts } from '../model/timeline/counts.ts';
import { clientRoutes, type Timeline } from '../model/timeline/timeline.ts';

const STALL = { secondsMin: 1, timesUsual: 3 };

/** The counts of one rollout, for a load that counts requests or operations. */
class Counter {
  readonly #phases: readonly Phase[];
  readonly #until: number;
  readonly #usual = new RequestTally();
  readonly #counts: Required<PhaseCounts>[];

  constructor({ rollout, injectedAt = 0 }: FaultRecord, { faults }: RunRecord) {
    this.#phases = rollout!.phases;
    const last = this.#phases.at(-1)!.from;
    this.#until = Math.min(...faults.flatMap(({ injectedAt: at = 0 }) => (at > Math.max(injectedAt, last) ? at : [])));
    this.#counts = this.#phases.map(() => countsOf([]));
  }

  add({ kind, tags, tally, startedAt, from, to }: Batch, failed: number): void {
    const counts = this.#at(failed > 0 ? startedAt : to, to);
    if (counts === undefined) return;
    if (kind === 'check') {
      counts.checks += tally.count;
      counts.failedChecks += failed;
      return;
    }
    if (counts === this.#counts[0]) this.#usual.add(tally);
    counts.requests += tally.count;
    counts.failed += failed;
    if (isDropped(kind, tags)) counts.dropped += failed;
    const limit = Math.max(STALL.secondsMin, STALL.timesUsual * (this.#usual.quantile(0.95) ?? 0));
    const durations = tally.timed === 1 ? [[tally.seconds, 1] as const] : tally.durations();
    for (const [seconds, times] of durations.filter(([each]) => each > limit)) {
      const began = (from + to) / 2 - 1000 * seconds;
      const own = this.#stall(began, began + 1000 * STALL.secondsMin, times, 1000 * seconds);
      if (own === undefined || failed > 0) continue;
      counts.requests -= times;
      own.requests += times;
    }
  }

  /** Adds the requests that were never answered, and returns the phases with their counts. */
  finish(timeline: Timeline): Phase[] {
    for (const { from, to, routes } of timeline.seconds) {
      const { unanswered } = Counts.sum(clientRoutes(timeline).map((route) => routes.get(route)));
      const own = unanswered > 0 && this.#stall(from, to + 1000 * STALL.secondsMin, unanswered, timeline.end - to);
      if (!own) continue;
      own.requests += unanswered;
      own.dropped += unanswered;
    }
    const rounded = (counts: PhaseCounts) =>
      Object.fromEntries(Object.entries(counts).map(([key, value]) => [key, Math.max(0, Math.round(value))]));
    return this.#phases.map((phase, place) => ({
      ...phase,
      clients: { ...countsOf([]), ...rounded(this.#counts[place]!) },
    }));
  }

  #stall(from: number, to: number, times: number, ms: number): Required<PhaseCounts> | undefined {
    const counts = this.#at(from, to);
    if (counts === undefined) return undefined;
    counts.stalled += times;
    counts.longestMs = Math.max(counts.longestMs, ms);
    return counts;
  }

  /** Returns the counts of the first replacement within these times, or else those of the phase at their end. */
  #at(from: number, to: number): Required<PhaseCounts> | undefined {
    if (to >= this.#until) return undefined;
    const [first, last] = [from, to].map((time) => this.#phases.findLastIndex((phase) => phase.from <= time));
    const replacement = this.#phases.findIndex(
      ({ kind }, place) => place >= first! && place <= last! && ['stop', 'start', 'gap'].includes(kind),
    );
    return this.#counts[replacement >= 0 ? replacement : last!];
  }
}

export class RolloutCounts {
  readonly #record: RunRecord;
  /** By the name of the injection. Only the whole load shows which of the two it counts. */
  readonly #counters: ReadonlyMap<string, Readonly<Record<Timeline['counted'], Counter>>>;

  constructor(record: RunRecord) {
    const both = (fault: FaultRecord) => ({
      requests: new Counter(fault, record),
      operations: new Counter(fault, record),
    });
    this.#record = record;
    this.#counters = new Map(
      record.faults.flatMap((fault) => (fault.rollout ? [[injectionName(fault), both(fault)]] : [])),
    );
  }

  add(batch: Batch): void {
    if (this.#counters.size === 0 || isOutsideLoad(batch.tags)) return;
    const failed = isRejected(batch, this.#record.load?.namedStatuses) ? 0 : batch.tally.failed;
    for (const counters of this.#counters.values())
      for (const [counted, counter] of Object.entries(counters))
        if (batch.kind === 'check' || countedAs(batch) === counted) counter.add(batch, failed);
  }

  /** Call it once for each fault, after the last batch. */
  withCounts(fault: FaultRecord, timeline: Timeline): FaultRecord {
    const phases = this.#counters.get(injectionName(fault))?.[timeline.counted].finish(timeline);
    return phases === undefined ? fault : { ...fault, rollout: { ...fault.rollout, phases } };
  }
}
