/** Lets the faults with `calm` take turns: each waits for the chain of the one before it, and then for a cluster that has recovered. */
import { type Deferred, deferred } from '../../../basics/deferred.ts';
import type { FaultPlan } from '../../model/index.ts';
import { type Clock, untilOrSkipped } from './clock.ts';

const POLL_MS = 20;

export class CalmTurns {
  readonly #plans: readonly FaultPlan[];
  readonly #clock: Clock;
  readonly #isCalm: () => boolean;
  readonly #ended: ReadonlyMap<string, Deferred<void>>;

  /** @param isCalm whether no fault is in force and the cluster has recovered */
  constructor(plans: readonly FaultPlan[], clock: Clock, isCalm: () => boolean) {
    this.#plans = plans;
    this.#clock = clock;
    this.#isCalm = isCalm;
    this.#ended = new Map(plans.map(({ name }) => [name, deferred<void>()]));
  }

  /** Notes that the fault is healed, or will never be injected. */
  end({ name }: FaultPlan): void {
    this.#ended.get(name)!.resolve();
  }

  /** Waits for the fault's turn, and until the cluster has been calm for long enough. Returns false if that is not before `lastAt`. */
  async wait(plan: FaultPlan, lastAt: number, signal: AbortSignal, skip?: AbortSignal): Promise<boolean> {
    const clock = this.#clock;
    const earlier = this.#plans.slice(0, this.#plans.indexOf(plan)).filter(({ calmMs }) => calmMs !== undefined);
    await Promise.all(earlier.flatMap((each) => this.#chain(each)).map(({ name }) => this.#ended.get(name)!.promise));
    let since: number | undefined;
    while (clock.now() < lastAt && !skip?.aborted) {
      since = this.#isCalm() ? (since ?? clock.now()) : undefined;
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
