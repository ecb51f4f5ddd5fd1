/** Decides which of the hosts that a run has blocked may be the cause of a failure. A service may well work without one. Pure. */

import type { Blocked } from '../model/blocked.ts';
import type { RunRecord } from '../model/record.ts';
import { type Batch, isOutsideLoad, isRejected, isRequest } from '../model/requests/batch.ts';

/** k6 pushes its counts once a second. */
const SECOND_MS = 1000;
/** A share of the requests that is too small to matter. */
const STRAY_SHARE = 0.01;
/** A failure has begun later than the load if chance explains the successes before it less often than this. */
const CHANCE = 0.001;
/** A member that exits for want of a host has tried it this shortly before. */
const BEFORE_EXIT_MS = 5000;

interface Second {
  readonly at: number;
  readonly served: number;
  readonly failed: number;
}

/** Counts the served and the failed requests in each second of the load. A failed check counts as a failure. */
export class Seconds {
  readonly #seconds = new Map<number, Second>();
  readonly #record: RunRecord;

  constructor(record: RunRecord) {
    this.#record = record;
  }

  add(batch: Batch): void {
    const { kind, tags, tally, to } = batch;
    const isCounted = isRequest(batch) || kind === 'operation' || kind === 'check';
    if (!isCounted || isOutsideLoad(tags) || isRejected(batch, this.#record.load?.namedStatuses)) return;
    const at = Math.ceil(to / SECOND_MS) * SECOND_MS;
    const { served = 0, failed = 0 } = this.#seconds.get(at) ?? {};
    const added = kind === 'check' ? 0 : tally.count - tally.failed;
    this.#seconds.set(at, { at, served: served + added, failed: failed + tally.failed });
  }

  get all(): Second[] {
    return [...this.#seconds.values()].sort((one, other) => one.at - other.at);
  }
}

/**
 * Returns the hosts that the run cannot rule out.
 * @param isOnRequests whether the failure is one of the load's requests or of a recovery, and not, say, an alert of the team
 */
export function suspects(
  { blocked = [], faults }: RunRecord,
  seconds: readonly Second[],
  isOnRequests: boolean,
): Blocked[] {
  const faultAt = Math.min(...faults.flatMap(({ injectedAt }) => injectedAt ?? []));
  const calm = totalOf(seconds.filter(({ at }) => at <= faultAt));
  const workedUntilFault = faultAt < Number.POSITIVE_INFINITY && calm.served > 0 && calm.failedShare <= STRAY_SHARE;
  const onset = seconds.find(({ at, failed }) => failed > 0 && !(workedUntilFault && at <= faultAt))?.at;
  const { served, failed } = totalOf(seconds);
  return blocked.filter(({ firstAt, countInLoad }) => {
    if (served === 0) return true;
    const isExcludedByFault = workedUntilFault && isOnRequests;
    if (!isExcludedByFault && countInLoad >= Math.max(3, STRAY_SHARE * (served + failed))) return true;
    // A cause comes before its effect.
    if (onset === undefined || firstAt > onset + SECOND_MS) return false;
    if (workedUntilFault) return firstAt >= faultAt;
    const before = totalOf(seconds.filter(({ at }) => firstAt <= at - SECOND_MS && at < onset));
    return (1 - totalOf(seconds.filter(({ at }) => at >= onset)).failedShare) ** before.served > CHANCE;
  });
}

/** Returns the hosts that the member of this name was trying when it exited. */
export function triedBeforeExit({ blocked = [], exits = [] }: RunRecord, subject: string | undefined): Blocked[] {
  const exit = exits.find(({ name }) => name === subject);
  return blocked.filter(
    ({ by, firstAt, lastAt }) =>
      exit?.name.split(':')[0] === by && firstAt <= exit.at && lastAt >= exit.at - BEFORE_EXIT_MS,
  );
}

function totalOf(seconds: readonly Second[]) {
  const served = seconds.reduce((sum, second) => sum + second.served, 0);
  const failed = seconds.reduce((sum, second) => sum + second.failed, 0);
  return { served, failed, failedShare: failed / (served + failed + 1) };
}
