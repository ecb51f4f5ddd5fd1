/**
 * Lets the faults with `calm` take turns: each waits for the fault in its `after` and the chain of the one before it, and then for a
 * cluster that has recovered and takes writes. A load with `ends_early` takes the last turn.
 */

import { type Clock, untilOrSkipped } from '../context/clock.ts';
import type { ClusterNode } from '../members/types.ts';
import type { ClusterWatch } from '../members/watch/cluster_watch.ts';
import { FAULTS } from '../model/fault_kinds.ts';
import { changesMembers } from '../model/membership.ts';
import type { FaultRecord } from '../model/record.ts';
import type { FaultPlan, LoadPlan } from '../model/scenario.ts';
import type { Schedule } from './schedule.ts';
import type { LastWrite } from './writes.ts';

const POLL_MS = 50;
/** A rapid fault waits no longer than this for a minority that is slow to return. */
const STRAGGLER_MS = 1500;
/** How long a calm cluster may take to acknowledge a write. */
const WRITE_MS_MAX = 10_000;
/** A load that has had no write by then may never have one. One with `ends_early` has time, and waits as for any write. */
const FIRST_WRITE_MS_MAX = 3000;
/** A fault stops waiting for a write this long before its last chance. */
const LAST_CHANCE_MS = 250;
/** With `ends_early`: how long writes go on after the last fault, and how long a cluster is waited for that does not come back. */
const LAST_WRITES_MS = 1000;
/** The checkers pass no history with fewer than 20. */
const WRITES_MIN = 25;
const PATIENCE_MS = { ended: 3000, unready: 10_000 };

export interface CalmOptions {
  readonly plans: readonly FaultPlan[];
  readonly clock: Clock;
  readonly watch?: ClusterWatch | undefined;
  readonly load?: Pick<LoadPlan, 'idle' | 'endsEarly'>;
  /** Set if faults wait for writes. */
  readonly lastWrite?: LastWrite | undefined;
}

export interface CalmHost {
  isHealing(): boolean;
  /** Returns the members that should run. */
  members(): readonly ClusterNode[];
  outcomes(): readonly FaultRecord[];
}

export class CalmTurns {
  readonly #options: CalmOptions;
  readonly #host: CalmHost;
  readonly #ended = new Set<string>();
  /** Set when the cluster has not come back, so that nobody else waits for it. */
  #isStuck = false;

  constructor(options: CalmOptions, host: CalmHost) {
    this.#options = options;
    this.#host = host;
  }

  /** Notes that the fault is healed, or will never be injected. */
  end({ name }: FaultPlan): void {
    this.#ended.add(name);
  }

