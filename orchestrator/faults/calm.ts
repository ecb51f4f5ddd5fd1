/** Lets the faults with `calm` take turns: each waits for the chain of the one before it, and then for a cluster that has recovered. */

import { type Clock, untilOrSkipped } from '../context/clock.ts';
import type { FaultPlan } from '../model/scenario.ts';

const POLL_MS = 20;

export class CalmTurns {
  readonly #plans: readonly FaultPlan[];
  readonly #clock: Clock;
  readonly #isCalm: (plan: FaultPlan, waitedMs: number) => boolean;
  readonly #ended = new Set<string>();

  /** @param isCalm whether no fault is in force and the cluster has recovered, for a fault whose turn came so long ago */
  constructor(plans: readonly FaultPlan[], clock: Clock, isCalm: (plan: FaultPlan, waitedMs: number) => boolean) {
    this.#plans = plans;
    this.#clock = clock;
    this.#isCalm = isCalm;
  }

  /** Notes that the fault is healed, or will never be injected. */
  end({ name }: FaultPlan): void {
    this.#ended.add(name);
  }

  /** Waits for the fault's turn, and until the cluster has been calm for long enough. Returns false if that is not before `lastAt`. */
  async wait(plan: FaultPlan, lastAt: number, signal: AbortSignal, skip?: AbortSignal): Promise<boolean> {
    const clock = this.#clock;
    const earlier = this.#plans.slice(0, this.#plans.indexOf(plan)).filter(({ calmMs }) => calmMs !== undefined);
    const before = earlier.flatMap((each) => this.#chain(each));
    let turnAt: number | undefined;
    let since: number | undefined;
    while (clock.now() < lastAt && !skip?.aborted) {
      if (before.every(({ name }) => this.#ended.has(name))) turnAt ??= clock.now();
      since = turnAt !== undefined && this.#isCalm(plan, clock.now() - turnAt) ? (since ?? clock.now()) : undefined;
      if (since !== undefined && clock.now() - since >= plan.calmMs!) return true;
      await untilOrSkipped(clock, clock.now() + POLL_MS, signal, skip);
    }
    return false;
  }

  #chain(first: FaultPlan): FaultPlan[] {
    const followers = this.#plans.filter(({ after }) => after?.fault === first.name);
    return [first, ...followers.flatMap((follower) => this.#chain(follower))];
  }
}