  /** Waits for the fault's turn, until the cluster has been calm for long enough, and for a write. It is `late` from `lastAt` on. */
  async wait(plan: FaultPlan, lastAt: number, schedule: Schedule, signal: AbortSignal) {
    const { clock, plans } = this.#options;
    const followed = plan.after?.fault;
    const isRival = ({ calmMs, after }: FaultPlan) => calmMs !== undefined && after?.fault === followed;
    const earlier = plans.slice(0, plans.indexOf(plan)).filter(isRival);
    const before = [...plans.filter(({ name }) => name === followed), ...earlier.flatMap((each) => this.#chain(each))];
    const straggleMs = plan.isRapid && !takesCopy(plan) ? STRAGGLER_MS : Number.POSITIVE_INFINITY;
    const looks = this.#looks(before, straggleMs, signal, schedule.cutShort);
    for await (const calmMs of looks) {
      if (clock.now() >= lastAt) break;
      if (calmMs === undefined || calmMs < plan.calmMs!) continue;
      const isDue = calmMs >= WRITE_MS_MAX || clock.now() >= lastAt - LAST_CHANCE_MS;
      if (isDue || (await this.#hasWritten(this.#lastStepAt(schedule), schedule))) return 'calm';
    }
    return this.#isStuck ? 'stuck' : 'late';
  }

  /** Waits until all faults are over and writes have gone on for a second, or until the cluster has failed to come back. */
  async waitForEnd(schedule: Schedule, signal: AbortSignal): Promise<void> {
    const { clock, plans } = this.#options;
    let firstAt: number | undefined;
    for await (const calmMs of this.#looks(plans, Number.POSITIVE_INFINITY, signal)) {
      if (calmMs === undefined) continue;
      const since = firstAt === undefined ? this.#lastStepAt(schedule) : firstAt + LAST_WRITES_MS;
      if (calmMs >= WRITE_MS_MAX + LAST_WRITES_MS) return;
      const countMin = firstAt === undefined ? 0 : WRITES_MIN;
      if (clock.now() < since || !(await this.#hasWritten(since, schedule, countMin))) continue;
      if (firstAt !== undefined) return;
      firstAt = clock.now();
    }
  }

  /**
   * Yields again and again for how long the cluster has been calm since these faults ended, or undefined if it is not. With
   * `ends_early`, it gives up on a cluster that does not come back.
   * @param straggleMs after this time, a ready majority is enough
   */
  async *#looks(before: readonly FaultPlan[], straggleMs: number, signal: AbortSignal, skip?: AbortSignal) {
    const { clock, watch, load } = this.#options;
    let turnAt: number | undefined;
    let calmAt: number | undefined;
    let unreadyAt: number | undefined;
    while (!skip?.aborted && !this.#isStuck) {
      const now = clock.now();
      if (before.every(({ name }) => this.#ended.has(name))) turnAt ??= now;
      const isFree = turnAt !== undefined && !this.#host.isHealing();
      const isCalm = isFree && watch!.isServing(this.#host.members(), now - turnAt! >= straggleMs ? 'most' : 'all');
      calmAt = isCalm ? (calmAt ?? now) : undefined;
      unreadyAt = isFree && !isCalm ? (unreadyAt ?? now) : undefined;
      if (load?.endsEarly && unreadyAt !== undefined && now - unreadyAt >= this.#patienceMs) this.#isStuck = true;
      yield calmAt === undefined ? undefined : now - calmAt;
      await untilOrSkipped(clock, clock.now() + POLL_MS, signal, skip);
    }
  }

  /** A system that is slow to start gets longer. */
  get #patienceMs(): number {
    const members = this.#host.members();
    if (members.some(({ exitStatus, isSupervised }) => exitStatus && !isSupervised)) return PATIENCE_MS.ended;
    return PATIENCE_MS.unready + 2 * Math.max(0, ...members.map(({ startMs = 0 }) => startMs));
  }

  /** Returns the time of the last heal or injection, or else the start of the load. */
  #lastStepAt({ loadStartedAt }: Schedule): number {
    return this.#host
      .outcomes()
      .reduce((last, { healedAt, injectedAt }) => Math.max(last, healedAt ?? injectedAt ?? 0), loadStartedAt);
  }

  /** Whether a write that began since that time was acknowledged, or none is to be expected. */
  async #hasWritten(since: number, { loadStartedAt }: Schedule, countMin = 0): Promise<boolean> {
    const { clock, load, lastWrite } = this.#options;
    const loadedMs = clock.now() - loadStartedAt;
    const isIdle = load?.idle?.some(({ atMs, forMs }) => atMs <= loadedMs && loadedMs < atMs + forMs);
    if (lastWrite === undefined || isIdle) return true;
    const last = await lastWrite(countMin);
    if (last !== undefined) return last >= since;
    return loadedMs >= (load?.endsEarly ? WRITE_MS_MAX : FIRST_WRITE_MS_MAX);
  }

  #chain(first: FaultPlan): FaultPlan[] {
    const followers = this.#options.plans.filter(({ after }) => after?.fault === first.name);
    return [first, ...followers.flatMap((follower) => this.#chain(follower))];
  }
}

/** Whether the fault may take a node's copy of the data. While another node is behind, that may be the only one. */
function takesCopy(plan: FaultPlan): boolean {
  return changesMembers(plan) || FAULTS[plan.kind].damagesData === true;
}
